package lnhub.ops.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that macaroons are signed with. Each follows from the node's seed, its id and a generation, which rises
 * with each deletion or rotation: all processes have the same keys, and what was signed before never holds again.
 */
public final class RootKeys implements AutoCloseable {
    /** Of the macaroons in the data folder. It is always in use, and is rotated instead of deleted. */
    static final long DEFAULT_ID = 0;
    private static final Logger LOG = LoggerFactory.getLogger(RootKeys.class);
    private static final long LOOK_SECONDS = 2;

    private final byte[] secret;
    private final KeyIds ids;
    private final ScheduledExecutorService looking;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Map<Long, Integer> inUse;

    RootKeys(Bytes32 secret, KeyIds ids) throws IOException {
        this.secret = secret.toArray();
        this.ids = ids;
        inUse = ids.inUse();
        // Also where no other process changes them: a deletion that has failed may be committed all the same.
        looking = Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().name("root-keys").factory());
        looking.scheduleWithFixedDelay(this::look, LOOK_SECONDS, LOOK_SECONDS, TimeUnit.SECONDS);
    }

    /** Calls do not wait for the database: what was known last counts until it answers. */
    private void look() {
        try {
            refresh();
        } catch (IOException | RuntimeException | Error e) {
            // A timer never runs a task again that has let something out: a deleted macaroon would hold for ever.
            LOG.debug("cannot look which macaroons were deleted", e);
        }
    }

    private void refresh() throws IOException {
        synchronized (this) {
            inUse = ids.inUse();
        }
        listeners.forEach(Runnable::run);
    }

    /** Runs it whenever the generations have been read: every two seconds, and after a change in this process. */
    public void afterEachRead(Runnable listener) {
        listeners.add(listener);
    }

    /** @return nothing when it is not in use */
    Optional<Integer> generation(long id) {
        return id == DEFAULT_ID ? Optional.of(defaultGeneration()) : Optional.ofNullable(inUse.get(id));
    }

    int defaultGeneration() {
        return inUse.getOrDefault(DEFAULT_ID, 0);
    }

    Bytes32 key(long id, int generation) {
        return Hashes.hmacSha256(secret,
                (Long.toUnsignedString(id) + " " + generation).getBytes(StandardCharsets.US_ASCII));
    }

    /** Gives root key 0 a new generation, which is at least {@code least}. */
    void rotate(int least) throws IOException {
        refresh();
        rotateTo(Math.max(least, defaultGeneration() + 1));
    }

    void rotateTo(int generation) throws IOException {
        ids.raise(DEFAULT_ID, generation);
        refresh();
    }

    /** The key of an id, taken into use if it is not. */
    Bytes32 use(long id) throws IOException {
        if (id != DEFAULT_ID) {
            ids.use(id);
            refresh();
        }
        return key(id, generation(id).orElseThrow(() ->
                new IOException("root key " + Long.toUnsignedString(id) + " was deleted")));
    }

    /** @return false when it was not in use */
    public boolean delete(long id) throws IOException {
        boolean deleted = ids.delete(id);
        refresh();
        return deleted;
    }

    /** Those in use, in order. */
    public Iterable<Long> list() throws IOException {
        refresh();
        TreeSet<Long> all = new TreeSet<>(Long::compareUnsigned);
        all.add(DEFAULT_ID);
        all.addAll(inUse.keySet());
        return all;
    }

    @Override
    public void close() {
        looking.shutdown();
    }
}
