package lnhub.protocol.channel.forwarding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import lnhub.protocol.channel.Acks;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.LongOutcomes;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.OfferedOutcomes;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Receipts;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.StateTrust;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.limits.FeeExposure;
import lnhub.protocol.channel.limits.Limits;
import lnhub.protocol.channel.limits.Occupancy;
import lnhub.protocol.channel.limits.SmallHtlcs;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Features;

/**
 * A channel's part in carrying HTLCs from one channel to another. An incoming HTLC is offered on once it is
 * irrevocably committed; its assignment is recorded first, and each offer is answered for good: taken, once in a
 * signed commitment, or refused. Outcomes and offers are repeated until acknowledged; repeating is harmless.
 */
public final class Forwarding {
    /** With fewer HTLCs, their signatures cost less than the rest of a commitment: nothing is gained by waiting. */
    private static final int FEW_SIGNATURES = 8;
    /** For an answer through Tor, of a peer with a slow disk. */
    private static final int OBJECTION_MS = 10_000;
    /** The same where an HTLC waits for it. */
    private static final int LEAST_OBJECTION_MS = 1_000;

    private Forwarding() {
    }

    // --- the outgoing side ---

    /** Another channel, or a payment of our own, asks us to carry an HTLC. */
    public static Decision offer(Live state, Link link, Offer offer, Context context) {
        Origin origin = offer.origin();
        DecisionDraft draft = new DecisionDraft(origin instanceof Origin.Forwarded forwarded
                ? link.with(link.acks().raisingFloor(forwarded.incoming(), offer.floor())) : link);
        if (isProposed(link, origin)) {
            return draft.decision();
        }
        if (isKnown(state.funded(), origin)) {
            answerAgain(state, origin, draft);
            return draft.decision();
        }
        if (isPerhapsKnown(state, link, context) && context.blockHeight() < offer.cltvExpiry()) {
            return draft.decision();
        }
        if (!(state instanceof Normal normal) || !link.takesHtlcs() || normal.funded().isShuttingDown()
                || offer.isLate(context) || offer.pathKey().isPresent() && !link.has(Features.ROUTE_BLINDING)) {
            refuse(state, origin, Relay.BUSY, draft);
            return draft.decision();
        }
        if (link.quiescence().isActive()) {
            if (link.quiescence().letsOffersWait(context.steadyMs()) && link.quiescence().hasRoom()) {
                draft.link(draft.link().with(link.quiescence().keeping(offer)));
            } else {
                refuse(state, origin, Relay.BUSY, draft);
            }
            return draft.decision();
        }
        Commitments commitments = state.funded().commitments();
        long id = commitments.nextOfferedId() + link.proposed().stream().filter(Update.Add.class::isInstance).count();
        Update.Add add = new Update.Add(id, offer.amountMsat(), offer.paymentHash(), offer.cltvExpiry(),
                offer.onion(), Optional.of(origin), offer.pathKey(), offer.upstreamExpiry(), offer.accountable());
        Link proposing = draft.link().proposing(add);
        if (state.funded().debts().revoked().isFull() || !context.room().carries(state, proposing)
                || Limits.refusal(add, commitments, proposing, context).isPresent()
                || context.keys().objection(CommitmentTransactions.reserve(commitments.remote().signedNumber(),
                        proposing.proposed())).isPresent()) {
            refuse(state, origin, Relay.BUSY, draft);
            return draft.decision();
        }
        draft.link(proposing);
        draft.effect(new Effect.Send(add.toMessage(commitments.params().channelId())));
        requestSign(commitments, draft);
        return draft.decision();
    }

    private static boolean isProposed(Link link, Origin origin) {
        return link.proposed().stream().anyMatch(update ->
                update instanceof Update.Add add && add.origin().orElseThrow().equals(origin));
    }

