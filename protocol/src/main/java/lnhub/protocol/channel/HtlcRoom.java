package lnhub.protocol.channel;

import java.util.List;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;

/**
 * For how many HTLCs of one channel its process has memory now, counted as by {@link #held}. Its slots bound a channel,
 * but a peer can have any number of channels, and need never let an HTLC go.
 *
 * @param carried beyond these none is paid on or offered. Each may end with a reason of 4 KB, which cannot be refused
 * @param heard beyond these the peer is hung up on when it adds one: BOLT 2 has no other way not to store it
 */
public record HtlcRoom(int carried, int heard) {
    public static final HtlcRoom AMPLE = new HtlcRoom(Integer.MAX_VALUE, Integer.MAX_VALUE);

    /** HTLCs of both sides, signed or only proposed, and those whose outcome is still owed upstream. */
    public static int held(Live state, Link link) {
        Commitments commitments = state.funded().commitments();
        // On chain little is left of the others, and he has his money back.
        int received = state instanceof OnChain ? (int) commitments.received().htlcs().stream()
                .filter(htlc -> !htlc.onion().isEmpty()).count() : commitments.received().size();
        return commitments.offered().size() + received + adds(link.proposed()) + adds(link.received())
                + state.funded().debts().upstream().size() + LongOutcomes.extra(state, link);
    }

    private static int adds(List<Update> updates) {
        return (int) updates.stream().filter(Update.Add.class::isInstance).count();
    }

    /** @param link with what is asked about, unless the state has it */
    public boolean carries(Live state, Link link) {
        return held(state, link) <= carried;
    }

    public boolean isFull(Live state, Link link) {
        return held(state, link) >= carried;
    }

    public boolean hears(Live state, Link link) {
        return held(state, link) <= heard;
    }
}
