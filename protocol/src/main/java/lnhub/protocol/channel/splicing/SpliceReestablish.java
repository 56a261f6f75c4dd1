package lnhub.protocol.channel.splicing;

import java.util.Optional;
import lnhub.protocol.channel.AnnouncementExchange;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Quiescence;
import lnhub.protocol.channel.SpliceStep;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.SpliceTlvs;
import lnhub.protocol.wire.TlvStream;

/** A splice's part in channel_reestablish (BOLT 2, "Message Retransmission"). */
public final class SpliceReestablish {
    private SpliceReestablish() {
    }

    /** next_funding and my_current_funding_locked. */
    public static TlvStream tlvs(Live state, Link link) {
        Funded funded = state.funded();
        Optional<SpliceTlvs.NamedFunding> next = funded.splices().incomplete()
                .filter(last -> last.stage() != SpliceAttempt.Stage.NEGOTIATED)
                .map(last -> new SpliceTlvs.NamedFunding(last.txid(),
                        funded.commitments().funding(last.txid()).isEmpty()));
        Bytes32 locked = funded.splices().pending().flatMap(PendingSplice::localLocked).orElse(funded.funding().txid());
        boolean lacksAnnouncement = funded.params().announced()
                && funded.commitments().funding(locked).flatMap(Funding::remoteAnnouncement).isEmpty();
        return SpliceTlvs.ofFundings(next, Optional.of(new SpliceTlvs.NamedFunding(locked, lacksAnnouncement))
                .filter(_ -> link.has(Features.SPLICE) && funded.localReady()));
    }

    /** Whether either side has spliced, which acknowledges channel_ready. */
    public static boolean hasSpliced(Live state, ChannelReestablish theirs) {
        return state.funded().splices().pending().isPresent() || state.funded().funding().spliced().isPresent()
                || SpliceTlvs.nextFunding(theirs).isPresent();
    }

    /**
     * Earlier drafts, and the BOLT's own splicing-test.md, ask for the splice's commitment_signed by naming the current
     * commitment number as the next. That is put in today's terms, or it would pass for a loss of data.
     */
    public static ChannelReestablish normalised(Live state, ChannelReestablish theirs) {
        Commitments.Remote remote = state.funded().commitments().remote();
        Optional<SpliceTlvs.NamedFunding> next = SpliceTlvs.nextFunding(theirs);
        if (next.isEmpty() || remote.awaitingRevocation() || theirs.nextCommitmentNumber() != remote.number()) {
            return theirs;
        }
        return new ChannelReestablish(theirs.channelId(), remote.number() + 1, theirs.nextRevocationNumber(),
                theirs.yourLastPerCommitmentSecret(), theirs.myCurrentPerCommitmentPoint(), SpliceTlvs.ofFundings(
                        Optional.of(new SpliceTlvs.NamedFunding(next.get().txid(), true)),
                        SpliceTlvs.currentFundingLocked(theirs)));
    }

    /** Comes before every other retransmission: it decides on which fundings those are signed. */
    public static Decision received(Live state, Link link, ChannelReestablish theirs, Context context) {
        if (!(state instanceof Normal open)) {
            return Decision.none(link);
        }
        Decision signing = resumeSigning(open, link, SpliceTlvs.nextFunding(theirs), context);
        Normal after = (Normal) signing.appliedTo(open);
        return SpliceTlvs.currentFundingLocked(theirs)
                .map(locked -> signing.and(locked(after, signing.link(), locked, context))).orElse(signing);
    }

    /** Its flag asks for our announcement_signatures of that funding (BOLT 7). */
    private static Decision locked(Normal state, Link link, SpliceTlvs.NamedFunding theirs, Context context) {
        boolean asks = theirs.retransmit() && theirs.txid().equals(state.funded().funding().txid());
        return new SpliceLock(state, context).receivedIfNews(theirs.txid(),
                asks ? link.with(AnnouncementExchange.Ours.DUE) : link);
    }

    private static Decision resumeSigning(Normal state, Link link, Optional<SpliceTlvs.NamedFunding> theirs,
            Context context) {
        Optional<SpliceSigning> ours = SpliceSigning.of(state, context)
                .filter(signing -> signing.attempt().stage() != SpliceAttempt.Stage.NEGOTIATED);
        if (ours.isPresent()) {
            return resume(ours.get(), link, theirs, context);
        }
        if (theirs.isEmpty()) {
            return SpliceAbort.forget(state, link, SpliceAbort.DISCONNECTED);
        }
        Optional<SpliceAttempt> complete = state.funded().splices().pending()
                .flatMap(splice -> splice.attempt(theirs.get().txid())).filter(SpliceAttempt::isSigned);
        if (complete.isPresent() || theirs.get().txid().equals(state.funded().funding().txid())) {
            // Of one that is buried or replaced the peer has all it needs from the chain.
            return Decision.of(link, complete.filter(attempt -> attempt.transaction().isPresent()).stream()
                    .map(attempt -> new Effect.Sign(new SpliceSigning(state, attempt, context).signatures()))
                    .toArray(Effect.Unbinding[]::new));
        }
        return abort(state, link, context);
    }

    private static Decision abort(Normal state, Link link, Context context) {
        return SpliceAbort.send(state, link.with(Quiescence.begun(context.steadyMs(), false, new SpliceStep.None())),
                SpliceAbort.DISCONNECTED, SpliceAbort.DISCONNECTED);
    }

    /** We have sent commitment_signed, and lack the peer's tx_signatures. */
    private static Decision resume(SpliceSigning ours, Link link, Optional<SpliceTlvs.NamedFunding> theirs,
            Context context) {
        SpliceAttempt attempt = ours.attempt();
        if (theirs.filter(named -> !named.txid().equals(attempt.txid())).isPresent()) {
            throw Violation.fail("next_funding names another splice than ours");
        }
        if (theirs.isEmpty() && !attempt.isSigned()) {
            // It cannot have our tx_signatures, so it has forgotten the splice. Its tx_abort crosses ours.
            return abort(ours.state(), link, context);
        }
        DecisionDraft draft = new DecisionDraft(link.with(Quiescence.begun(context.steadyMs(), attempt.initiator(),
                new SpliceStep.Signing()).stfuSent().stfuReceived(attempt.initiator())));
        if (theirs.filter(SpliceTlvs.NamedFunding::retransmit).isPresent()) {
            draft.effect(new Effect.Sign(ours.commitment()));
        }
        if (theirs.isPresent() && attempt.isSigned()) {
            draft.effect(new Effect.Sign(ours.signatures()));
        }
        return draft.decision();
    }
}
