package lnhub.protocol.channel.forwarding;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.LongOutcomes;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.enforcement.ChainClaims;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.units.ShortChannelId;

/**
 * HTLCs of the peer's that wait for somebody outside this node, who decides whether they go on. Nothing is recorded of
 * that: nobody was told of such an HTLC, so it can still go anywhere or nowhere. Whoever decides is asked again now and
 * then, and after a restart, until he has answered; when he has gone, all goes on as if he had never been there.
 */
public final class Holding {
    /** Blocks to tell the peer in, beyond those that a claim on chain needs. */
    private static final int SPARE_BLOCKS = 2;
    /**
     * Of HTLCs that came after one that waits, the channels that carry them on must remember each, see
     * {@link AnsweredOffers}: so when thousands have passed by they refuse it. It waits for somebody who decides, or
     * for an answer of a channel whose peer stays away; that one may still take it.
     */
    static final int MOST_BEHIND = 5_000;

    /** So often debts are repeated at most. */
    private static final int TURN_MS = 5_000;
    private static final int TURNS = 12;

    private Holding() {
    }

    /** With less left a preimage could no longer be used without closing the channel. */
    private static int failedAt(Htlc.Received htlc, Context context) {
        return (int) Math.min(Integer.MAX_VALUE,
                htlc.cltvExpiry() - context.policy().fulfillSafetyBlocks() - SPARE_BLOCKS);
    }

    /** Whether nobody can be waited for any more. @param height that the chain has, or may have */
    static boolean isOver(Htlc.Received htlc, int height, Context context) {
        return height >= failedAt(htlc, context);
    }

    static boolean isFarBehind(Htlc.Received htlc, Funded funded) {
        return funded.commitments().nextReceivedId() - htlc.id() > MOST_BEHIND;
    }

    static Effect.Hold question(Htlc.Received htlc, PeeledOnion onion, HopPayload.Forward payload, Funded funded,
            Context context) {
        return new Effect.Hold(new HeldForward(new Origin.Forwarded(funded.params().ref(), htlc.id()),
                funded.routingId().orElse(new ShortChannelId(0)), htlc.amountMsat(), htlc.cltvExpiry(),
                htlc.paymentHash(), payload.shortChannelId(), payload.amountToForwardMsat(), payload.outgoingCltv(),
                HopPayload.custom(onion.payload()), onion.nextOnion(), failedAt(htlc, context)));
    }

    /**
     * A refusal that is only proposed ends with the process: the HTLC would then pass for one that waits, also with
     * somebody who begins to decide only after that.
     */
    static void refuse(Live state, long htlcId, Admission.Reject refusal, DecisionDraft draft) {
        if (state instanceof Normal && draft.link().mayUpdate() && !refusal.delayed()) {
            Forwarding.recordSettlement(state.funded(), htlcId, refusal.settlement(), draft);
        }
        Forwarding.remove(state, htlcId, refusal.settlement(), refusal.delayed(), draft);
    }

    private static Optional<Htlc.Received> held(Live state, Link link, long htlcId) {
        return state.funded().commitments().received().get(htlcId).filter(htlc -> link.isHeld(htlc));
    }

    private static List<Htlc.Received> due(Live state, Link link, Context context) {
        return state.funded().commitments().received().htlcs().stream()
                .filter(htlc -> link.isHeld(htlc) && isDue(htlc, context)).toList();
    }

    /** While the peer is away nothing goes on; when it comes back all are looked at anew. */
    public static Decision askAgain(Normal state, Link link, Context context) {
        List<Htlc.Received> due = link.isUp() || context.relay().isHolding() ? due(state, link, context) : List.of();
        if (due.isEmpty()) {
            return Decision.none(link);
        }
        DecisionDraft draft = new DecisionDraft(link);
        if (link.isUp()) {
            Forwarding.admitAgain(state, due, draft, context);
            Forwarding.requestSign(state.funded().commitments(), draft);
        } else {
            ask(state, due, draft, context);
        }
        return draft.decision();
    }

    /**
     * He may have paid for it, and have lost his connection or his memory since: a peer need only stay away, or close
     * the channel, to have it for nothing.
     */
    private static void ask(Live state, List<Htlc.Received> due, DecisionDraft draft, Context context) {
        for (Htlc.Received htlc : due) {
            if (!isOver(htlc, context.blockHeight(), context)
                    && Admission.waiting(htlc, false, state.funded(), draft.link(), context)
                            instanceof Admission.Wait wait) {
                draft.effect(wait.question());
            }
        }
    }

    /** On chain his preimage claims what has an output there; before a block has a commitment that is not known. */
    public static void askOnChain(OnChain state, DecisionDraft draft, Context context) {
        List<Htlc.Received> due = context.relay().isHolding() ? due(state, draft.link(), context) : List.of();
        if (!due.isEmpty()) {
            Optional<Set<Long>> there = ChainClaims.of(state, context.keys()).map(claims ->
                    claims.htlcs().values().stream()
                            .filter(output -> !output.offeredByUs() && !state.facts().isTaken(output.outPoint()))
                            .map(output -> output.htlc().id()).collect(Collectors.toSet()));
            ask(state, due.stream().filter(htlc -> there.isEmpty() || there.get().contains(htlc.id())).toList(), draft,
                    context);
        }
    }

    /** To read an onion again takes time, and thousands may wait: so each is asked for about once a minute. */
    private static boolean isDue(Htlc.Received htlc, Context context) {
        return !context.relay().mayHoldAgain() || isOver(htlc, context.blockHeight(), context)
                || (context.nowMs() / TURN_MS + htlc.id()) % TURNS == 0;
    }

    public static Decision resume(Normal state, Link link, Command.ResumeHeld resume, Context context) {
        Optional<Htlc.Received> held = link.isUp() ? held(state, link, resume.htlcId()) : Optional.empty();
        if (held.isEmpty()) {
            return Decision.none(link);
        }
        DecisionDraft draft = new DecisionDraft(link);
        Forwarding.admit(state, List.of(held.get()), draft, context, (htlc, refused) ->
                Admission.resumed(htlc, resume.amountMsat(), refused, state.funded(), link, context));
        Forwarding.requestSign(state.funded().commitments(), draft);
        return draft.decision();
    }

    /**
     * Recorded before the peer hears of it: if we forgot that it has the preimage, the HTLC could still be failed, and
     * we would have sold it for nothing.
     */
    public static Decision end(Live state, Link link, Command.EndHeld end, Context context) {
        Optional<Htlc.Received> held = held(state, link, end.htlcId())
                .filter(htlc -> !(end.outcome() instanceof Settlement.Fulfilled fulfilled)
                        || Hashes.sha256(fulfilled.preimage().unsafeArray()).equals(htlc.paymentHash()));
        if (held.isEmpty()) {
            return Decision.none(link);
        }
        DecisionDraft draft = new DecisionDraft(link);
        refuse(state, end.htlcId(),
                Admission.ended(held.get(), LongOutcomes.fitted(end.outcome(), state, link, context), context), draft);
        if (state instanceof Normal && link.mayUpdate()) {
            Forwarding.requestSign(state.funded().commitments(), draft);
        }
        return draft.decision();
    }
}
