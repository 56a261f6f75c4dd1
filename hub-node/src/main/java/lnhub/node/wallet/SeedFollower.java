package lnhub.node.wallet;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet.Recovery;
import lnhub.actors.wallet.Sweeper;
import lnhub.protocol.claims.ChainTransaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the coins of a {@link SeedWallet} in step with the chain. */
final class SeedFollower implements BlockListener {
    private static final Logger LOG = LoggerFactory.getLogger(SeedFollower.class);
    /** A bitcoind that lacks up to a day is not waited for, so a recovery may get these blocks as new ones. */
    private static final int LAG_BLOCKS = 144;

    private final Chain chain;
    private final SeedCoins coins;
    private final SeedMempool mempool;
    private final Sweeper sweeper;
    private final CompletableFuture<Void> ready;
    /** Not asked of {@link #ready}, which another thread completes: a block in between would begin an endless pass. */
    private volatile boolean caughtUp;
    private volatile Optional<Integer> recoveringFrom = Optional.empty();
    private volatile int height;
    private Subscription subscription;
    private boolean closed;

    /** @param ready completed here, once the chain is read */
    SeedFollower(Chain chain, SeedCoins coins, SeedMempool mempool, Sweeper sweeper, CompletableFuture<Void> ready) {
        this.chain = chain;
        this.coins = coins;
        this.mempool = mempool;
        this.sweeper = sweeper;
        this.ready = ready;
    }

    synchronized void start(IntSupplier birthHeight) {
        Optional<Tip> last = coins.lastRead();
        if (last.isPresent()) {
            height = last.get().height();
            recoveringFrom = coins.recoveringFrom();
            subscription = chain.resume(last.get(), this);
        } else {
            int birth = birthHeight.getAsInt();
            height = birth - 1;
            recoveringFrom = Optional.of(birth);
            subscription = chain.subscribe(birth, this);
        }
    }

    Optional<Recovery> recovery() {
        return recoveringFrom.map(from -> new Recovery(from, height, caughtUp));
    }

    private synchronized void readAgain(int fromHeight) {
        if (!closed) {
            LOG.info("the wallet has found addresses in use, and reads the chain once more from block {}: for what"
                    + " was paid to later ones before", fromHeight);
            subscription.close();
            start(() -> fromHeight);
        }
    }

    @Override
    public CompletionStage<?> connected(Block block) {
        coins.connect(block, caughtUp);
        height = block.height();
        if (caughtUp) {
            sweeper.newBlock();
            mempool.lookForLost();
            mempool.publishAgain();
            mempool.look();
            OptionalInt addresses = coins.widenSearch();
            if (addresses.isPresent()) {
                return readLastDayAgain(block.height(), addresses.getAsInt());
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    /** Never fails: it is tried again with the next block. */
    private CompletionStage<Void> readLastDayAgain(int tipHeight, int addresses) {
        LOG.info("an address was paid that the wallet has no record of: it reads the last {} blocks once more",
                LAG_BLOCKS);
        CompletionStage<Void> read = CompletableFuture.completedFuture(null);
        for (int old : IntStream.rangeClosed(Math.max(0, tipHeight - LAG_BLOCKS), tipHeight).toArray()) {
            read = read.thenCompose(before -> chain.block(old)).thenAccept(block -> block.ifPresent(coins::readAgain));
        }
        return read.thenRun(() -> coins.readAgainFor(addresses)).exceptionally(failure -> {
            LOG.warn("the wallet could not read the last blocks once more: {}", failure.getMessage());
            return null;
        });
    }

    @Override
    public void upToDate(boolean recent) {
        if (!caughtUp) {
            coins.caughtUp().ifPresentOrElse(this::readAgain, () -> caughtUp = true);
        }
        if (caughtUp && !ready.isDone()) {
            mempool.publishAgain();
            // Else the first claim would be told that there is no coin, or get another than it waits with.
            mempool.look().runAfterBoth(mempool.lookForLost(), () -> ready.completeAsync(() -> null));
        }
    }

    @Override
    public CompletionStage<?> disconnected(Block block) {
        coins.disconnect(block);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void unconfirmed(ChainTransaction transaction) {
        coins.see(transaction);
    }

    /** A bitcoind may have pruned what is needed, and then this never ends. */
    @Override
    public void interrupted(ChainException cause) {
        if (!ready.isDone()) {
            LOG.error("the wallet cannot read the chain, and all that needs its coins waits, claims too: {}",
                    cause.getMessage());
        }
    }

    /** Not under the lock: to end a subscription waits for what it is telling just then. */
    void close() {
        last().close();
    }

    private synchronized Subscription last() {
        closed = true;
        return subscription;
    }
}
