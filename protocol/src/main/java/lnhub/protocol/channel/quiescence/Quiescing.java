package lnhub.protocol.channel.quiescence;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.Quiescence;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.HtlcTable;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.forwarding.Forwarding;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.Stfu;
import lnhub.protocol.wire.TlvStream;

/** The exchange of stfu, the time that a pause may take, and the return to updates. */
public final class Quiescing {
    /** BOLT 2 asks for it with HTLCs pending. Without any, a peer could still keep the channel from forwarding. */
    private static final long TIMEOUT_MS = 60_000;
    /** So many blocks before an HTLC would close the channel, it is given the time to be removed. */
    private static final int SPARE_BLOCKS = 3;
    /** A busy peer may never be without updates until it has our stfu. */
    private static final long PEER_SETTLES_MS = 1_000;
    private static final long ANSWERED_WITHIN_MS = 10_000;

    private Quiescing() {
    }

    /** Whether both sides have sent stfu, and both commitments have every update. */
    public static boolean isQuiescent(Normal state, Link link) {
        Commitments commitments = state.funded().commitments();
        return link.quiescence().sent() && link.quiescence().received() && !hasOwnUpdates(commitments, link)
                && !hasPeerUpdates(commitments, link);
    }

    private static boolean hasOwnUpdates(Commitments commitments, Link link) {
        return !link.proposed().isEmpty() || commitments.params().funder() && !commitments.fees().isEmpty()
                || isChanging(commitments.offered(), commitments.received());
    }

    private static boolean hasPeerUpdates(Commitments commitments, Link link) {
        return !link.received().isEmpty() || !commitments.fees().isEmpty() || commitments.remote().awaitingRevocation()
                || isChanging(commitments.received(), commitments.offered());
    }

    /** A side adds HTLCs to its own table, and removes them from the other's. */
    private static boolean isChanging(HtlcTable<?> own, HtlcTable<?> others) {
        return own.htlcs().stream().anyMatch(htlc -> htlc.stage() != Stage.IRREVOCABLE)
                || others.htlcs().stream().anyMatch(htlc -> htlc.removal().isPresent());
    }

    /** Of two stfu that cross, the funder's counts. One that we have not sent yet gives way. */
    public static Decision received(Normal state, Link link, Stfu message, Context context) {
        Quiescence ours = link.quiescence();
        Violation.check(link.has(Features.QUIESCE), "stfu without option_quiesce");
        Violation.check(!ours.received() && !(ours.step() instanceof SpliceStep.Aborting),
                "stfu while the channel is quiescent");
        Violation.check(message.initiator() || ours.sent(), "stfu answers none of ours");
        if (!ours.isActive()) {
            return Decision.none(link.with(
                    Quiescence.begun(context.steadyMs(), false, new SpliceStep.None()).stfuReceived(false)));
        }
        if (ours.sent() && (!message.initiator() || state.funded().params().funder())) {
            return Decision.none(link.with(ours.stfuReceived(true)));
        }
        return Decision.refused(link.with(ours.stfuReceived(false).at(new SpliceStep.None())),
                "the peer has paused the channel at the same time: try again");
    }

    /**
     * Our stfu, once no update of ours is pending. An answer waits for the peer's too: it proposes right after it. So
     * does a request, for a while: Core Lightning disconnects at an stfu from a peer that still owes it a signature.
     */
    public static Decision sendIfDue(Normal state, Link link, Context context) {
        Quiescence ours = link.quiescence();
        Commitments commitments = state.funded().commitments();
        boolean settled = !hasPeerUpdates(commitments, link);
        boolean wanted = ours.received() ? settled : ours.step() instanceof SpliceStep.Requested
                && (settled || ours.lastedMs(context.steadyMs()) >= PEER_SETTLES_MS);
        return ours.sent() || !wanted || hasOwnUpdates(commitments, link) ? Decision.none(link)
                : Decision.of(link.with(ours.stfuSent()),
                        new Effect.Send(new Stfu(commitments.params().channelId(), ours.initiator(), TlvStream.EMPTY)));
    }

    /** Why the pause cannot go on, if so. Only the end of the connection ends it without the peer. */
    public static Optional<String> overdue(Normal state, Link link, Context context) {
        return link.quiescence().lastedMs(context.steadyMs()) >= TIMEOUT_MS
                ? Optional.of("the channel has been quiescent for " + TIMEOUT_MS / 1000 + " seconds")
                : nearDeadline(state, context);
    }

    /** An HTLC that one side has to remove soon: ours by its expiry, the peer's once we know its outcome. */
    public static Optional<String> nearDeadline(Normal state, Context context) {
        Commitments commitments = state.funded().commitments();
        long soon = (long) context.blockHeight() + SPARE_BLOCKS;
        return Stream.<Htlc>concat(commitments.offered().htlcs().stream().filter(htlc -> htlc.cltvExpiry() <= soon),
                        commitments.received().htlcs().stream().filter(htlc -> htlc.settlement().isPresent()
                                && htlc.cltvExpiry() - context.policy().fulfillSafetyBlocks() <= soon))
                .filter(htlc -> htlc.removal().isEmpty()).findFirst()
                .map(htlc -> "an HTLC is near its expiry at block " + htlc.cltvExpiry());
    }

    /** Offers that have waited long enough are refused, so that they take a parallel channel or fail. */
    public static Decision refuseWaiting(Normal state, Link link, Context context) {
        Quiescence ours = link.quiescence();
        return ours.letsOffersWait(context.steadyMs()) ? Decision.none(link)
                : offer(ours.waiting(), state, Decision.none(link.with(ours.with(List.of()))), context);
    }

    /** The pause is over: outcomes that were recorded meanwhile go first, then the offers that have waited. */
    public static Decision resume(Normal state, Link link, Context context) {
        long nextId = state.funded().commitments().nextOfferedId();
        DecisionDraft draft = new DecisionDraft(link.with(!hasUnanswered(state, nextId) ? Quiescence.NONE
                : Quiescence.NONE.at(new SpliceStep.Resumed(context.steadyMs(), nextId))));
        Forwarding.proposeRecorded(state, draft);
        Forwarding.requestSign(state.funded().commitments(), draft);
        return offer(link.quiescence().waiting(), state, draft.decision(), context);
    }

    private static boolean hasUnanswered(Normal state, long belowId) {
        return state.funded().commitments().offered().htlcs().stream()
                .anyMatch(htlc -> htlc.id() < belowId && htlc.removal().isEmpty());
    }

    /**
     * Core Lightning 26.06 loses the outcomes of HTLCs that it learns during a pause, until the next connection. Such
     * an HTLC would close the channel at its expiry, so the connection is made anew, once.
     */
    public static Decision reconnectIfUnanswered(Normal state, Link link, Context context) {
        if (!(link.quiescence().step() instanceof SpliceStep.Resumed(long atMs, long nextOfferedId))
                || context.steadyMs() - atMs < ANSWERED_WITHIN_MS) {
            return Decision.none(link);
        }
        return hasUnanswered(state, nextOfferedId)
                ? Disconnection.hangUp(state, link, "an HTLC has had no answer since the channel was quiescent")
                : Decision.none(link.with(Quiescence.NONE));
    }

    private static Decision offer(List<Offer> offers, Normal state, Decision first, Context context) {
        Decision all = first;
        Live now = (Live) first.appliedTo(state);
        for (Offer offer : offers) {
            Decision next = Forwarding.offer(now, all.link(), offer, context);
            now = (Live) next.appliedTo(now);
            all = all.and(next);
        }
        return all;
    }
}