    /** Whether this offer was answered for good. Payments of our own are known until they have their outcome. */
    private static boolean isKnown(Funded funded, Origin origin) {
        return funded.debts().hasAnswered(origin)
                || origin instanceof Origin.Local && (funded.debts().upstream().containsKey(origin) || funded
                        .commitments().offered().htlcs().stream().anyMatch(htlc -> htlc.origin().equals(origin)));
    }

    /**
     * Whether the peer may have this HTLC unknown to us, even one that crossed its shutdown: a database can lose its
     * last records. Who heard of a refusal would pay over another channel, and the peer claims both. Offers come again.
     */
    private static boolean isPerhapsKnown(Live state, Link link, Context context) {
        StateTrust trust = state.trust(link);
        return trust == StateTrust.LOST || trust == StateTrust.RECOVERED && (state.mayForwardLater()
                || state instanceof Closing || state instanceof OnChain ending && ending.isUndecided(link, context));
    }

    /**
     * An outcome is durable upstream. A preimage may be so before it is a debt here. Refusals are acknowledged too, and
     * some outcomes twice: to remember those would let a peer fill our memory.
     */
    public static Decision acked(Live state, Link link, Origin origin) {
        Funded funded = state.funded();
        boolean owed = funded.debts().upstream().containsKey(origin) || funded.commitments().offered().htlcs().stream()
                .anyMatch(htlc -> htlc.removal().isEmpty() && htlc.origin().equals(origin));
        return Decision.none(owed ? link.with(link.acks().paying(origin)) : link);
    }

    /**
     * Whoever asks for what we owe no more was refused, or lost records to a failover. Then so did we, but for our
     * memory, and the database takes no record of ours: we read what it has, and owe the outcome again.
     */
    private static void answerAgain(Live state, Origin origin, DecisionDraft draft) {
        Settlement outcome = state.funded().debts().upstream().get(origin);
        if (outcome == null && origin instanceof Origin.Forwarded from && !OfferedOutcomes.isOpen(state, origin)) {
            refuse(from, Relay.BUSY, draft);
            return;
        }
        draft.effect(new Effect.TellTaken(origin));
        if (outcome != null) {
            draft.effect(new Effect.SettleUpstream(origin, outcome));
        }
    }

    /** Refuses for good: what was refused once is never taken later, so the origin may ask another channel. */
    static void refuse(Live state, Origin origin, FailureMessage failure, DecisionDraft draft) {
        if (!state.mayForwardLater()) {
            draft.effect(new Effect.TellRefused(origin, failure.encode()));
            return;
        }
        switch (origin) {
            case Origin.Forwarded from -> refuse(from, failure, draft);
            case Origin.Local payment -> {
                draft.event(new Event.LocalRefused(payment, failure.encode()));
                draft.effect(new Effect.SettleUpstream(origin, new Settlement.Rejected(failure.encode())));
            }
        }
    }

    private static void refuse(Origin.Forwarded from, FailureMessage failure, DecisionDraft draft) {
        long floor = Floors.forRefusal(draft.link(), from.incoming());
        draft.event(new Event.OfferRefused(from.incoming(), from.htlcId(), floor));
        draft.effect(new Effect.TellRefused(from, failure.encode()));
    }

    // --- the incoming side ---

    /** HTLCs of the peer's that have just become irrevocably committed find out where they go. */
    public static void admit(Live state, List<Htlc.Received> htlcs, DecisionDraft draft, Context context) {
        admit(state, htlcs, draft, context, (htlc, refused) ->
                Admission.of(htlc, refused, state.funded(), draft.link(), context));
    }

    /** Those that were looked at before and have nowhere to go yet. */
    static void admitAgain(Live state, List<Htlc.Received> htlcs, DecisionDraft draft, Context context) {
        admit(state, htlcs, draft, context, (htlc, refused) ->
                Admission.waiting(htlc, refused, state.funded(), draft.link(), context));
    }

