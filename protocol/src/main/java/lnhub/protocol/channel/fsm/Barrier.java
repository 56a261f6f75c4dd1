package lnhub.protocol.channel.fsm;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;

/**
 * The write barrier: an append that a channel has to win before it acts on a state that it has only read. Its
 * confirmation proves that all earlier records are on the synchronous standby, and fences every former host
 * (ops/decisions/older-database.md).
 */
public final class Barrier {
    private Barrier() {
    }

    /**
     * For a channel that has written nothing since it was read. A restarted primary shows commits that its standby
     * still lacks. If that standby takes over, the channel would revoke a close that it has published, or forget an
     * HTLC or a preimage for which another entity has its word. A close is recorded again, because the standby may have
     * another host's record in its place.
     */
    public static Decision afterRecovery(ChannelState state, Decision decision) {
        if (decision instanceof Decision.Unrecorded
                && decision.effects().stream().noneMatch(effect -> needsConfirmedState(state, effect))) {
            return decision;
        }
        List<Event> events = new ArrayList<>();
        if (state instanceof OnChain ending) {
            ending.closeAgain().ifPresent(events::add);
        }
        events.addAll(decision.events());
        return recorded(decision, events);
    }

    /** The former host may still run, and accept HTLCs or preimages that we would miss while the peer is away. */
    static Decision atTakeover(ChannelState state, Decision decision) {
        boolean mayMissOne = state instanceof Live live && !decision.link().trust().isMatchedByPeer()
                && (live.mayForwardLater() || !live.funded().commitments().received().isEmpty());
        return mayMissOne ? recorded(decision, decision.events()) : decision;
    }

    /** Any event serves as the barrier. */
    private static Decision recorded(Decision decision, List<Event> events) {
        return new Decision.Recorded(decision.link(), events.isEmpty() ? List.of(new Event.WriteBarrier()) : events,
                List.copyOf(decision.effects()));
    }

    private static boolean needsConfirmedState(ChannelState state, Effect effect) {
        return switch (effect) {
            case Effect.PublishAgain _, Effect.Sign _ -> true;
            case Effect.PublishClaimAgain again -> again.publication().parent().isPresent();
            // A preimage is valid whatever becomes of its record.
            case Effect.SettleUpstream settle -> state instanceof Live && !settle.settlement().isFulfilled();
            // Before its first record and after its last, a channel has no HTLC that a failover could change.
            case Effect.OfferTo _, Effect.Deliver _, Effect.TellTaken _, Effect.TellRefused _, Effect.TellFloor _,
                    Effect.AckSettlement _, Effect.StoreRevoked _, Effect.PruneRevoked _, Effect.SendReceipt _ ->
                    state instanceof Live;
            default -> false;
        };
    }
}
