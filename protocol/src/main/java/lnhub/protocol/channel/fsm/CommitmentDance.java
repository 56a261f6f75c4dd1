package lnhub.protocol.channel.fsm;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Patience;
import lnhub.protocol.channel.Receipts;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.closing.ShuttingDown;
import lnhub.protocol.channel.closing.UnilateralClose;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.forwarding.CrossedUpdates;
import lnhub.protocol.channel.forwarding.Forwarding;
import lnhub.protocol.channel.limits.Limits;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.quiescence.Quiescing;
import lnhub.protocol.channel.splicing.CommitmentBatches;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.RevokeAndAck;

/**
 * The commitment dance (BOLT 2, "Committing Updates So Far", "Completing the Transition to the Updated State").
 * Batches grow by themselves: the next commitment is not signed before the last one is revoked.
 */
final class CommitmentDance {

    private CommitmentDance() {
    }

    /** Signs everything proposed so far. */
    static Decision sign(Normal state, Link link, Context context) {
        Funded funded = state.funded();
        Commitments commitments = funded.commitments();
        boolean due = link.isUp() && !commitments.remote().awaitingRevocation()
                && (!link.proposed().isEmpty() || commitments.unsigned() > 0);
        if (!due) {
            boolean mayObject = link.signing() == Link.Signing.UNOPPOSED && link.lowersFee();
            return Decision.none(mayObject ? link : link.signing(Link.Signing.NONE));
        }
        if (CrossedUpdates.areHtlcsTooMuch(commitments, link.proposed())) {
            return CrossedUpdates.takeBack(state, link);
        }
        if (Limits.hasNoOutput(commitments, View.REMOTE_NEXT, link.proposed())) {
            return UnilateralClose.fail(state, link, context, Limits.NO_OUTPUT);
        }
        Event.CommitmentSent event = new Event.CommitmentSent(link.proposed(), floors(link));
        DecisionDraft draft = new DecisionDraft(link.signed());
        for (Update update : link.proposed()) {
            switch (update) {
                case Update.Add add -> draft.effect(new Effect.TellTaken(add.origin().orElseThrow()));
                case Update.Remove remove -> Forwarding.acknowledge(
                        commitments.received().get(remove.id()).orElseThrow(), draft);
                case Update.Fee fee -> { }
            }
        }
        ShuttingDown.sayIfDue((Normal) state.apply(event), draft);
        List<Effect.Binding> signatures = new ArrayList<>();
        CommitmentTransactions.startBatch(commitments).map(Effect.SendBinding::new).ifPresent(signatures::add);
        CommitmentTransactions.batch(commitments.proposing(link.proposed(), List.of()), View.REMOTE_NEXT)
                .forEach(message -> signatures.add(new Effect.SignBinding(message)));
        return draft.decision(event, signatures);
    }

    private static Map<ChannelRef, Long> floors(Link link) {
        Map<ChannelRef, Long> floors = new HashMap<>();
        for (Update update : link.proposed()) {
            if (update instanceof Update.Add add && add.origin().orElseThrow() instanceof Origin.Forwarded from) {
                floors.put(from.incoming(), link.acks().floors().getOrDefault(from.incoming(), 0L));
            }
        }
        return floors;
    }

