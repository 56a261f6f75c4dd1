package lnhub.protocol.channel.splicing;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.opening.Announcing;
import lnhub.protocol.channel.quiescence.Quiescing;
import lnhub.protocol.interactivetx.NegotiationFailure;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.SpliceAck;
import lnhub.protocol.wire.SpliceInit;
import lnhub.protocol.wire.SpliceLocked;
import lnhub.protocol.wire.SpliceMessage;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.StartBatch;
import lnhub.protocol.wire.Stfu;
import lnhub.protocol.wire.TxAbort;
import lnhub.protocol.wire.TxAckRbf;
import lnhub.protocol.wire.TxConstructionMessage;
import lnhub.protocol.wire.TxInitRbf;
import lnhub.protocol.wire.TxSignatures;

/** The way into splicing for an open channel: its commands and messages, and what is due after any decision. */
public record Splicing(Normal state, Context context) {

    public Decision requested(SpliceRequest request, Link link) {
        return new SpliceNegotiation(state, context).requested(request, link);
    }

    public Decision prepared(Command.SplicePrepared prepared, Link link) {
        return preparing(prepared.txid(), link).map(signing -> signing.prepared(prepared.witnesses(), link))
                .orElse(Decision.none(link));
    }

    /** The peer is not told of our wallet or our disk. */
    public Decision unprepared(Command.SpliceUnprepared failed, Link link) {
        return preparing(failed.txid(), link).map(_ -> SpliceAbort.send(state, link,
                "the splice cannot be signed now; all its inputs must be confirmed", failed.reason()))
                .orElse(Decision.none(link));
    }

    private Optional<SpliceSigning> preparing(Bytes32 txid, Link link) {
        return SpliceSigning.of(state, context).filter(signing -> signing.awaitsPreparation(txid, link));
    }

    /** The splice has all its signatures. */
    public Decision signed(Bytes splice, Link link) {
        Decision completed = SpliceSigning.of(state, context).map(signing -> signing.completed(splice, link))
                .orElse(Decision.none(link));
        return completed.and(new Splicing((Normal) completed.appliedTo(state), context).resume(completed.link()));
    }

    public Decision pruned(long belowNumber, Link link) {
        return new SpliceLock(state, context).pruned(belowNumber, link);
    }

    // --- the peer's messages ---

    public Decision received(SpliceMessage message, Link link) {
        SpliceNegotiation negotiation = new SpliceNegotiation(state, context);
        return aborting(link, () -> switch (message) {
            case Stfu stfu -> Quiescing.received(state, link, stfu, context);
            case TxAbort abort -> SpliceAbort.received(state, link, abort);
            case SpliceLocked locked -> new SpliceLock(state, context).received(locked.spliceTxid(), link);
            case StartBatch start -> CommitmentBatches.start(start, link);
            case SpliceMessage _ when link.quiescence().step() instanceof SpliceStep.Aborting -> Decision.none(link);
            case SpliceInit init -> negotiation.proposed(init, link);
            case TxInitRbf init -> negotiation.proposed(init, link);
            case SpliceAck ack -> negotiation.accepted(ack, link);
            case TxAckRbf ack -> negotiation.accepted(ack, link);
            case TxConstructionMessage turn -> negotiation.received(turn, link);
            // One that comes after a block had the transaction is no news.
            case TxSignatures signatures -> SpliceSigning.of(state, context)
                    .map(signing -> signing.received(signatures, link)).orElse(Decision.none(link));
        });
    }

    /** @return empty unless it is the first commitment on a candidate, or has crossed our tx_abort or the lock */
    public Optional<Decision> received(CommitmentSigned message, Link link) {
        if (link.batch().isOpen() || state.funded().splices().areAtRest() && !link.quiescence().isActive()) {
            return Optional.empty();
        }
        if (SpliceTlvs.fundingTxid(message).filter(state.funded().splices()::hasLostToTheLock).isPresent()) {
            return Optional.of(Decision.none(link));
        }
        if (link.quiescence().step() instanceof SpliceStep.Aborting) {
            return SpliceTlvs.fundingTxid(message).filter(txid -> state.funded().commitments().funding(txid).isEmpty())
                    .map(_ -> Decision.none(link));
        }
        return SpliceSigning.of(state, context).map(signing -> aborting(link, () -> signing.received(message, link)));
    }

    private Decision aborting(Link link, Supplier<Decision> step) {
        try {
            return step.get();
        } catch (NegotiationFailure failed) {
            // Once our signatures have left there is no way back. Over a new connection the peer may do better.
            Violation.check(state.funded().splices().incomplete().filter(SpliceAttempt::isSigned).isEmpty(),
                    failed.getMessage());
            return SpliceAbort.send(state, link, failed.getMessage(), failed.getMessage());
        }
    }

