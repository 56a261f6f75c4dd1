package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.HtlcTable;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.Stage;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.channel.limits.FeeExposure;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.UpdateMessage;

/**
 * The channel carries HTLCs (BOLT 2, "Normal Operation"). It stays so while shutdowns are exchanged, until no HTLC is
 * left.
 */
public record Normal(Funded funded) implements Live {
    private static final String FORGOTTEN = "a block has a close whose negotiation we do not know: data is lost";

    @Override
    public Live with(Funded funded) {
        return new Normal(funded);
    }

    Normal with(Commitments commitments) {
        return new Normal(funded.with(commitments));
    }

    @Override
    public boolean mayForwardLater() {
        return true;
    }

    @Override
    public Decision decide(Command command, Link link, Context context) {
        if (command instanceof Command.OutputSpentUnconfirmed seen
                && isClose(seen.output(), seen.transaction(), context)) {
            Decision agreed = new NegotiatingClose(funded).decide(seen, link, context);
            return hasForgotten(link) ? agreed : Decision.recorded(link, new Event.NegotiationStarted()).and(agreed);
        }
        if (command instanceof Command.OutputSpent spent && hasForgotten(link)
                && isClose(spent.output(), spent.transaction(), context)) {
            return Decision.recorded(link, new Event.DataLost(FORGOTTEN))
                    .and(new DataLost(funded, FORGOTTEN).decide(spent, link, context));
        }
        Decision decision = withAlias(command, Live.super.decide(command, link, context));
        if (decision.link().trust().isMatchedByPeer() && !link.trust().isMatchedByPeer()) {
            return UnilateralClose.longExpired(funded, link, context)
                    .map(why -> UnilateralClose.fail(this, link, context, why)).orElse(decision);
        }
        if (!(command instanceof Command.PayDebts)) {
            return decision;
        }
        Optional<String> due = UnilateralClose.cannotWait(funded, link, context);
        if (due.isPresent()) {
            return UnilateralClose.fail(this, link, context, due.get());
        }
        Decision asked = decision.and(Holding.askAgain(this, decision.link(), context));
        Decision waited = asked.and(CommitmentDance.waited(this, asked.link(), context));
        return EarlyShutdown.afterTick(this, followFeerate(waited, context), context);
    }

    /**
     * When option_scid_alias is first negotiated for an open private channel, lnd sends its alias once, perhaps before
     * channel_reestablish, and no longer forwards by the real id. Only the first is taken, which bounds the writes.
     */
    private Decision withAlias(Command command, Decision decision) {
        if (command instanceof Command.FromPeer(ChannelReady ready) && funded.remoteAlias().isEmpty()
                && !funded.params().announced() && decision.link().phase() != Link.Phase.DOWN) {
            return ChannelTlvs.alias(ready.tlvs()).map(alias ->
                    decision.and(Decision.recorded(decision.link(), new Event.AliasReceived(alias)))).orElse(decision);
        }
        return decision;
    }

    private boolean isClose(OutPoint output, Bytes transaction, Context context) {
        return funded.maySignClose() && new NegotiatingClose(funded)
                .isAgreed(new Command.OutputSpentUnconfirmed(output, transaction), context);
    }

    /**
     * What a close means, since none is signed in this state: the database has lost the negotiation, and perhaps an
     * HTLC or a revocation before it. But not once the peer's numbers have fitted: with a last commitment he can bring
     * a negotiation back here, and would choose that we cannot close by force.
     */
    private static boolean hasForgotten(Link link) {
        return !link.trust().isMatchedByPeer();
    }

    /** Estimates come a moment after their block, a channel that sleeps hears of none, nor does a phone. */
    private Decision followFeerate(Decision decision, Context context) {
        return CommitmentFeerate.due(this, context)
                .map(change -> decision.and(changeFeerate(change, decision.link(), context))).orElse(decision);
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        return switch (command) {
            case Command.Sign sign -> CommitmentDance.sign(this, link, context);
            case Command.OfferTaken taken -> Forwarding.taken(this, link, taken);
            case Command.OfferRefused refused -> Forwarding.refused(this, link, refused, context);
            case Command.ResumeHeld resume -> Holding.resume(this, link, resume, context);
            case Command.ChangeFeerate change -> changeFeerate(change, link, context);
            case Command.Close close -> ShuttingDown.close(this, close, link);
            case Command.NewBlock block -> Channel.then(Announcing.ifDeep(this, link, block.height(), context),
                    funded.publishMissing(link));
            case Command.FundingUnconfirmed gone -> Decision.of(link, funded.publishMissing(link));
            case Command.FromPeer message -> fromPeer(message.message(), link, context);
            default -> ignore(command, link);
        };
    }

