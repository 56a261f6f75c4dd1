package lnhub.actors.jamming;

import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.LongSupplier;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.Reputations;
import lnhub.persistence.tables.ReputationTable;
import lnhub.persistence.tables.ReputationTable.Score;
import lnhub.protocol.crypto.PublicKey;
import lnhub.routing.jamming.Reputation;

/**
 * Charges for holding, stores what this process has counted, and reads what the others have. A process that is killed
 * loses the last {@link #PAUSE} of its counts.
 */
public final class ReputationUpkeep {
    public static final Duration PAUSE = Duration.ofSeconds(10);
    /** For a process that has nothing to store. */
    static final Duration READ_EVERY = Duration.ofMinutes(1);

    private final Reputations reputations;
    private final HeldForwards held;
    private final ReputationTable table;
    private final InstantSource clock;
    private final LongSupplier nanoTime;
    private long readNanos;

    /** Blocks, and is to be called before channels wake up: without reputations nothing is reserved in them. */
    public ReputationUpkeep(NodeChannels channels, ReputationTable table, InstantSource clock, LongSupplier nanoTime)
            throws SQLException {
        this.reputations = channels.reputations();
        this.held = new HeldForwards(channels);
        this.table = table;
        this.clock = clock;
        this.nanoTime = nanoTime;
        exchange(Map.of());
    }

    /** Blocks. What could not be stored is kept for the next time. */
    public synchronized void step() throws SQLException {
        held.charge(nanoTime.getAsLong());
        Map<PublicKey, Score> changes = reputations.unstored();
        if (!changes.isEmpty() || nanoTime.getAsLong() - readNanos >= READ_EVERY.toNanos()) {
            exchange(changes);
        }
    }

    private void exchange(Map<PublicKey, Score> changes) throws SQLException {
        reputations.read(table.add(changes, Reputation.period(clock.millis()), Reputation.PERIODS), changes);
        readNanos = nanoTime.getAsLong();
    }
}
