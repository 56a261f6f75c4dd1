package lnhub.protocol.channel;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes;

/**
 * What a channel has been told of the chain and does not record.
 *
 * @param height up to which block this channel has been told what concerns it; empty while that is looked up. The
 *     tip may be further on
 * @param spend the transaction that was last seen in the mempool to spend the funding output
 * @param unfunded whether the funding transaction was found not to be deep in the chain, which it may then never be
 * @param expiring HTLCs of ours whose outcome upstream waits for, each with the height at which that was asked
 *     first: it is answered when this channel has been told as much of the chain
 * @param haste what the operator wants the close to pay
 * @param splice the candidate of a pending splice that was last seen in the mempool
 * @param ourCommitment the last that the signer has signed and no event holds: that on such a candidate
 */
public record VolatileChainState(OptionalInt height, Optional<Seen> spend, boolean unfunded,
        Map<Origin, Integer> expiring, Optional<Command.Hasten> haste, Optional<Bytes> splice,
        Optional<Bytes> ourCommitment) {
    public static final VolatileChainState UNKNOWN = new VolatileChainState(OptionalInt.empty(), Optional.empty(),
            false, Map.of(), Optional.empty(), Optional.empty(), Optional.empty());

    /**
     * A transaction of the mempool: it may be gone since.
     *
     * @param height of the tip when it was seen, or the first of those whose place it has taken
     */
    public record Seen(Bytes transaction, int height) {
    }

    public VolatileChainState at(OptionalInt told) {
        return new VolatileChainState(told, spend, unfunded, expiring, haste, splice, ourCommitment);
    }

    public VolatileChainState with(Optional<Seen> seen) {
        return new VolatileChainState(height, seen, unfunded, expiring, haste, splice, ourCommitment);
    }

    VolatileChainState unfunded(boolean notDeep) {
        return new VolatileChainState(height, spend, notDeep, expiring, haste, splice, ourCommitment);
    }

    public VolatileChainState with(Map<Origin, Integer> awaited) {
        return new VolatileChainState(height, spend, unfunded, awaited, haste, splice, ourCommitment);
    }

    public VolatileChainState with(Command.Hasten wanted) {
        return new VolatileChainState(height, spend, unfunded, expiring, Optional.of(wanted), splice, ourCommitment);
    }

    public VolatileChainState withSplice(Bytes candidate) {
        return new VolatileChainState(height, spend, unfunded, expiring, haste, Optional.of(candidate), ourCommitment);
    }

    /** For another funding output: until the watcher has looked it up, it may be spent already. */
    public VolatileChainState onAnotherFunding() {
        return new VolatileChainState(OptionalInt.empty(), Optional.empty(), unfunded, expiring, haste,
                Optional.empty(), Optional.empty());
    }

    public VolatileChainState withOurCommitment(Bytes signed) {
        return new VolatileChainState(height, spend, unfunded, expiring, haste, splice, Optional.of(signed));
    }
}