    /** Whether a block at this height means nothing to it, fee rates apart: no HTLC waits, no announcement is due. */
    boolean isAtRest(int height, ChannelPolicy policy) {
        return funded.commitments().isQuiet() && !funded.isShuttingDown() && Announcing.isOver(this, height, policy);
    }

    /**
     * Whether neither time nor blocks change anything for it: it rests, its funding needs no publishing, all that it
     * owed was acknowledged, and neither side waits for the other.
     */
    public boolean isIdle(Link link, int height, ChannelPolicy policy) {
        boolean waits = !link.takesHtlcs() && (link.phase() != Link.Phase.DOWN || link.isSilent());
        Debts debts = funded.debts();
        return !waits && !link.hasProposals() && isAtRest(height, policy) && funded.missingTx(link).isEmpty()
                && link.acks().paid().containsAll(debts.upstream().keySet())
                && link.acks().stored().containsAll(debts.history().keySet())
                && debts.revoked().chunks(link.acks().revokedStored()).isEmpty();
    }

    private Decision fromPeer(ChannelMessage message, Link link, Context context) {
        return switch (message) {
            case UpdateMessage update -> PeerUpdates.receive(this, link, update, context);
            case CommitmentSigned signed -> EarlyShutdown.takeAfter(this,
                    CommitmentDance.commitmentSigned(this, link, signed, context), context);
            case RevokeAndAck revoke -> CommitmentDance.revokeAndAck(this, link, revoke, context);
            case Shutdown shutdown -> EarlyShutdown.received(this, link, shutdown, context);
            case ClosingSigned first when EarlyShutdown.canBeTaken(link) ->
                    EarlyShutdown.takeBefore(this, link, new Command.FromPeer(first), context);
            case ClosingSigned early when !funded.params().funder() && ShuttingDown.hasNoHtlcsLeft(funded, link) ->
                    ShuttingDown.start(this, Decision.none(link), context).and(
                            new NegotiatingClose(funded).received(early, link, context));
            case AnnouncementSignatures half -> Announcing.received(this, link, half, context);
            case ChannelReady again -> Decision.none(link);
            default -> throw Violation.warn("unexpected message of type " + message.type());
        };
    }

    @Override
    public Decision resumed(Link link, List<Effect.Unbinding> effects, Context context) {
        DecisionDraft draft = new DecisionDraft(EarlyShutdown.expect(funded, link));
        effects.forEach(draft::effect);
        Forwarding.proposeAgain(this, draft, context);
        Forwarding.repeatDebts(this, draft, context);
        Announcing.announce(this, draft, context);
        Forwarding.requestSign(funded.commitments(), draft);
        return followFeerate(ShuttingDown.finish(ShuttingDown.answer(this, draft), draft, context), context);
    }

