package lnhub.protocol.channel.candidates;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * The splices of one channel.
 *
 * @param former oldest first
 * @param receipts of the operator's latest named requests
 * @param obsoleteBelow revoked HTLCs whose last commitment has a lower number are to be deleted once the channel's
 *     funding is buried; 0 when none are
 * @param used every candidate since the last lock for which we have sent commitment_signed, aborted ones included
 */
public record Splices(Optional<PendingSplice> pending, List<FormerFunding> former, List<Receipt> receipts,
        long obsoleteBelow, List<UsedTxid> used) {
    public static final Splices NONE = new Splices(Optional.empty(), List.of(), List.of(), 0, List.of());
    /** The output that opened the channel, and the latest ones. */
    private static final int MAX_FORMER = 16;
    private static final int MAX_RECEIPTS = 32;

    /** What came of a request. */
    public record Receipt(Bytes32 request, OutPoint funding, long capacitySat, long feeSat) {
        public static Receipt of(SpliceAttempt attempt) {
            return new Receipt(attempt.request(), attempt.funding().outPoint(), attempt.funding().capacitySat(),
                    attempt.feeSat());
        }
    }

    /**
     * A peer keeps our signature of its commitment after a tx_abort. If it could negotiate that txid again, it would
     * hold a revoked commitment whose HTLCs we have deleted, or two different commitments with one number.
     */
    public record UsedTxid(Bytes32 txid, long lockTime) {
    }

    public boolean hasUsed(Bytes32 txid) {
        return used.stream().anyMatch(known -> known.txid().equals(txid));
    }

    /** The latest lock time up to this height that no used txid has, so that a repeated request gets a new txid. */
    public long unusedLockTime(int height) {
        Set<Long> taken = used.stream().map(UsedTxid::lockTime).collect(Collectors.toSet());
        long lockTime = height;
        while (lockTime > 0 && taken.contains(lockTime)) {
            lockTime--;
        }
        return lockTime;
    }

    /** The pending splice until both sides have locked a candidate. */
    public Optional<PendingSplice> unlocked() {
        return pending.filter(splice -> splice.locked().isEmpty());
    }

    /** The candidate whose signatures are still being exchanged. The channel is quiescent meanwhile. */
    public Optional<SpliceAttempt> incomplete() {
        return unlocked().map(PendingSplice::latest).filter(last -> last.stage() != SpliceAttempt.Stage.COMPLETE);
    }

    public List<SpliceAttempt> attempts() {
        return pending.map(PendingSplice::attempts).orElse(List.of());
    }

    /** Whether this is a candidate, and both sides have locked another. */
    public boolean hasLostToTheLock(Bytes32 txid) {
        return pending.filter(splice -> splice.attempt(txid).isPresent()).flatMap(PendingSplice::locked)
                .filter(winner -> !winner.equals(txid)).isPresent();
    }

    /** Whether blocks change nothing for them. */
    public boolean areAtRest() {
        return pending.isEmpty() && obsoleteBelow == 0;
    }

    /** Whether a former funding or a candidate is at this output. */
    public boolean has(OutPoint outPoint) {
        return former.stream().anyMatch(old -> old.outPoint().equals(outPoint))
                || attempts().stream().anyMatch(attempt -> attempt.funding().outPoint().equals(outPoint));
    }

    public Splices with(Optional<PendingSplice> splice) {
        return new Splices(splice, former, receipts, obsoleteBelow, used);
    }

    public Splices with(UsedTxid txid) {
        return new Splices(pending, former, receipts, obsoleteBelow,
                Stream.concat(used.stream(), Stream.of(txid)).toList());
    }

    /** After the lock. Later splices spend the new funding output, so none of them can have a used txid. */
    public Splices replacing(FormerFunding old, long firstNumber) {
        return new Splices(pending, appended(former, old, MAX_FORMER, 1), receipts, firstNumber, List.of());
    }

    /** @param done as it was before it became complete */
    public Splices receipted(SpliceAttempt done) {
        return done.request().equals(Bytes32.ZEROES) || done.stage() == SpliceAttempt.Stage.COMPLETE ? this
                : new Splices(pending, former, appended(receipts, Receipt.of(done), MAX_RECEIPTS, 0), obsoleteBelow,
                        used);
    }

    /** To be shown only: without what a peer can make large. */
    public Splices shown() {
        return pending.isEmpty() ? this : with(pending.map(splice -> splice
                .withAttempts(splice.attempts().stream().map(SpliceAttempt::shown).toList())
                .withRetired(splice.retired().stream().map(Funding::shown).toList())));
    }

    public Splices pruned() {
        return new Splices(pending, former, receipts, 0, used);
    }

    /** @param dropped the index that gives way when the list is full */
    private static <T> List<T> appended(List<T> list, T last, int most, int dropped) {
        List<T> all = new ArrayList<>(list);
        all.add(last);
        if (all.size() > most) {
            all.remove(dropped);
        }
        return List.copyOf(all);
    }
}
