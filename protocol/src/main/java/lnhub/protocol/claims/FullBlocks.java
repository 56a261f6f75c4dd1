package lnhub.protocol.claims;

import java.util.List;

/**
 * What the last blocks have asked for. Estimates follow a rise only within hours; until then each claim would find out
 * by itself that they are too low, and lose a block or more with each step.
 *
 * @param askedPerKw the latest first; 0 for one that had room left
 */
public record FullBlocks(List<Integer> askedPerKw) {
    /** One block alone may have come late, or be its miner's doing. */
    private static final int FEWEST = 2;

    public FullBlocks {
        askedPerKw = List.copyOf(askedPerKw);
    }

    /** What none of the last so many blocks would have taken is no estimate for the next so many. */
    public int leastWithin(int blocks) {
        int last = Math.max(FEWEST, blocks);
        return askedPerKw.size() < last ? 0 : askedPerKw.stream().limit(last).min(Integer::compare).orElseThrow();
    }
}
