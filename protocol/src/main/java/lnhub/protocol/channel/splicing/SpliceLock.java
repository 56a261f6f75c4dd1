package lnhub.protocol.channel.splicing;

import java.util.Optional;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.closing.ShuttingDown;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.opening.Announcing;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.SpliceLocked;
import lnhub.protocol.wire.TlvStream;

/** The exchange of splice_locked (BOLT 2, "Splice Completion"), and what follows once the splice is buried. */
record SpliceLock(Normal state, Context context) {
    private Funded funded() {
        return state.funded();
    }

    /**
     * Also on a zero-conf channel it waits for the depth: the peer could replace a splice that is locked unconfirmed.
     * Not between the two channel_reestablish, since ours has named what was locked then.
     */
    Decision sendIfDeep(Link link) {
        int depth = Math.max(funded().params().minimumDepth(), context.policy().minimumDepth());
        Optional<Bytes32> deep = funded().splices().unlocked().flatMap(splice -> splice.confirmed()
                .filter(known -> isDeep(known, depth, link)).map(PendingSplice.Confirmation::txid)
                .filter(txid -> !splice.localLocked().equals(Optional.of(txid))));
        if (deep.isEmpty() || !link.isUp() && link.phase() != Link.Phase.DOWN
                || context.keys().objection(new SignerRequest.LockSplice(deep.get())).isPresent()) {
            return Decision.none(link);
        }
        Decision aborted = abortReplacement(link);
        DecisionDraft draft = new DecisionDraft(aborted.link());
        draft.event(new Event.SpliceLockSent(deep.get(), context.blockHeight()));
        if (link.isUp()) {
            draft.effect(new Effect.Send(new SpliceLocked(funded().params().channelId(), deep.get(), TlvStream.EMPTY)));
        }
        return thenGoOn(aborted.and(draft.decision()));
    }

    /** By the blocks that this channel was told of: a reorganisation may be on its way to it. */
    private static boolean isDeep(PendingSplice.Confirmation confirmed, int depth, Link link) {
        return confirmed.place().isPresent() && confirmed.depth(link.chainHeight().orElse(-1)) >= depth;
    }

    private Decision abortReplacement(Link link) {
        String why = "the splice has confirmed";
        if (funded().splices().incomplete().filter(SpliceAttempt::canBeWithdrawn).isPresent()) {
            return link.isUp() ? SpliceAbort.send(state, link, why, why) : SpliceAbort.forget(state, link, why);
        }
        SpliceStep step = link.quiescence().step();
        return step instanceof SpliceStep.Proposed || step instanceof SpliceStep.Building
                ? SpliceAbort.send(state, link, why, why) : Decision.none(link);
    }

    /** One for the funding that the channel runs on is a repetition. */
    Decision received(Bytes32 txid, Link link) {
        Violation.check(txid.equals(funded().funding().txid()) || isCandidate(txid),
                "splice_locked names a transaction that is no pending splice");
        return receivedIfNews(txid, link);
    }

    private boolean isCandidate(Bytes32 txid) {
        return funded().splices().unlocked().flatMap(splice -> splice.attempt(txid)).filter(SpliceAttempt::isSigned)
                .isPresent();
    }

    /** After a reorganisation the peer may name another candidate than before. */
    Decision receivedIfNews(Bytes32 txid, Link link) {
        boolean news = isCandidate(txid) && !funded().splices().unlocked().orElseThrow().remoteLocked()
                .equals(Optional.of(txid));
        return news ? thenGoOn(Decision.recorded(link, new Event.SpliceLockReceived(txid, context.blockHeight())))
                : Decision.none(link);
    }

    /** Once both have locked, the new funding is announced, and a shutdown of the peer's that has waited answered. */
    private Decision thenGoOn(Decision decision) {
        Normal after = (Normal) decision.appliedTo(state);
        if (after.funded().splices().unlocked().isPresent()) {
            return decision;
        }
        DecisionDraft draft = new DecisionDraft(decision.link());
        Announcing.announce(after, draft, context);
        return decision.and(ShuttingDown.finish(after, draft, context));
    }

    Decision buryIfDeep(Link link) {
        boolean buried = funded().splices().pending().filter(splice -> splice.locked().isPresent())
                .filter(splice -> !splice.isUndone()).flatMap(PendingSplice::confirmed)
                .filter(known -> isDeep(known, context.policy().buriedDepth(), link)).isPresent();
        return buried ? Decision.recorded(link, new Event.SpliceBuried()) : Decision.none(link);
    }

    /** Repeated until the store answers. */
    Decision pruneIfBuried(Link link) {
        boolean due = funded().splices().obsoleteBelow() > 0 && !funded().isUnfunded(link)
                && funded().splices().pending().flatMap(PendingSplice::locked).isEmpty()
                && state.depth(link.chainHeight().orElse(-1)) >= context.policy().buriedDepth();
        return due ? Decision.of(link, new Effect.PruneRevoked(funded().splices().obsoleteBelow()))
                : Decision.none(link);
    }

    Decision pruned(long belowNumber, Link link) {
        return belowNumber > 0 && belowNumber == funded().splices().obsoleteBelow()
                ? Decision.recorded(link, new Event.RevokedPruned()) : Decision.none(link);
    }
}
