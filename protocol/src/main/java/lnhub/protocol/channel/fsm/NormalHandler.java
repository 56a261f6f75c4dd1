package lnhub.protocol.channel.fsm;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.CommitmentBatch;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.closing.EarlyShutdown;
import lnhub.protocol.channel.closing.ShuttingDown;
import lnhub.protocol.channel.closing.UnilateralClose;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.enforcement.FundingSpends;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.forwarding.Forwarding;
import lnhub.protocol.channel.forwarding.Holding;
import lnhub.protocol.channel.forwarding.PeerUpdates;
import lnhub.protocol.channel.limits.FeeExposure;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.opening.Announcing;
import lnhub.protocol.channel.splicing.Splicing;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingSig;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.SpliceMessage;
import lnhub.protocol.wire.UpdateMessage;

/** Commands for a channel that carries HTLCs (BOLT 2, "Normal Operation"). */
record NormalHandler(Normal state) implements LiveHandler {
    private static final String FORGOTTEN = "a block has a close whose negotiation we do not know: data is lost";

    @Override
    public Decision decide(Command command, Link link, Context context) {
        if (command instanceof Command.OutputSpentUnconfirmed seen
                && isClose(seen.output(), seen.transaction(), context)) {
            Decision agreed = new NegotiatingCloseHandler(new NegotiatingClose(funded())).decide(seen, link, context);
            return hasForgotten(link) ? agreed : Decision.recorded(link, new Event.NegotiationStarted()).and(agreed);
        }
        if (command instanceof Command.OutputSpent spent && hasForgotten(link)
                && isClose(spent.output(), spent.transaction(), context)) {
            return Decision.recorded(link, new Event.DataLost(FORGOTTEN))
                    .and(new DataLostHandler(new DataLost(funded(), FORGOTTEN)).decide(spent, link, context));
        }
        Decision decision = withAlias(command, LiveHandler.super.decide(command, link, context));
        if (decision.link().trust().isMatchedByPeer() && !link.trust().isMatchedByPeer()) {
            return UnilateralClose.longExpired(funded(), link, context)
                    .map(why -> UnilateralClose.fail(state, link, context, why)).orElse(decision);
        }
        if (!(command instanceof Command.PayDebts)) {
            return decision;
        }
        Optional<String> due = UnilateralClose.cannotWait(funded(), link, context);
        if (due.isPresent()) {
            return UnilateralClose.fail(state, link, context, due.get());
        }
        Decision asked = decision.and(Holding.askAgain(state, decision.link(), context));
        Decision waited = asked.and(CommitmentDance.waited(state, asked.link(), context));
        return EarlyShutdown.afterTick(state, followFeerate(waited, context), context);
    }

    /**
     * When option_scid_alias is first negotiated for an open private channel, lnd sends its alias once, perhaps before
     * channel_reestablish, and no longer forwards by the real id. Only the first is taken, which bounds the writes.
     */
    private Decision withAlias(Command command, Decision decision) {
        if (command instanceof Command.FromPeer(ChannelReady ready) && funded().remoteAlias().isEmpty()
                && !funded().params().announced() && decision.link().phase() != Link.Phase.DOWN) {
            return ChannelTlvs.alias(ready.tlvs()).map(alias ->
                    decision.and(Decision.recorded(decision.link(), new Event.AliasReceived(alias)))).orElse(decision);
        }
        return decision;
    }

    private Decision updated(UpdateMessage update, Link link, Context context) {
        Decision taken = PeerUpdates.receive(state, link, update, context);
        return !PeerUpdates.hasOverlongPayload(update) ? taken : taken.and(UnilateralClose.fail(state, taken.link(),
                context, "fulfillment_payload is longer than " + FailureOnion.MAX_SIZE + " bytes"));
    }

    private boolean isClose(OutPoint output, Bytes transaction, Context context) {
        return funded().maySignClose() && FundingSpends.isAgreedClose(funded(),
                new Command.OutputSpentUnconfirmed(output, transaction), context);
    }

    /**
     * What a close means, since none is signed in this state: the database has lost the negotiation, and perhaps an
     * HTLC or a revocation before it. But not once the peer's numbers have fitted: earlier releases came back here
     * from a negotiation when the peer signed a last commitment.
     */
    private static boolean hasForgotten(Link link) {
        return !link.trust().isMatchedByPeer();
    }

    /** Estimates come a moment after their block, a channel that sleeps hears of none, nor does a phone. */
    private Decision followFeerate(Decision decision, Context context) {
        return CommitmentFeerate.due(state, context)
                .map(change -> decision.and(changeFeerate(change, decision.link(), context))).orElse(decision);
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        return switch (command) {
            case Command.Sign sign -> CommitmentDance.sign(state, link, context);
            case Command.FailDelayed due -> Forwarding.failDelayed(state, link, due.htlcId());
            case Command.OfferTaken taken -> Forwarding.taken(state, link, taken);
            case Command.OfferRefused refused -> Forwarding.refused(state, link, refused, context);
            case Command.ResumeHeld resume -> Holding.resume(state, link, resume, context);
            case Command.ChangeFeerate change -> changeFeerate(change, link, context);
            case Command.Splice splice -> new Splicing(state, context).requested(splice.request(), link);
            case Command.SplicePrepared prepared -> new Splicing(state, context).prepared(prepared, link);
            case Command.SpliceUnprepared failed -> new Splicing(state, context).unprepared(failed, link);
            case Command.RevokedPruned pruned -> new Splicing(state, context).pruned(pruned.belowNumber(), link);
            case Command.Close close -> ShuttingDown.close(state, close, link, context);
            case Command.NewBlock block -> Decision.then(Announcing.ifDeep(state, link, block.height(), context),
                    funded().publishMissing(link));
            case Command.FundingUnconfirmed gone -> Decision.of(link, funded().publishMissing(link));
            case Command.FromPeer message -> fromPeer(message.message(), link, context);
            default -> ignore(command, link);
        };
    }