    /** @param judge told whether this node has no room for the HTLC now */
    static void admit(Live state, List<Htlc.Received> htlcs, DecisionDraft draft, Context context,
            BiFunction<Htlc.Received, Boolean, Admission> judge) {
        if (htlcs.isEmpty()) {
            return;
        }
        Funded funded = state.funded();
        // What a channel brings in whose funding may never confirm again is not paid on, unless we trust it.
        boolean busy = funded.debts().isFull() || funded.isUnfunded(draft.link()) && !funded.params().zeroConf()
                || !context.room().carries(state, draft.link());
        Tally ours = Limits.atHighestFeerate(funded.commitments(), View.LOCAL, draft.link());
        // HTLCs of ours that have crossed these are in the peer's commitment only, and enter ours when it likes.
        Tally peers = Limits.atHighestFeerate(funded.commitments(), View.REMOTE_SIGNED, draft.link());
        boolean overexposed =
                Math.max(ours.feeExposureMsat(), peers.feeExposureMsat()) > context.policy().maxDustExposureMsat();
        Optional<FeeExposure.Kept> kept = overexposed
                ? Optional.of(FeeExposure.kept(funded.commitments(), draft.link(), htlcs)) : Optional.empty();
        boolean overpaid = Limits.areClaimsOverpaid(ours, context) || Limits.areClaimsOverpaid(peers, context);
        SmallHtlcs small = new SmallHtlcs(funded.commitments(), draft.link(), htlcs, context);
        Occupancy occupancy = Occupancy.incoming(funded.commitments());
        for (Htlc.Received htlc : htlcs) {
            // Above the limit all new dust is failed back, so that it keeps no HTLC with an output away.
            boolean exposes = kept.isPresent()
                    && (ours.isDust(htlc.amountMsat()) || !kept.get().takes(htlc, context.policy()));
            boolean refused = busy || overpaid || exposes || !small.hasRoomFor(htlc);
            Admission admission = judge.apply(htlc, refused);
            // Only the onion tells which peer could hold it, and so keep this channel full.
            if (admission instanceof Admission.Forward forward
                    && !occupancy.admitIncoming(htlc, forward.assignment().outgoing(), ours, context)) {
                admission = judge.apply(htlc, true);
            }
            switch (admission) {
                case Admission.Forward forward -> {
                    draft.event(new Event.ForwardAssigned(htlc.id(), forward.assignment()));
                    draft.effect(forward.offer());
                }
                case Admission.Here here -> {
                    draft.event(new Event.ForwardAssigned(htlc.id(), here.assignment()));
                    draft.effect(here.delivery());
                }
                case Admission.Wait wait -> draft.effect(wait.question());
                case Admission.Reject reject -> Holding.refuse(state, htlc.id(), reject, draft);
            }
        }
    }

    /** The outgoing channel carries the HTLC: it need not be offered again. */
    public static Decision taken(Live state, Link link, Command.OfferTaken taken) {
        boolean current = assignedTo(state.funded(), taken.htlcId(), taken.outgoing()).isPresent();
        return Decision.none(current ? link.with(link.acks().taking(taken.htlcId())) : link);
    }

    /** The outgoing channel will never carry the HTLC: try another one, or fail it back. */
    public static Decision refused(Live state, Link link, Command.OfferRefused refused, Context context) {
        Optional<Htlc.Received> assigned = assignedTo(state.funded(), refused.htlcId(), refused.outgoing());
        // Said to a later state that is lost, perhaps: once the peer has confirmed ours, both are repeated.
        if (assigned.isEmpty() || link.isRemoving(refused.htlcId()) || !link.trust().isMatchedByPeer()) {
            return Decision.none(link);
        }
        DecisionDraft draft = new DecisionDraft(link);
        switch (Admission.again(assigned.get(), refused, state.funded(), link, context)) {
            case Admission.Forward forward -> {
                draft.event(new Event.ForwardAssigned(refused.htlcId(), forward.assignment()));
                draft.effect(forward.offer());
            }
            case Admission.Here here -> throw new IllegalStateException("a forward cannot end here");
            case Admission.Wait wait -> throw new IllegalStateException("what was let go does not wait again");
            case Admission.Reject reject ->
                    remove(state, refused.htlcId(), reject.settlement(), reject.delayed(), draft);
        }
        requestSign(state.funded().commitments(), draft);
        return draft.decision();
    }

