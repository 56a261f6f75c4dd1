package lnhub.actors.tower;

import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.signer.Signers;
import lnhub.persistence.tables.TowerBacklog;
import lnhub.persistence.tables.TowerList;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.tower.RevokedState;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** The watchtower client of one process. It wants no states until it is started. */
public final class Watchtowers implements RevokedStates {
    private final Node node;
    private final RevokedStateQueue queue = new RevokedStateQueue(RevokedStateQueue.MAX_WEIGHT);
    private final TowerRotation rotation = new TowerRotation(System::nanoTime);
    private final Worker writer = new Worker();
    private final Worker sender = new Worker();
    private volatile Optional<KnownTowers> towers = Optional.empty();

    /**
     * What the client needs of the node.
     *
     * @param sessionSecret follows from the seed; the sessions' keys are derived from it
     * @param sweepScript of the wallet, to which justice transactions pay
     * @param tick how often it looks for what other processes have changed
     * @param isOldest whether this process does what only one should
     */
    public record Node(DataSource database, Bytes32 chainHash, Bytes32 sessionSecret,
            Signers signers, Supplier<CompletionStage<Bytes>> sweepScript,
            SecretSource secrets, InstantSource clock, Duration tick, BooleanSupplier isOldest) {
    }

    public Watchtowers(Node node) {
        this.node = node;
    }

    /**
     * Before a channel wakes up. Blocks.
     *
     * @param process this one's id in the table of processes
     * @param calls how the API reaches the database, the transport and the other processes
     */
    public TowerCalls start(TowerSettings settings, TowerDialler dialler, String process, TowerCalls.Access calls)
            throws SQLException {
        KnownTowers known = new KnownTowers(settings.towers(), new TowerList(node.database()));
        known.load();
        towers = Optional.of(known);
        TowerBacklog backlog = new TowerBacklog(node.database(), process, settings.maxBacklog());
        writer.start("watchtower-backlog", new BacklogWriter(queue, backlog, node.clock(), sender::wake)::write);
        sender.start("watchtower-client", new TowerRounds(node, known, rotation, backlog,
                new SessionClient(node, settings, dialler, process))::run);
        return new TowerCalls(node, settings, known, calls);
    }

    /** The operator has added or changed it, in any process. Blocks. */
    public void changed(PublicKey tower) throws SQLException {
        if (towers.isPresent()) {
            towers.get().load();
            rotation.reset(tower);
            sender.wake();
        }
    }

    /** What is still in the queue is found again when its channel is read from the journal. */
    public void stop() {
        writer.stop();
        sender.stop();
    }

    @Override
    public boolean areWanted() {
        return towers.filter(known -> !known.active().isEmpty()).isPresent();
    }

    @Override
    public void add(RevokedState state, boolean replayed) {
        if (queue.add(state, replayed)) {
            writer.wake();
        }
    }
}
