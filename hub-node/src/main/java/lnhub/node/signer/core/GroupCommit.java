package lnhub.node.signer.core;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.signer.store.Lease;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.units.ChannelRef;

/** Gathers the rows of all decisions that are made while the previous commit is written. */
final class GroupCommit {
    private List<Row> staged = new ArrayList<>();
    private List<Runnable> waiting = new ArrayList<>();
    private Batch writing = new Batch(List.of(), List.of());
    private boolean ended;

    record Batch(List<Row> rows, List<Runnable> waiting) {
    }

    synchronized void stage(List<Row> rows) {
        staged.addAll(rows);
    }

    /**
     * Runs it after a commit that begins later, even if nothing is staged: only a commit shows that no
     * other signer has taken over, and changed the state on which we have decided.
     */
    synchronized void afterCommit(Runnable answer) {
        waiting.add(answer);
        notifyAll();
    }

    /** For the writer, once it has committed the one before. An empty batch is a heartbeat. */
    synchronized Optional<Batch> next() throws InterruptedException {
        if (waiting.isEmpty() && !ended) {
            wait(Lease.HEARTBEAT.toMillis());
        }
        if (ended) {
            return Optional.empty();
        }
        writing = new Batch(staged, waiting);
        staged = new ArrayList<>();
        waiting = new ArrayList<>();
        return Optional.of(writing);
    }

    /** Those that the database may lack. The last batch may be committed by now. */
    synchronized List<RevokedHtlc> revokedHtlcs(ChannelRef channel, long number) {
        return Stream.concat(writing.rows.stream(), staged.stream())
                .flatMap(row -> row instanceof Row.RevokedHtlcs(ChannelRef ref, List<RevokedHtlc> htlcs)
                        && ref.equals(channel) ? htlcs.stream() : Stream.empty())
                .filter(htlc -> htlc.isIn(number)).toList();
    }

    synchronized void end() {
        ended = true;
        notifyAll();
    }
}
