package lnhub.protocol.channel.forwarding;

import java.util.stream.LongStream;
import lnhub.protocol.channel.AnsweredOffers;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.units.ChannelRef;

/**
 * Floors come with offers, and after the last offer of an incoming channel none would: so whoever remembers many of its
 * {@link AnsweredOffers} asks for the floor. It asks at each look, so nothing need be kept of a question or its answer.
 */
public final class Floors {
    /** Fewer ids are not worth a record. */
    static final int MANY = 10;

    private Floors() {
    }

    static void ask(Live state, DecisionDraft draft) {
        state.funded().debts().answered().forEach((incoming, window) -> {
            if (window.ids().size() >= MANY && mayRise(state, draft.link(), incoming)) {
                draft.effect(new Effect.AskFloor(incoming));
            }
        });
    }

    /** An HTLC that is not committed yet is offered when it is. */
    public static Decision tell(Live state, Link link, ChannelRef outgoing) {
        Commitments commitments = state.funded().commitments();
        long next = commitments.received().htlcs().stream()
                .filter(htlc -> !htlc.isCommitted() && htlc.removal().isEmpty())
                .mapToLong(Htlc.Received::id).min().orElse(commitments.nextReceivedId());
        return Decision.of(link, new Effect.TellFloor(outgoing, Admission.floor(state.funded(), link, next, outgoing)));
    }

    /** No higher than it takes to forget: the end of a channel is a record that a database may lose, too. */
    public static Decision raise(Live state, Link link, Command.FloorTold told) {
        long[] below = state.funded().debts().answered().getOrDefault(told.incoming(), AnsweredOffers.NONE).ids()
                .stream().mapToLong(Long::longValue).filter(id -> id < told.floor()).sorted().toArray();
        return below.length >= MANY && mayRise(state, link, told.incoming())
                ? Decision.recorded(link, new Event.FloorRaised(told.incoming(), below[below.length - 1] + 1))
                : Decision.none(link);
    }

    /** What a refusal may record, by the rule of {@link #mayRise}: an offer that is far behind holds no floor. */
    static long forRefusal(Link link, ChannelRef incoming) {
        long floor = link.trust().isMatchedByPeer() ? link.acks().floors().getOrDefault(incoming, 0L) : 0;
        return proposed(link, incoming).reduce(floor, Math::min);
    }

    /**
     * What is below a floor and not known counts as refused. So none rises while the peer may have an HTLC that a
     * database has lost, nor ahead of the record that signs a proposed one: that record may be lost alone.
     */
    private static boolean mayRise(Live state, Link link, ChannelRef incoming) {
        return state.mayForwardLater() && state.trust(link).isMatchedByPeer()
                && proposed(link, incoming).findAny().isEmpty();
    }

    /** The ids of that channel's HTLCs that are offered on here and not signed. */
    private static LongStream proposed(Link link, ChannelRef incoming) {
        return link.proposed().stream().flatMapToLong(update ->
                update instanceof Update.Add add && add.origin().orElseThrow() instanceof Origin.Forwarded from
                        && from.incoming().equals(incoming) ? LongStream.of(from.htlcId()) : LongStream.empty());
    }
}