    private Decision fromPeer(ChannelMessage message, Link link, Context context) {
        if (link.batch().isOpen() && !(message instanceof CommitmentSigned)) {
            throw Violation.warn("a message of type " + message.type() + " inside a batch");
        }
        return switch (message) {
            case UpdateMessage update -> updated(update, link, context);
            case CommitmentSigned signed -> new Splicing(state, context).received(signed, link)
                    .orElseGet(() -> commitmentSigned(signed, link, context));
            case SpliceMessage splice -> new Splicing(state, context).received(splice, link);
            case RevokeAndAck revoke -> CommitmentDance.revokeAndAck(state, link, revoke, context);
            case Shutdown shutdown -> EarlyShutdown.received(state, link, shutdown, context);
            case ClosingSigned _, ClosingComplete _ when EarlyShutdown.canBeTaken(link) ->
                    takeShutdownBefore(link, new Command.FromPeer(message), context);
            case ClosingSigned _ when !funded().params().funder() && ShuttingDown.hasNoHtlcsLeft(funded(), link) ->
                    negotiateEarly(message, link, context);
            case ClosingComplete _, ClosingSig _ when ShuttingDown.hasNoHtlcsLeft(funded(), link) ->
                    negotiateEarly(message, link, context);
            case AnnouncementSignatures half -> Announcing.received(state, link, half, context);
            case ChannelReady again -> Decision.none(link);
            default -> throw Violation.warn("unexpected message of type " + message.type());
        };
    }

    private Decision commitmentSigned(CommitmentSigned message, Link link, Context context) {
        boolean batched = link.batch().isOpen();
        CommitmentBatch batch = batched ? link.batch().with(message) : new CommitmentBatch(1, List.of(message));
        if (!batch.isFull()) {
            return Decision.none(link.with(batch));
        }
        return EarlyShutdown.takeAfter(state, CommitmentDance.commitmentSigned(state,
                batched ? link.with(CommitmentBatch.NONE) : link, batch.received(), context), context);
    }

    /** The peer does not wait for a fee rate to be settled, see {@link ShuttingDown#hasNoHtlcsLeft}. */
    private Decision negotiateEarly(ChannelMessage message, Link link, Context context) {
        Decision started = ShuttingDown.start(state, Decision.none(link), context);
        return started.and(new NegotiatingCloseHandler(new NegotiatingClose(funded()))
                .decideHere(new Command.FromPeer(message), started.link(), context));
    }

    @Override
    public Decision resumed(DecisionDraft draft, Context context) {
        draft.link(EarlyShutdown.expect(funded(), draft.link()));
        Forwarding.proposeAgain(state, draft, context);
        Forwarding.repeatDebts(state, draft, context);
        Announcing.announce(state, draft, context);
        Forwarding.requestSign(funded().commitments(), draft);
        return followFeerate(ShuttingDown.finish(ShuttingDown.answer(state, draft), draft, context), context);
    }

    /**
     * Only the funder changes the fee rate (BOLT 2, "Updating Fees"), and only to what it can pay. Core Lightning ends
     * the connection for a rate below what its mempool takes, which may ask for more than ours. Once signed, we would
     * have to repeat it at every connection: so it has time to object before.
     */
    private Decision changeFeerate(Command.ChangeFeerate change, Link link, Context context) {
        Commitments commitments = funded().commitments();
        boolean pending = !commitments.fees().isEmpty()
                || link.proposed().stream().anyMatch(Update.Fee.class::isInstance);
        if (!funded().params().setsFeerate() || !link.mayUpdate() || pending || funded().isShuttingDown()
                || change.feeratePerKw() == commitments.feeratePerKw()) {
            return Decision.none(link);
        }
        boolean isLower = change.feeratePerKw() < commitments.feeratePerKw();
        if (isLower && (link.signing() != Link.Signing.NONE || !link.patience().mayLowerFee(context.nowMs()))) {
            return Decision.none(link);
        }
        // What is signed was looked at when the change was found due.
        if (!FeeExposure.mayAlarm(commitments) && FeeExposure.mayAlarm(commitments, link.unsigned())) {
            return Decision.none(link);
        }
        Update.Fee fee = new Update.Fee(change.feeratePerKw());
        Link proposing = link.proposing(fee);
        if (!CommitmentFeerate.isAllowed(commitments, proposing.proposed(), proposing.unsigned(), context.policy())
                || CommitmentFeerate.leavesRoom(commitments, List.of(fee))
                && !CommitmentFeerate.leavesRoom(commitments, proposing.proposed())) {
            return Decision.none(link);
        }
        if (!isLower && context.keys().objection(new SignerRequest.ApproveFeerate(fee.feeratePerKw())).isPresent()) {
            return Decision.none(link);
        }
        DecisionDraft draft = new DecisionDraft(proposing);
        draft.effect(new Effect.Send(fee.toMessage(funded().params().channelId())));
        if (isLower) {
            draft.link(proposing.lowering(context.nowMs()));
        }
        Forwarding.requestSign(commitments, draft);
        return draft.decision();
    }
}