    /** The peer has signed our next commitment: check it, make it durable, and only then revoke the one before. */
    static Decision commitmentSigned(Normal state, Link link, List<CommitmentSigned> batch, Context context) {
        Violation.check(!Quiescing.isQuiescent(state, link), "commitment_signed while the channel is quiescent");
        Commitments commitments = state.funded().commitments();
        List<CommitmentSigned> signed = CommitmentBatches.byFunding(commitments, batch);
        CommitmentSigned message = signed.getFirst();
        Commitments next = commitments.proposing(List.of(), link.received());
        Limits.checkSigned(commitments, link, context);
        Decision verified = CommitmentBatches.verify(next, signed, link, context.keys());
        Event.CommitmentReceived event = new Event.CommitmentReceived(link.received(), message.signature(),
                message.htlcSignatures(), context.nowMs());
        Normal after = (Normal) state.apply(event);
        DecisionDraft draft = new DecisionDraft(link.receiving(List.of()).with(link.acks().keepingTaken(
                id -> after.funded().commitments().received().get(id).isPresent())).accepting());
        CommitmentBatches.ofCandidates(next, signed).ifPresent(draft::event);
        List<ForwardRecord> forwards = after.funded().debts().history().entrySet().stream()
                .filter(entry -> !state.funded().debts().history().containsKey(entry.getKey()))
                .map(Map.Entry::getValue).toList();
        if (!forwards.isEmpty()) {
            draft.effect(new Effect.StoreForwards(forwards));
        }
        Receipts.owe(Receipts.ofRemoved(commitments, after.funded().commitments()), draft, context);
        storeRevokedHtlcs(state, after, draft);
        if (CrossedUpdates.isRateTooMuch(after.funded().commitments(), draft.link(), context.policy())) {
            if (CrossedUpdates.isOldRateTooMuch(after.funded().commitments(), link.proposed())) {
                // Recorded, so that they cannot cross again. The revocation follows over the next connection.
                return verified.and(draft.decision(event, List.of())).and(CrossedUpdates.takeBack(after, draft.link()));
            }
            takeRateBack(after.funded().commitments(), draft, context);
        }
        Forwarding.requestSign(after.funded().commitments(), draft);
        Unsigned revocation = new Unsigned.Revocation(commitments.params().channelId(), commitments.localNumber());
        return verified.and(
                ShuttingDown.finish(after, draft, event, List.of(new Effect.SignBinding(revocation)), context));
    }

    /** A chunk of them goes to their table as soon as it is full. */
    private static void storeRevokedHtlcs(Normal before, Normal after, DecisionDraft draft) {
        RevokedQueue known = before.funded().debts().revoked();
        long chunks = known.stored() + known.pending().size() / RevokedQueue.CHUNK * RevokedQueue.CHUNK;
        after.funded().debts().revoked().chunks(chunks).forEach(draft::effect);
    }

    /**
     * HTLCs of the peer's may make a fee rate that we have proposed more than we can pay, or than the peer takes,
     * before it is signed: it would be refused for ever. The last update_fee counts, so we take it back. Not wholly:
     * LDK closes for a rate below what it asks for, unless it is more than the one that is signed.
     */
    private static void takeRateBack(Commitments commitments, DecisionDraft draft, Context context) {
        Link more = draft.link().proposing(new Update.Fee(commitments.feeratePerKw() + 1));
        Update.Fee fee = new Update.Fee(commitments.feeratePerKw()
                + (CrossedUpdates.isRateTooMuch(commitments, more, context.policy()) ? 0 : 1));
        draft.link(draft.link().proposing(fee));
        draft.effect(new Effect.Send(fee.toMessage(commitments.params().channelId())));
    }

    /** The peer has revoked its commitment: HTLCs become irrevocable and find out where they go. */
    static Decision revokeAndAck(Normal state, Link link, RevokeAndAck message, Context context) {
        Commitments commitments = state.funded().commitments();
        Violation.check(commitments.remote().awaitingRevocation(), "revoke_and_ack without commitment_signed");
        checkSecret(message.perCommitmentSecret(), commitments);
        Event.RevocationReceived event = new Event.RevocationReceived(message.perCommitmentSecret(),
                message.nextPerCommitmentPoint());
        Normal after = (Normal) state.apply(event);
        DecisionDraft draft = new DecisionDraft(link.awaiting(Optional.empty()));
        draft.effect(new Effect.TellSigner(
                new SignerRequest.ValidateRevocation(commitments.remote().number(), event.secret())));
        after.funded().debts().upstream().forEach((origin, outcome) -> {
            if (!state.funded().debts().upstream().containsKey(origin)) {
                draft.effect(new Effect.SettleUpstream(origin, outcome));
            }
        });
        List<Htlc.Received> committed = after.funded().commitments().received().htlcs().stream()
                .filter(htlc -> htlc.isCommitted()
                        && commitments.received().get(htlc.id()).orElseThrow().stage() != Stage.IRREVOCABLE)
                .toList();
        storeRevokedHtlcs(state, after, draft);
        Forwarding.admit(after, committed, draft, context);
        Forwarding.requestSign(after.funded().commitments(), draft);
        return ShuttingDown.finish(after, draft, event, List.of(), context);
    }

