package lnhub.ops.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys that macaroons are signed with. Each follows from the node's seed, its id and how often that was deleted:
 * every process of a node has the same ones, and what was signed before a deletion never holds again.
 */
public final class RootKeys implements AutoCloseable {
    /** Of the macaroons in the data folder; it can never be deleted. */
    static final long DEFAULT_ID = 0;
    private static final Logger LOG = LoggerFactory.getLogger(RootKeys.class);
    private static final long LOOK_SECONDS = 2;

    private final byte[] secret;
    private final KeyIds ids;
    private final ScheduledExecutorService looking;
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

    private synchronized void refresh() throws IOException {
        inUse = ids.inUse();
    }

    /** @return nothing when it is not in use */
    Optional<Bytes32> key(long id) {
        Integer deletions = id == DEFAULT_ID ? Integer.valueOf(0) : inUse.get(id);
        return Optional.ofNullable(deletions).map(times -> Hashes.hmacSha256(secret,
                (Long.toUnsignedString(id) + " " + times).getBytes(StandardCharsets.US_ASCII)));
    }

    /** The key of an id, taken into use if it is not. */
    Bytes32 use(long id) throws IOException {
        if (id != DEFAULT_ID) {
            ids.use(id);
            refresh();
        }
        return key(id).orElseThrow(() -> new IOException("root key " + Long.toUnsignedString(id) + " was deleted"));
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
