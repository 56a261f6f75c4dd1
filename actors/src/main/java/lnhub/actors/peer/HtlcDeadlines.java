package lnhub.actors.peer;

import java.util.function.IntSupplier;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.limits.ChannelPolicy;

/**
 * Tells whether a channel needs its peer soon, because an HTLC would otherwise force it to close (BOLT 2,
 * "cltv_expiry_delta Selection").
 *
 * @param height of the chain
 */
public record HtlcDeadlines(ChannelPolicy policy, IntSupplier height) {
    /** About an hour. */
    static final int NEAR_BLOCKS = 6;

    public boolean isNear(ChannelState state) {
        if (!(state instanceof Live live)) {
            return false;
        }
        Commitments commitments = live.funded().commitments();
        long soon = height.getAsInt() + NEAR_BLOCKS;
        return commitments.offered().htlcs().stream()
                        .anyMatch(htlc -> htlc.cltvExpiry() + policy.offeredGraceBlocks() <= soon)
                || commitments.received().htlcs().stream()
                        .anyMatch(htlc -> htlc.cltvExpiry() - policy.fulfillSafetyBlocks() <= soon);
    }
}
