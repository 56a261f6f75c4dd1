package lnhub.protocol.channel.forwarding;

import java.util.List;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.Limits;

/**
 * Updates of ours that the funder could pay for when they were proposed, and cannot beside the peer's that have crossed
 * them. lnd closes on chain when they are signed. LDK and Eclair do when that signature is lost and they come again,
 * behind our revocation for what has crossed them (BOLT 2, "Message Retransmission").
 */
public final class CrossedUpdates {
    private CrossedUpdates() {
    }

    /** Ours count by themselves, too: LDK heeds no unsigned rate, nor before 0.2.7 an unsigned fulfilment. */
    public static boolean areHtlcsTooMuch(Commitments commitments, List<Update> proposed) {
        List<Update> adds = proposed.stream().filter(Update.Add.class::isInstance).toList();
        return !adds.isEmpty()
                && (isTooMuch(commitments, proposed) || commitments.params().funder() && isTooMuch(commitments, adds));
    }

    /** Whether a rate that we have proposed has become more than we can pay, or than the peer takes. */
    public static boolean isRateTooMuch(Commitments commitments, Link link, ChannelPolicy policy) {
        return link.proposed().stream().anyMatch(Update.Fee.class::isInstance)
                && !CommitmentFeerate.isAllowed(commitments, link.proposed(), link.unsigned(), policy);
    }

    /** Then no second update_fee can take the first one back: peers judge also one that only says the old rate. */
    public static boolean isOldRateTooMuch(Commitments commitments, List<Update> proposed) {
        return isTooMuch(commitments, proposed.stream().filter(update -> !(update instanceof Update.Fee)).toList());
    }

    private static boolean isTooMuch(Commitments commitments, List<Update> updates) {
        return !Limits.funderCanPay(commitments, View.REMOTE_NEXT, updates, 0);
    }

    /** Updates that were sent can only be taken back with the connection. */
    public static Decision takeBack(Normal state, Link link) {
        return Decision.then(Disconnection.disconnect(state, link),
                new Effect.Disconnect("HTLCs have crossed, and are more than the funder can pay for"));
    }
}
