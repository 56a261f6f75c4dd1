package lnhub.node.lnd.records;

import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import lnhub.protocol.signer.ToolKeys;

/**
 * What lnd's wallet tells without its password.
 *
 * @param lastBlock to which it was synced. It tells when lnd last ran, whatever a copy did to file times
 * @param usedAddresses the highest next index of any branch of the default accounts; 0 if unknown
 * @param nextKeyIndexes by key family of lnd's tools; empty if unknown
 * @param confirmedSat its balance in blocks
 */
public record LndWallet(Optional<LastBlock> lastBlock, int usedAddresses, Map<Integer, Integer> nextKeyIndexes,
        OptionalLong confirmedSat) {
    /** Where the folder does not have it. */
    static final LndWallet UNKNOWN = new LndWallet(Optional.empty(), 0, Map.of(), OptionalLong.empty());

    /** BIPs 49, 84 and 86. lnd uses coin type 0 for them on every network. */
    private static final List<Integer> PURPOSES = List.of(49, 84, 86);
    private static final int DEFAULT_ACCOUNT = 0;
    /** Each key family is an account of this purpose, with coin type 0 on mainnet and 1 elsewhere. */
    private static final int LIGHTNING_PURPOSE = 1017;

    /** @param time of its header */
    public record LastBlock(int height, Instant time) {
    }

    /** One of lnd's two formats. */
    interface Records {
        Optional<LastBlock> lastBlock() throws IOException;

        /** The higher one of both branches; 0 for an account that was never made. */
        int nextIndex(int purpose, int coin, int account) throws IOException;

        long confirmedSat() throws IOException;
    }

    static LndWallet read(Records records, boolean mainnet) throws IOException {
        int used = 0;
        for (int purpose : PURPOSES) {
            used = Math.max(used, records.nextIndex(purpose, 0, DEFAULT_ACCOUNT));
        }
        Map<Integer, Integer> next = new HashMap<>();
        for (int family : ToolKeys.FAMILIES) {
            next.put(family, records.nextIndex(LIGHTNING_PURPOSE, mainnet ? 0 : 1, family));
        }
        return new LndWallet(records.lastBlock().filter(block -> block.height > 0), used, Map.copyOf(next),
                OptionalLong.of(records.confirmedSat()));
    }
}