    /**
     * Only the funder changes the fee rate (BOLT 2, "Updating Fees"), and only to what it can pay. Core Lightning ends
     * the connection for a rate below what its mempool takes, which may ask for more than ours. Once signed, we would
     * have to repeat it at every connection: so it has time to object before.
     */
    private Decision changeFeerate(Command.ChangeFeerate change, Link link, Context context) {
        Commitments commitments = funded.commitments();
        boolean pending = !commitments.fees().isEmpty()
                || link.proposed().stream().anyMatch(Update.Fee.class::isInstance);
        if (!funded.params().funder() || !link.isUp() || pending || funded.isShuttingDown()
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
        DecisionDraft draft = new DecisionDraft(proposing);
        draft.effect(new Effect.Send(fee.toMessage(funded.params().channelId())));
        if (isLower) {
            draft.link(proposing.lowering(context.nowMs()));
        }
        Forwarding.requestSign(commitments, draft);
        return draft.decision();
    }

    // --- events ---

    @Override
    public ChannelState applyHere(Event event) {
        Commitments commitments = funded.commitments();
        return switch (event) {
            case Event.CommitmentSent sent -> commitmentSent(sent);
            case Event.CommitmentReceived received -> commitmentReceived(received);
            case Event.RevocationReceived revoked -> revocationReceived(revoked);
            case Event.ForwardAssigned assigned -> with(commitments.withReceived(commitments.received().change(
                    assigned.htlcId(), htlc -> htlc.assigned(assigned.assignment()))));
            case Event.AliasReceived late -> new Normal(funded.aliased(late.alias()));
            case Event.AnnouncementSigned half -> new Normal(funded.announced(half));
            case Event.ShutdownDecided shutdown -> new Normal(funded.shutdownDecided(shutdown));
            case Event.ShutdownReceived shutdown -> new Normal(funded.shutdownReceived(shutdown.script()));
            case Event.NegotiationStarted started -> new NegotiatingClose(funded);
            case Event.ClosingAgreed found -> new Closing(funded, found.transaction(), true);
            case Event.FundingSpent spent -> OnChain.spent(this, spent);
            default -> Live.impossible(this, event);
        };
    }

    private Normal commitmentSent(Event.CommitmentSent sent) {
        Map<ChannelRef, List<Long>> taken = new HashMap<>();
        for (Update update : sent.updates()) {
            if (update instanceof Update.Add add && add.origin().orElseThrow() instanceof Origin.Forwarded from) {
                taken.computeIfAbsent(from.incoming(), incoming -> new ArrayList<>()).add(from.htlcId());
            }
        }
        return new Normal(funded.with(funded.commitments().commitmentSent(sent.updates()))
                .with(funded.debts().answering(taken, sent.floors())));
    }

    /** A preimage is owed upstream as soon as it is durable; removals of ours that end now go into the history. */
    private Normal commitmentReceived(Event.CommitmentReceived received) {
        Commitments before = funded.commitments();
        Map<Origin, Settlement> fulfilled = new LinkedHashMap<>();
        for (Update update : received.updates()) {
            if (update instanceof Update.Remove remove && remove.settlement().isFulfilled()) {
                fulfilled.put(before.offered().get(remove.id()).orElseThrow().origin(), remove.settlement());
            }
        }
        Map<Long, ForwardRecord> forwards = new LinkedHashMap<>();
        for (Htlc.Received htlc : before.received().htlcs()) {
            boolean ends = htlc.removal().filter(r -> r.stage() == Stage.ACKED && r.settlement().isFulfilled())
                    .isPresent();
            if (ends && htlc.assignment().orElse(null) instanceof Assignment.ToChannel to) {
                forwards.put(htlc.id(), new ForwardRecord(before.params().ref(), htlc.id(), to.outgoing(),
                        htlc.amountMsat(), to.amountOutMsat(), received.atMs()));
            }
        }
        return new Normal(funded
                .with(before.commitmentReceived(received.updates(), received.signature(), received.htlcSignatures()))
                .with(remembering(before.received(), true).owing(fulfilled).recording(forwards)));
    }

    /** An HTLC of ours that the peer failed is dead only now: only now may the failure travel upstream. */
    private Normal revocationReceived(Event.RevocationReceived revoked) {
        Map<Origin, Settlement> failed = new LinkedHashMap<>();
        for (Htlc.Offered htlc : funded.commitments().offered().htlcs()) {
            htlc.removal().filter(r -> r.stage() == Stage.ACKED && !r.settlement().isFulfilled())
                    .ifPresent(r -> failed.put(htlc.origin(), r.settlement()));
        }
        return new Normal(funded
                .with(funded.commitments().revocationReceived(revoked.secret(), revoked.nextPoint()))
                .with(remembering(funded.commitments().offered(), false).owing(failed)));
    }

    /** HTLCs whose removal becomes irrevocable with this step: all commitments of the peer's with them are revoked. */
    private Debts remembering(HtlcTable<? extends Htlc> htlcs, boolean offeredByPeer) {
        Commitments commitments = funded.commitments();
        long dustMsat = commitments.params().remote().dustLimitSat() * 1000;
        List<RevokedHtlc> revoked = new ArrayList<>();
        for (Htlc htlc : htlcs.htlcs()) {
            boolean ends = htlc.removal().filter(removal -> removal.stage() == Stage.ACKED).isPresent();
            if (ends && htlc.amountMsat() >= dustMsat) {
                revoked.add(ChainClaims.revoked(htlc, offeredByPeer, commitments.remote().number()));
            }
        }
        return funded.debts().with(funded.debts().revoked().with(revoked));
    }
}