    private static Optional<Htlc.Received> assignedTo(Funded funded, long htlcId, ChannelRef outgoing) {
        return funded.commitments().received().get(htlcId).filter(Htlc.Received::isUndecided)
                .filter(htlc -> htlc.assignment().orElse(null) instanceof Assignment.ToChannel to
                        && to.outgoing().equals(outgoing));
    }

    /** How an incoming HTLC ends, as the outgoing channel or the payee has learned it. */
    public static Decision settle(Live state, Link link, Command.Settle settle, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        settle(state, settle, draft, context);
        return draft.decision();
    }

    public static void settle(Live state, Command.Settle settle, DecisionDraft draft, Context context) {
        Optional<Htlc.Received> found = state.funded().commitments().received().get(settle.htlcId());
        if (isDurable(found, settle, state.funded().commitments())) {
            settle.outgoing().ifPresent(outgoing -> draft.effect(new Effect.AckSettlement(outgoing, settle.htlcId())));
        } else if (found.isPresent() && found.get().isCommitted() && found.get().assignment().isPresent()
                && !draft.link().isRemoving(settle.htlcId()) && !isAnothersFailure(state.funded(), settle)) {
            ReturnPath back = ReturnPath.of(found.get(), found.get().assignment().get(), context);
            draft.link(draft.link().with(draft.link().acks().taking(settle.htlcId())));
            Settlement outcome = LongOutcomes.fitted(settle.settlement(), state, draft.link(), context);
            remove(state, settle.htlcId(), back.answer(outcome), back.delays(outcome), draft);
            requestSign(state.funded().commitments(), draft);
        }
    }

    /** A failover may have lost that a channel was chosen, and the one that was chosen since may yet be paid. */
    private static boolean isAnothersFailure(Funded funded, Command.Settle settle) {
        return !settle.settlement().isFulfilled()
                && settle.outgoing().filter(from -> assignedTo(funded, settle.htlcId(), from).isEmpty()).isPresent();
    }

    /**
     * On chain no other channel is tried: nobody would wait for it. The HTLC is left to time out, and is not asked for
     * again. A database may have lost that another one was tried: until then its preimage is taken all the same.
     */
    public static Decision refusedOnChain(OnChain state, Link link, Command.OfferRefused refused) {
        DecisionDraft draft = new DecisionDraft(link);
        assignedTo(state.funded(), refused.htlcId(), refused.outgoing()).ifPresent(htlc ->
                recordSettlement(state.funded(), htlc.id(), new Settlement.Rejected(refused.failure()), draft));
        return draft.decision();
    }

    /** An incarnation that woke up late may not know the HTLC yet: what was never here is not settled. */
    private static boolean isDurable(Optional<Htlc.Received> found, Command.Settle settle, Commitments commitments) {
        return found.map(htlc -> htlc.removal().isPresent() || !htlc.takes(settle.settlement()))
                .orElse(settle.htlcId() < commitments.nextReceivedId());
    }

    /** @param delayed see {@link ReturnPath#delays}. After a reconnection the failure is sent without a delay */
    static void remove(Live state, long htlcId, Settlement settlement, boolean delayed, DecisionDraft draft) {
        if (delayed) {
            recordSettlement(state.funded(), htlcId, settlement, draft);
            draft.effect(new Effect.DelayFailure(htlcId));
        } else {
            remove(state, htlcId, settlement, draft);
        }
    }

