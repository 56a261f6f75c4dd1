package lnhub.protocol.channel.candidates;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/**
 * A splice from its first candidate until it is buried.
 *
 * @param parent the funding output that every candidate spends
 * @param attempts in the order in which they were negotiated; all but the last are complete
 * @param retired fundings on which no more commitments are signed, since another is locked or the channel is closing
 *     on another. A reorganisation may still bring one of them back
 * @param localLocked the txid in our splice_locked
 * @param remoteLocked the txid in the peer's
 */
public record PendingSplice(OutPoint parent, List<SpliceAttempt> attempts, List<Funding> retired,
        Optional<Confirmation> confirmed, Optional<Bytes32> localLocked, Optional<Bytes32> remoteLocked) {
    /** Each costs a signature for every HTLC in every commitment_signed; start_batch allows 19. */
    public static final int MAX_CANDIDATES = 10;

    /** The candidate that a block has. @param place once the chain watcher has found it */
    public record Confirmation(Bytes32 txid, int height, Optional<ShortChannelId> place) {
        public int depth(int tip) {
            return tip - height + 1;
        }
    }

    public static PendingSplice of(OutPoint parent, List<SpliceAttempt> attempts) {
        return new PendingSplice(parent, attempts, List.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public SpliceAttempt latest() {
        return attempts.getLast();
    }

    public Optional<SpliceAttempt> attempt(Bytes32 txid) {
        return attempts.stream().filter(attempt -> attempt.txid().equals(txid)).findFirst();
    }

    /** The candidate that both sides have locked. */
    public Optional<Bytes32> locked() {
        return localLocked.filter(_ -> localLocked.equals(remoteLocked));
    }

    public boolean isConfirmed(Bytes32 txid) {
        return confirmed.filter(known -> known.txid().equals(txid)).isPresent();
    }

    /** Whether a reorganisation has taken the locked candidate out of the chain. */
    public boolean isUndone() {
        return locked().filter(txid -> !isConfirmed(txid)).isPresent();
    }

    public PendingSplice withAttempts(List<SpliceAttempt> all) {
        return new PendingSplice(parent, all, retired, confirmed, localLocked, remoteLocked);
    }

    /** In place of the attempt with the same txid. */
    public PendingSplice with(SpliceAttempt changed) {
        return withAttempts(attempts.stream().map(known -> known.txid().equals(changed.txid()) ? changed : known)
                .toList());
    }

    /** A peer can make each transaction some 100 kB, so only the latest and a confirmed one are kept whole. */
    public PendingSplice trimmed() {
        return withAttempts(attempts.stream()
                .map(known -> known == latest() || isConfirmed(known.txid()) ? known : known.superseded()).toList());
    }

    public PendingSplice withRetired(List<Funding> all) {
        return new PendingSplice(parent, attempts, all, confirmed, localLocked, remoteLocked);
    }

    public PendingSplice withConfirmed(Optional<Confirmation> now) {
        return new PendingSplice(parent, attempts, retired, now, localLocked, remoteLocked);
    }

    public PendingSplice withLocks(Optional<Bytes32> local, Optional<Bytes32> remote) {
        return new PendingSplice(parent, attempts, retired, confirmed, local, remote);
    }
}