    /** The one place where BOLT 2 leaves us no choice but to fail the channel. */
    private static void checkSecret(Bytes32 secret, Commitments commitments) {
        PrivateKey key = PrivateKey.wrap(secret.toArray());
        boolean right = Secp256k1.isValid(key) && key.publicKey().equals(commitments.remote().point());
        if (!right) {
            throw Violation.fail("per_commitment_secret does not match the point of commitment "
                    + commitments.remote().number());
        }
        try {
            commitments.secrets().add(commitments.remote().number(), secret);
        } catch (IllegalArgumentException broken) {
            throw Violation.fail("per_commitment_secret " + commitments.remote().number()
                    + " does not generate the earlier ones");
        }
    }

    /**
     * Some peers forget to answer now and then, lnd among them. A reconnection makes them retransmit before HTLCs
     * come near their deadlines. A peer that has force closed never answers, and we do not see a close that no mempool
     * takes. Other channels share the connection, so we reconnect less and less often.
     */
    static Decision waited(Normal state, Link link, Context context) {
        if (link.isSilent()) {
            return Reestablish.askAgain(state, link, context);
        }
        boolean closes = link.chain().spend().isPresent();
        Commitments commitments = state.funded().commitments();
        boolean mayNegotiate = link.isUp() && commitments.params().funder()
                && ShuttingDown.hasNoHtlcsLeft(state.funded(), link);
        boolean onlyFeeLacks = mayNegotiate && !commitments.fees().isEmpty()
                && !commitments.remote().awaitingRevocation();
        boolean waits = closes ? isHeldUp(commitments, link) : switch (link.phase()) {
            case DOWN -> link.wasJustBehind();
            case SYNCING -> !commitments.isQuiet() || link.isRefusedForEver();
            case READY_FIRST, TROUBLED, UNPROVEN -> true;
            case RESUMED, UP -> commitments.remote().awaitingRevocation() || onlyFeeLacks
                    || owesShutdown(state.funded());
        };
        if (!waits) {
            return Decision.none(link.phase() == Link.Phase.DOWN ? link : link.awaiting(Optional.empty()));
        }
        long number = commitments.remote().number();
        Patience.Awaited awaited = link.awaited().filter(known -> known.commitment() == number)
                .orElse(new Patience.Awaited(number, context.nowMs()));
        boolean isOver = awaited.isOver(context.nowMs());
        if (!isOver && !(onlyFeeLacks && awaited.isLateForFee(context.nowMs()))) {
            return link.awaited().equals(Optional.of(awaited)) ? recordOutcomes(state.funded(), link)
                    : Decision.none(link.awaiting(Optional.of(awaited)));
        }
        if (closes) {
            return UnilateralClose.leaveAlone(state, link.awaiting(Optional.empty()));
        }
        if (onlyFeeLacks || mayNegotiate && awaited.isRepeated()) {
            return ShuttingDown.start(state, Decision.none(link.awaiting(Optional.empty())), context);
        }
        return Decision.of(link.awaiting(Optional.of(awaited.longer(context.nowMs()))),
                new Effect.Disconnect("the peer owes an answer"));
    }

    /** Eclair and lnd drop ours while the channel is pending; lnd takes no second one over the same connection. */
    private static boolean owesShutdown(Funded funded) {
        return funded.localShutdown().isPresent() && funded.remoteShutdown().isEmpty()
                && funded.commitments().isQuiet();
    }

    /**
     * For a peer that owes the same answer as at the last tick. What waits to be signed would stay a debt of the
     * outgoing channels, which keep and repeat it for up to an hour, for any number of such peers.
     */
    private static Decision recordOutcomes(Funded funded, Link link) {
        DecisionDraft draft = new DecisionDraft(link);
        for (Update update : link.proposed()) {
            if (update instanceof Update.Remove remove
                    && funded.commitments().received().get(remove.id()).orElseThrow().settlement().isEmpty()) {
                Forwarding.recordSettlement(funded, remove.id(), remove.settlement(), draft);
            }
        }
        return draft.decision();
    }

    /**
     * A peer that has force closed never revokes, so our later proposals stay unsigned. Its commitment may wait for
     * days: the peers that have sent us those HTLCs would have to close their channels for them.
     */
    private static boolean isHeldUp(Commitments commitments, Link link) {
        return link.isUp() && commitments.remote().awaitingRevocation() && !link.proposed().isEmpty();
    }
}