    // --- what is due ---

    /** That decision, and what it makes possible or necessary. A channel that does not splice pays two comparisons. */
    public static Decision after(ChannelState before, Command command, Decision decision, Context context) {
        if (!(before instanceof Normal open)
                || open.funded().splices().areAtRest() && decision.link().quiescence().isAtRest()) {
            return decision;
        }
        List<BiFunction<Splicing, Link, Decision>> steps = new ArrayList<>(List.of(Splicing::dropUnprepared,
                Splicing::lock, Splicing::bury, Splicing::resume, Splicing::quiesce, Splicing::propose));
        if (command instanceof Command.PayDebts || command instanceof Command.NewBlock) {
            steps.addAll(List.of(Splicing::timeOut, Splicing::prune));
        }
        if (command instanceof Command.NewBlock || command instanceof Command.CaughtUp) {
            steps.add(Splicing::publish);
        }
        Decision all = decision;
        ChannelState now = decision.appliedTo(before);
        for (BiFunction<Splicing, Link, Decision> step : steps) {
            if (now instanceof Normal normal) {
                Decision next = step.apply(new Splicing(normal, context), all.link());
                now = next.appliedTo(now);
                all = all.and(next);
            }
        }
        return all;
    }

    /** Before our commitment_signed, a splice ends with its connection. */
    private Decision dropUnprepared(Link link) {
        boolean lost = !link.isUp() && state.funded().splices().incomplete()
                .filter(last -> last.stage() == SpliceAttempt.Stage.NEGOTIATED).isPresent();
        return lost ? SpliceAbort.forget(state, link, SpliceAbort.DISCONNECTED) : Decision.none(link);
    }

    private Decision lock(Link link) {
        return new SpliceLock(state, context).sendIfDeep(link);
    }

    private Decision bury(Link link) {
        return new SpliceLock(state, context).buryIfDeep(link);
    }

    private Decision prune(Link link) {
        return new SpliceLock(state, context).pruneIfBuried(link);
    }

    private Decision quiesce(Link link) {
        return Quiescing.sendIfDue(state, link, context);
    }

    private Decision propose(Link link) {
        return link.quiescence().step() instanceof SpliceStep.Requested(SpliceRequest request)
                && Quiescing.isQuiescent(state, link) ? new SpliceNegotiation(state, context).propose(request, link)
                : Decision.none(link);
    }

    /** A block or the lock may end the exchange of signatures, too. */
    private Decision resume(Link link) {
        SpliceStep step = link.quiescence().step();
        boolean over = step instanceof SpliceStep.Over
                || step instanceof SpliceStep.Signing && state.funded().splices().incomplete().isEmpty();
        if (!over) {
            return Decision.none(link);
        }
        Decision resumed = Quiescing.resume(state, link, context);
        DecisionDraft draft = new DecisionDraft(resumed.link());
        Announcing.sendIfDue(state, draft, context);
        return resumed.and(draft.decision());
    }

    /** A candidate stays once we have sent commitment_signed for it: the next connection is quiescent again. */
    private Decision timeOut(Link link) {
        if (!link.quiescence().isActive()) {
            return Quiescing.reconnectIfUnanswered(state, link, context);
        }
        return Quiescing.overdue(state, link, context).map(why -> {
            boolean stays = state.funded().splices().incomplete().filter(last -> !last.canBeWithdrawn()).isPresent();
            Decision dropped = stays ? Decision.none(link) : SpliceAbort.forget(state, link, why);
            return dropped.and(Disconnection.hangUp((Live) dropped.appliedTo(state), dropped.link(), why));
        }).orElseGet(() -> Quiescing.refuseWaiting(state, link, context));
    }

    /**
     * Mempools may drop it, and the peer need not publish it at all. After a reorganisation we must not replace a
     * candidate that either side has locked: the other splice_locked may be on its way.
     */
    private Decision publish(Link link) {
        return Decision.of(link, state.funded().splices().unlocked().filter(splice -> splice.confirmed().isEmpty())
                .flatMap(splice -> splice.localLocked().or(splice::remoteLocked).flatMap(splice::attempt)
                        .map(List::of).orElse(splice.attempts().reversed()).stream()
                        .flatMap(attempt -> attempt.signed().stream()).findFirst())
                .map(Effect.PublishAgain::new).stream().toArray(Effect.Unbinding[]::new));
    }
}