    /** Proposes a failure that was recorded and delayed. If the peer cannot be told now, it is once it can. */
    public static Decision failDelayed(Normal state, Link link, long htlcId) {
        DecisionDraft draft = new DecisionDraft(link);
        state.funded().commitments().received().get(htlcId)
                .filter(htlc -> htlc.isCommitted() && link.mayUpdate() && !link.isRemoving(htlcId))
                .flatMap(Htlc.Received::settlement).ifPresent(failure -> {
                    remove(state, htlcId, failure, draft);
                    requestSign(state.funded().commitments(), draft);
                });
        return draft.decision();
    }

    /** Proposes to remove an HTLC of the peer's; where that is impossible now its outcome is recorded. */
    static void remove(Live state, long htlcId, Settlement settlement, DecisionDraft draft) {
        if (state instanceof Normal && draft.link().mayUpdate()) {
            Update.Remove remove = new Update.Remove(htlcId, settlement);
            draft.link(draft.link().proposing(remove));
            draft.effect(new Effect.Send(remove.toMessage(state.funded().params().channelId())));
        } else {
            recordSettlement(state.funded(), htlcId, settlement, draft);
        }
    }

    public static void recordSettlement(Funded funded, long htlcId, Settlement settlement, DecisionDraft draft) {
        Htlc.Received htlc = funded.commitments().received().get(htlcId).orElseThrow();
        if (htlc.takes(settlement)) {
            draft.event(new Event.SettlementRecorded(htlcId, settlement));
        }
        acknowledge(htlc, draft);
    }

    /** Whoever told us the outcome of this HTLC may forget it: it is durable here once the draft is. */
    public static void acknowledge(Htlc.Received htlc, DecisionDraft draft) {
        if (htlc.assignment().orElse(null) instanceof Assignment.ToChannel to) {
            draft.effect(new Effect.AckSettlement(to.outgoing(), htlc.id()));
        }
    }

    // --- both ---

    /**
     * Each commitment_signed signs every HTLC in the commitment anew, at both ends of the channel: with many of them
     * and few changes it is better to wait a little for more changes.
     */
    public static void requestSign(Commitments commitments, DecisionDraft draft) {
        Link link = draft.link();
        int updates = link.proposed().size() + commitments.unsigned();
        if (!link.isUp() || link.signing() == Link.Signing.NOW || commitments.remote().awaitingRevocation()
                || updates == 0) {
            return;
        }
        if (link.signing() == Link.Signing.UNOPPOSED) {
            // The peer reads a lower fee rate only after what it is still to revoke for.
            draft.link(updates > 1 ? link.signing(Link.Signing.NOW) : link);
            draft.effect(new Effect.RequestSign(0, updates > 1 ? LEAST_OBJECTION_MS : OBJECTION_MS));
            return;
        }
        int signatures = Tally.of(commitments, View.REMOTE_NEXT, link.proposed()).untrimmed();
        if (updates >= signatures || signatures < FEW_SIGNATURES) {
            draft.link(link.signing(Link.Signing.NOW));
            draft.effect(new Effect.RequestSign(0, 0));
        } else if (link.signing() == Link.Signing.NONE) {
            draft.link(link.signing(Link.Signing.GATHERING));
            draft.effect(new Effect.RequestSign(signatures, 0));
        }
    }

    public static Decision payDebts(Live state, Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        draft.effect(Live.watch(state.funded()));
        repeatDebts(state, draft, context);
        expiring(state, link, context).forEach(draft::effect);
        Floors.ask(state, draft);
        return draft.decision();
    }

