package lnhub.protocol.channel;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.channel.candidates.PendingSplice;
import lnhub.protocol.channel.candidates.SpliceAttempt;
import lnhub.protocol.channel.candidates.Splices;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.FundingSignatures;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** What the events of a splice change in a channel's durable state. */
final class SpliceTransitions {
    private SpliceTransitions() {
    }

    static Funded apply(Funded funded, Event.OfSplice event) {
        return switch (event) {
            case Event.SpliceNegotiated(SpliceAttempt attempt) -> negotiated(funded, attempt);
            case Event.SpliceCommitmentSent(List<Bytes> witnesses) ->
                    change(funded, splice -> splice.with(splice.latest().committed(witnesses)));
            case Event.SpliceTxidUsed(Splices.UsedTxid txid) -> funded.with(funded.splices().with(txid));
            case Event.SpliceCommitmentsReceived(List<FundingSignatures> all) -> signed(funded, all);
            case Event.SpliceSignaturesSent() ->
                    change(funded, splice -> splice.with(splice.latest().at(SpliceAttempt.Stage.SIGNED)));
            case Event.SpliceCompleted(Bytes transaction) ->
                    completed(funded, pending(funded).latest(), Optional.of(transaction));
            case Event.SpliceAborted() -> aborted(funded);
            case Event.SpliceConfirmed confirmed -> confirmed(funded, confirmed);
            case Event.SplicePlaced(ShortChannelId place) -> placed(funded, place);
            case Event.SpliceUnconfirmed() -> change(funded, splice -> splice.withConfirmed(Optional.empty()));
            case Event.SpliceLockSent(Bytes32 txid, int height) -> lockIfAgreed(
                    change(funded, splice -> splice.withLocks(Optional.of(txid), splice.remoteLocked())), height);
            case Event.SpliceLockReceived(Bytes32 txid, int height) -> lockIfAgreed(
                    change(funded, splice -> splice.withLocks(splice.localLocked(), Optional.of(txid))), height);
            case Event.SpliceBuried() -> withPlace(funded, funded.shortChannelId().orElseThrow(), Optional.empty())
                    .with(funded.splices().with(Optional.empty()));
            case Event.RevokedPruned() -> funded.with(funded.splices().pruned())
                    .with(funded.debts().with(funded.debts().revoked().pruned(funded.splices().obsoleteBelow())));
        };
    }

    private static PendingSplice pending(Funded funded) {
        return funded.splices().pending()
                .orElseThrow(() -> new IllegalStateException("that cannot happen without a pending splice"));
    }

    private static Funded change(Funded funded, UnaryOperator<PendingSplice> change) {
        return funded.with(funded.splices().with(Optional.of(change.apply(pending(funded)))));
    }

    /** A new splice takes the place of one that is locked: BOLT 2 lets us discard its rivals from the lock on. */
    private static Funded negotiated(Funded funded, SpliceAttempt attempt) {
        return funded.with(funded.splices().with(Optional.of(funded.splices().unlocked()
                .map(splice -> splice.withAttempts(appended(splice.attempts(), attempt)))
                .orElseGet(() -> PendingSplice.of(funded.funding().outPoint(), List.of(attempt))))));
    }

    private static <T> List<T> appended(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }

    /** With its first signatures a candidate becomes one of the fundings on which every commitment is signed. */
    private static Funded signed(Funded funded, List<FundingSignatures> all) {
        Commitments commitments = funded.commitments();
        for (FundingSignatures peers : all) {
            Funding signed =
                    new FundingChain(funded).at(peers.txid()).signed(peers.signature(), peers.htlcSignatures());
            commitments = commitments.funding(peers.txid()).isPresent() ? commitments.with(signed)
                    : commitments.withFundings(appended(commitments.fundings(), signed));
        }
        return funded.with(commitments);
    }

    private static Funded completed(Funded funded, SpliceAttempt attempt, Optional<Bytes> transaction) {
        return change(funded.with(funded.splices().receipted(attempt)), splice -> {
            PendingSplice next = splice.with(attempt.completed(transaction));
            return next.latest().stage() == SpliceAttempt.Stage.COMPLETE ? next.trimmed() : next;
        });
    }

    private static Funded aborted(Funded funded) {
        PendingSplice splice = pending(funded);
        List<SpliceAttempt> left = List.copyOf(splice.attempts().subList(0, splice.attempts().size() - 1));
        Commitments commitments = funded.commitments();
        return funded.with(commitments.withFundings(commitments.fundings().stream()
                        .filter(funding -> !funding.txid().equals(splice.latest().txid())).toList()))
                .with(funded.splices().with(Optional.of(splice.withAttempts(left)).filter(_ -> !left.isEmpty())));
    }

    private static Funded confirmed(Funded funded, Event.SpliceConfirmed event) {
        Funded after = change(funded, splice -> splice.withConfirmed(
                Optional.of(new PendingSplice.Confirmation(event.txid(), event.height(), Optional.empty()))));
        return completed(after, pending(after).attempt(event.txid()).orElseThrow(), event.transaction());
    }

    /** A reorganisation may move a candidate that is locked already. */
    private static Funded placed(Funded funded, ShortChannelId place) {
        Funded after = change(funded, splice -> splice.withConfirmed(splice.confirmed().map(known ->
                new PendingSplice.Confirmation(known.txid(), place.blockHeight(), Optional.of(place)))));
        Bytes32 txid = funded.funding().txid();
        return pending(after).locked().equals(Optional.of(txid)) && pending(after).isConfirmed(txid)
                ? withPlace(after, place, funded.fundingTx()) : after;
    }

    private static Funded withPlace(Funded funded, ShortChannelId place, Optional<Bytes> transaction) {
        return funded.with(funded.commitments().with(funded.funding().placed(place, transaction)));
    }

    /**
     * From the second splice_locked on the channel runs on the candidate. One that a reorganisation has removed since
     * our own goes by the former short channel id until it is back.
     */
    private static Funded lockIfAgreed(Funded funded, int height) {
        PendingSplice splice = pending(funded);
        if (splice.locked().isEmpty()) {
            return funded;
        }
        SpliceAttempt winner = splice.attempt(splice.locked().get()).orElseThrow();
        ShortChannelId formerId = funded.shortChannelId().orElseThrow();
        ShortChannelId place = splice.confirmed().filter(known -> known.txid().equals(winner.txid()))
                .flatMap(PendingSplice.Confirmation::place).orElse(formerId);
        int announcedAt = Math.max(height, place.blockHeight() + ChannelPolicy.DEFAULT.announceDepth() - 1);
        Funded locked = withPlace(new FundingChain(funded).onEnforceable(), place, winner.signed());
        return locked.with(locked.splices().replacing(
                new FormerFunding(splice.parent(), formerId, announcedAt + FormerFunding.FORWARDS_BLOCKS),
                winner.firstNumber()));
    }
}
