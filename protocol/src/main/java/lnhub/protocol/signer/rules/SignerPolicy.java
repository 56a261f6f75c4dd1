package lnhub.protocol.signer.rules;

import java.util.Set;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * The operator's limits, which the hub cannot change.
 *
 * @param chainHash as in gossip
 * @param dailyBudgetSat what may leave the node within 24 hours, other than to allowed addresses and as fees
 * @param dailyFeeBudgetSat the same for on-chain fees
 * @param maxInFlightSat what may be in outgoing HTLCs, or paid by them and not yet collected from incoming ones
 * @param maxDustExposureSat of our balance, what a revoked commitment may leave to miners and not count as in flight
 * @param maxCloseFeeSat what the close of each channel may cost when the budgets are used up
 * @param minToSelfDelay the fewest blocks that there must be to punish a breach
 */
public record SignerPolicy(Bytes32 chainHash, long dailyBudgetSat, long dailyFeeBudgetSat, long maxInFlightSat,
        long maxDustExposureSat, long maxCloseFeeSat, int minToSelfDelay, Set<Bytes> allowedScripts) {

    public static SignerPolicy defaults(Bytes32 chainHash) {
        return new SignerPolicy(chainHash, 5_000_000, 1_000_000, 100_000_000, 50_000, 100_000, 144, Set.of());
    }
}
