package lnhub.node.signer.chain;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import lnhub.actors.chain.ChainException;
import lnhub.node.bitcoind.RpcError;
import lnhub.node.signer.chain.SignerBitcoind.Best;
import lnhub.node.signer.core.Decisions;
import lnhub.node.signer.core.SignerChain;
import lnhub.protocol.claims.ChainBlock;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.rules.Outcome;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls bitcoind while this process is the active signer, and gives the rules each block once it is buried. */
public final class ChainFollower implements SignerChain {

    private static final Logger LOG = LoggerFactory.getLogger(ChainFollower.class);
    private static final Duration POLL = Duration.ofMillis(250);
    /** Six blocks' time. A close that it has not seen is far from the end of its to_self_delay by then. */
    private static final Duration CURRENT_FOR = Duration.ofHours(1);
    /** Force closes and claims wait no longer for a signer that is catching up. */
    private static final long CATCH_UP_SECONDS = 10;
    /** Where bitcoind has never heard of our branch. A pruned one keeps more. */
    private static final int UNKNOWN_FORK_BLOCKS = 100;

    private final Setup setup;
    private final SignerBitcoind bitcoind;
    private final Decisions decisions;
    private final BreachGuard guard;
    private final CompletableFuture<Void> caughtUp = new CompletableFuture<>();
    private final Thread thread = Thread.ofPlatform().daemon().name("signer-chain").unstarted(this::run);
    private volatile Instant syncedAt = Instant.EPOCH;
    private volatile int feeratePerKw;
    /** The last buried block that the rules have; null in a new signer. */
    private Row.Tip tip;
    /** The best block when all was done last. */
    private Bytes32 followed = Bytes32.ZEROES;
    private String problem = "";

    /** What the followers of one process share. @param buriedDepth in confirmations */
    public record Setup(SignerBitcoind bitcoind, WalletWindows wallet, NodeKeys keys, int buriedDepth,
            InstantSource clock) {

        public SignerChain start(Decisions decisions) {
            ChainFollower follower = new ChainFollower(this, decisions);
            follower.thread.start();
            return follower;
        }
    }

    ChainFollower(Setup setup, Decisions decisions) {
        this.setup = setup;
        this.bitcoind = setup.bitcoind;
        this.decisions = decisions;
        this.guard = new BreachGuard(decisions, bitcoind, setup.keys, setup.wallet.penaltyScript());
    }

    private void run() {
        try {
            while (true) {
                poll();
                Thread.sleep(POLL);
            }
        } catch (InterruptedException closed) {
            LOG.debug("the chain follower has ended");
        }
    }

    void poll() throws InterruptedException {
        try {
            if (tip == null) {
                load();
            }
            follow(bitcoind.best());
        } catch (ChainException | RpcError failed) {
            report(failed.getMessage(), null);
        } catch (ExecutionException | RuntimeException failed) {
            report(failed.toString(), failed);
        }
        // A new signer would miss the funding of a channel that it took before its first block.
        if (tip != null) {
            caughtUp.complete(null);
        }
    }

    private void load() throws InterruptedException, ExecutionException {
        decisions.read((_, state) -> state.walletIndexes()).get().ifPresent(setup.wallet::restore);
        tip = decisions.read((_, state) -> state.tip()).get().orElse(null);
        if (tip != null) {
            caughtUp.completeOnTimeout(null, CATCH_UP_SECONDS, TimeUnit.SECONDS);
        }
    }

    private void follow(Best best) throws InterruptedException, ExecutionException {
        if (tip == null && best.synced()) {
            Row.Tip first = bitcoind.at(best.buriedHeight(setup.buriedDepth));
            decisions.decide(_ -> Outcome.granted(List.of(first))).get();
            tip = first;
        }
        boolean hasOurTip = tip != null && best.height() >= tip.height();
        if (hasOurTip && !best.hash().equals(followed)) {
            feeratePerKw = bitcoind.feeratePerKw();
            undoReorganised();
            while (tip.height() < best.buriedHeight(setup.buriedDepth)) {
                if (!connectNext()) {
                    return;
                }
            }
            guard.publishPenalties(best.height());
            followed = best.hash();
        }
        if (hasOurTip && best.synced()) {
            syncedAt = setup.clock.instant();
            report("", null);
        } else {
            report("bitcoind is behind the network, or has no peers", null);
        }
    }

    private void undoReorganised() throws InterruptedException, ExecutionException {
        Row.Tip fork = tip;
        while (!fork.equals(bitcoind.at(fork.height()))) {
            Optional<Row.Tip> parent = bitcoind.parent(fork);
            fork = parent.isPresent() ? parent.get() : bitcoind.at(Math.max(0, fork.height() - UNKNOWN_FORK_BLOCKS));
        }
        Row.Tip common = fork;
        if (!common.equals(tip)) {
            decisions.decide(rules -> with(rules.disconnect(common.height() + 1), common)).get();
            tip = common;
        }
    }

    /** @return false if bitcoind has changed to another branch meanwhile */
    private boolean connectNext() throws InterruptedException, ExecutionException {
        int height = tip.height() + 1;
        ChainBlock block = bitcoind.block(height);
        if (!block.previousHash().equals(tip.hash())) {
            return false;
        }
        Row.WalletIndexes indexes = setup.wallet.connect(block);
        BreachGuard.logBreaches(decisions.decide(
                rules -> with(rules.connect(height, block.hash(), block.transactions()), indexes)).get(), height);
        tip = new Row.Tip(height, block.hash());
        return true;
    }

    private static Outcome with(Outcome outcome, Row more) {
        return Outcome.granted(Stream.concat(outcome.rows().stream(), Stream.of(more)).toList());
    }

    /** Each problem once. @param now empty for none */
    private void report(String now, Throwable cause) {
        if (now.isEmpty() && !problem.isEmpty()) {
            LOG.info("the signer follows the chain again");
        } else if (!now.equals(problem)) {
            LOG.atError().setCause(cause).log("the signer cannot follow the chain, so it sees no breach; within an"
                    + " hour it refuses new HTLCs: {}", now);
        }
        problem = now;
    }

    @Override
    public CompletableFuture<Void> caughtUp() {
        return caughtUp;
    }

    @Override
    public boolean isCurrent() {
        return Duration.between(syncedAt, setup.clock.instant()).abs().compareTo(CURRENT_FOR) < 0;
    }

    @Override
    public Map<OutPoint, TransactionOutput> outputs(Collection<OutPoint> outPoints) {
        Map<OutPoint, TransactionOutput> found = new HashMap<>();
        try {
            for (OutPoint outPoint : Set.copyOf(outPoints)) {
                bitcoind.output(outPoint).ifPresent(output -> found.put(outPoint, output));
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
        return found;
    }

    @Override
    public int feeratePerKw() {
        return feeratePerKw;
    }

    @Override
    public boolean isWallet(Bytes script) {
        return setup.wallet.contains(script);
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