    /**
     * Incoming HTLCs that are about to expire while the channel that carries them on has no outcome: it is asked for
     * one, or the peer closes this channel too. A peer that is away could not be told; one that comes back is, without
     * a block in between.
     */
    public static List<Effect.Unbinding> expiring(Live state, Link link, Context context) {
        List<Effect.Unbinding> effects = new ArrayList<>();
        int height = context.blockHeight();
        for (Htlc.Received htlc : state.funded().commitments().received().htlcs()) {
            boolean open = htlc.isUndecided() && !link.isRemoving(htlc.id());
            if (open && link.isUp() && height >= htlc.cltvExpiry() - context.policy().failUpstreamBlocks()
                    && htlc.assignment().orElse(null) instanceof Assignment.ToChannel to) {
                effects.add(new Effect.TellExpiring(to.outgoing(), htlc.id(), height));
            }
        }
        return effects;
    }

    /** Everything that is still owed to others of this node, again. */
    public static void repeatDebts(Live state, DecisionDraft draft, Context context) {
        Funded funded = state.funded();
        Acks acks = draft.link().acks();
        funded.debts().upstream().forEach((origin, outcome) -> {
            if (!acks.paid().contains(origin)) {
                draft.effect(new Effect.SettleUpstream(origin, outcome));
            }
        });
        List<ForwardRecord> unstored = funded.debts().history().values().stream()
                .filter(forward -> !acks.stored().contains(forward.htlcId())).toList();
        if (!unstored.isEmpty()) {
            draft.effect(new Effect.StoreForwards(unstored));
        }
        Receipts.send(funded.debts().receipts().values(), draft);
        funded.debts().revoked().chunks(acks.revokedStored()).forEach(draft::effect);
        askAgain(state, draft, context);
        Deliveries.repeat(state, draft, context);
        if (state instanceof Normal && draft.link().mayUpdate()) {
            // Only a delayed failure waits now. Should its timer be lost, the HTLC would close the channel.
            unproposed(state, draft.link()).forEach(htlc -> draft.effect(new Effect.DelayFailure(htlc.id())));
        }
    }

    /**
     * HTLCs without an outcome are offered on once more: only while the peer has said that this state is the latest. In
     * an older one there may be HTLCs that were failed back since, for which nobody would pay us. Once a channel ends
     * on chain nobody says so any more, nor pays for what has no output there; what was taken before has its outcome
     * told all the same. On chain, when it is time to claim one, its channel is asked by an offer that nobody takes:
     * this channel ends with the answer.
     */
    private static void askAgain(Live state, DecisionDraft draft, Context context) {
        Funded funded = state.funded();
        for (Htlc.Received htlc : funded.commitments().received().htlcs()) {
            long left = htlc.cltvExpiry() - context.blockHeight();
            boolean asks = draft.link().isUp() ? !state.isLost() && !draft.link().acks().taken().contains(htlc.id())
                    : state instanceof OnChain && left <= context.policy().fulfillSafetyBlocks();
            if (asks && htlc.isUndecided() && !draft.link().isRemoving(htlc.id())
                    && htlc.assignment().filter(to -> !(to instanceof Assignment.ToPayee)).isPresent()) {
                Admission.repeat(htlc, funded, draft.link(), context).ifPresent(draft::effect);
            }
        }
    }

    /** On a fresh connection: propose what was decided before, decide what was only proposed before. */
    public static void proposeAgain(Live state, DecisionDraft draft, Context context) {
        proposeRecorded(state, draft);
        admitAgain(state, state.funded().commitments().received().htlcs().stream()
                .filter(htlc -> htlc.isUndecided() && htlc.assignment().isEmpty()).toList(), draft, context);
    }

    /** Proposes the outcomes that were recorded while the peer could not be told. */
    public static void proposeRecorded(Live state, DecisionDraft draft) {
        unproposed(state, draft.link()).forEach(htlc -> remove(state, htlc.id(), htlc.settlement().get(), draft));
    }

    /** The peer's HTLCs whose outcome is recorded, and not yet proposed on this connection. */
    private static List<Htlc.Received> unproposed(Live state, Link link) {
        return state.funded().commitments().received().htlcs().stream()
                .filter(htlc -> htlc.isCommitted() && htlc.settlement().isPresent() && !link.isRemoving(htlc.id()))
                .toList();
    }
}
