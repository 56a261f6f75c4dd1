package lnhub.node.signer.core;

import java.sql.SQLException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import lnhub.node.signer.store.Lease;
import lnhub.node.signer.store.SignerStore;
import lnhub.node.signer.wire.Wire;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wallet.LocalWalletSigner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * One process of the signer. It stands by until it has the lease, serves until a commit fails, and then begins again.
 * {@link SignerServer} makes it reachable.
 */
public final class SignerCore implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SignerCore.class);
    private static final int POLL_MS = 200;
    /** SQL states of a wrong login and of a missing database, which are no outage. */
    private static final Pattern WRONG_SETTINGS = Pattern.compile("28...|3D000|42501");

    private final CoreSettings settings;
    private final Function<Decisions, SignerChain> follower;
    private final PublicKey nodeId;
    private final ChannelSigners channels;
    private final LocalWalletSigner wallet;
    private final Lease lease = new Lease(System::nanoTime);
    private final Refusals refusals = new Refusals();
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CompletableFuture<Void> started = new CompletableFuture<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("signer-store").unstarted(this::run);
    private volatile Optional<ActiveSigner> active = Optional.empty();
    private volatile String whyNotServing = "it is starting";

    private SignerCore(CoreSettings settings, Function<Decisions, SignerChain> follower) {
        this.settings = settings;
        this.follower = follower;
        this.nodeId = settings.keys().nodeKey().publicKey();
        this.channels = new ChannelSigners(settings.keys());
        this.wallet = new LocalWalletSigner(settings.keys().seed(), settings.keys().mainnet());
    }

    /**
     * Returns after the first attempt to open the database. If that is away, or another signer is active, it goes on
     * trying.
     *
     * @param follower starts the chain follower, each time this process becomes active. It must not block
     * @throws IllegalStateException if the database is another node's, or refuses the login
     */
    public static SignerCore start(CoreSettings settings, Function<Decisions, SignerChain> follower) {
        SignerCore core = new SignerCore(settings, follower);
        core.thread.start();
        try {
            core.started.join();
            return core;
        } catch (CompletionException e) {
            core.close();
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        }
    }

    private void run() {
        try {
            do {
                attempt();
                started.complete(null);
            } while (!closing.await(POLL_MS, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt() throws InterruptedException {
        try (SignerStore store = new SignerStore(settings.database(), nodeId, settings.network(), lease)) {
            started.complete(null);
            while (!store.tryAcquire()) {
                pause(Level.INFO, "it stands by, since another signer holds the lease", null);
                if (closing.await(POLL_MS, TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
            serve(store);
            store.release();
        } catch (SQLException e) {
            String reason = "it cannot write to the database " + settings.database() + ": " + e.getMessage();
            boolean wrong = WRONG_SETTINGS.matcher(String.valueOf(e.getSQLState())).matches();
            if (!wrong || !started.completeExceptionally(
                    new IllegalStateException("the signer does not start: " + reason, e))) {
                pause(Level.WARN, reason, null);
            }
        } catch (RuntimeException | Error e) {
            if (!started.completeExceptionally(e)) {
                pause(Level.ERROR, "it has failed, and tries again: " + e, e);
            }
        }
    }

    private void serve(SignerStore store) throws SQLException, InterruptedException {
        Term term = new Term(store, store.load(), settings, channels);
        try {
            SignerChain chain = follower.apply(term);
            term.follow(chain);
            pause(Level.INFO, "it is the active one, and is catching up with the chain", null);
            try (ActiveSigner signer = new ActiveSigner(term, chain, channels, wallet, refusals)) {
                active = Optional.of(signer);
                if (closing.getCount() > 0) {
                    term.write();
                }
            }
        } finally {
            active = Optional.empty();
            term.end();
        }
    }

    private void pause(Level level, String reason, Throwable cause) {
        if (!reason.equals(whyNotServing)) {
            whyNotServing = reason;
            LOG.atLevel(level).setCause(cause).log("this signer does not serve: {}", reason);
        }
    }

    /** Present also while it catches up with the chain. */
    Optional<ActiveSigner> active() {
        return active;
    }

    /** Empty while it serves the hub. */
    public Optional<String> whyNotServing() {
        return active.flatMap(ActiveSigner::recentStatus).isPresent() ? Optional.empty()
                : Optional.of(active.filter(ActiveSigner::isFull).isPresent() ? ActiveSigner.FULL : whyNotServing);
    }

    String hello() {
        return Wire.hello(nodeId, settings.network());
    }

    /** Gives up the lease, so that a standby takes over at once. */
    @Override
    public void close() {
        closing.countDown();
        active.ifPresent(ActiveSigner::endTerm);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
