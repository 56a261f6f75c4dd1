package lnhub.actors.wallet;

import lnhub.actors.forward.NodeChannels;

/** What the wallet keeps for the fees of force closes, by the operator's settings. Never blocks. */
@FunctionalInterface
public interface FeeReserveRule {
    /** @param more channels to count that {@code channels} does not have yet */
    long sat(NodeChannels channels, int more);
}
