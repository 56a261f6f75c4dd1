package lnhub.protocol.channel;

import java.util.List;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.onion.FailureOnion;

/**
 * Bounds the failures and fulfillment_payloads that a channel keeps. BOLT 4 allows 32 KiB each, and for all HTLCs of a
 * channel that would fit neither into a record of the journal nor into its share of the heap. So each HTLC has room for
 * {@link #USUAL_SIZE}, and a longer outcome counts as further HTLCs, of which a channel has a limited number.
 */
public final class LongOutcomes {

    public static final int USUAL_SIZE = 4_096;
    /** One MiB, or 36 outcomes of the largest size at once. */
    static final int MOST_EXTRA = 256;

    private LongOutcomes() {
    }

    /**
     * As much of an outcome as the channel can keep. Without room a failure is cut and a payload is left out: the payer
     * cannot read them then, but the HTLC ends all the same.
     */
    public static Settlement fitted(Settlement outcome, Live state, Link link, Context context) {
        return switch (outcome) {
            case Settlement.Failed failed when failed.onionLength() > USUAL_SIZE -> {
                int length = Math.min(failed.onionLength(), FailureOnion.MAX_SIZE);
                yield new Settlement.Failed(
                        failed.reason().slice(0, fits(length, state, link, context) ? length : USUAL_SIZE),
                        failed.attribution());
            }
            case Settlement.Fulfilled paid when paid.onionLength() > 0
                    && !fits(paid.onionLength(), state, link, context) ->
                    new Settlement.Fulfilled(paid.preimage(), paid.attribution());
            default -> outcome;
        };
    }

    private static boolean fits(int length, Live state, Link link, Context context) {
        int more = extra(length);
        return context.capabilities().longOutcomes() && length <= FailureOnion.MAX_SIZE
                && (more == 0 || extra(state, link) + more <= MOST_EXTRA
                        && HtlcRoom.held(state, link) + more <= context.room().carried());
    }

    /** As how many further HTLCs the channel's outcomes count. */
    static int extra(Live state, Link link) {
        Commitments commitments = state.funded().commitments();
        int extra = extra(link.proposed()) + extra(link.received());
        for (Htlc.Offered htlc : commitments.offered().htlcs()) {
            extra += extra(htlc);
        }
        for (Htlc.Received htlc : commitments.received().htlcs()) {
            extra += extra(htlc) + (htlc.settlement().isEmpty() ? 0 : extra(htlc.settlement().get().onionLength()));
        }
        for (Settlement owed : state.funded().debts().upstream().values()) {
            extra += extra(owed.onionLength());
        }
        return extra;
    }

    private static int extra(Htlc htlc) {
        return htlc.removal().isEmpty() ? 0 : extra(htlc.removal().get().settlement().onionLength());
    }

    private static int extra(List<Update> updates) {
        int extra = 0;
        for (Update update : updates) {
            extra += update instanceof Update.Remove remove ? extra(remove.settlement().onionLength()) : 0;
        }
        return extra;
    }

    private static int extra(int length) {
        return Math.max(0, length - 1) / USUAL_SIZE;
    }
}
