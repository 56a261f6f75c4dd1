package lnhub.node.bitcoind;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Walks one listener along the chain, block by block, in a thread of its own. It asks about the last block it told:
 * if that is no longer on the active chain it goes one back, else one forward; so a reorganisation of any depth, and
 * one that happens while it is walking, needs no case of its own. At the tip it waits for {@link ZmqNews}, or, where
 * these cannot be relied on, in bitcoind's own call for it.
 */
final class BlockFollower implements Subscription {
    private static final Logger LOG = LoggerFactory.getLogger(BlockFollower.class);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    /** Thousands of transactions take a slow bitcoind an hour: blocks come in between. */
    private static final Duration MEMPOOL_AT_A_TIME = Duration.ofSeconds(5);

    private final BitcoindNode node;
    private final ZmqNews news;
    private final ZmqInbox inbox;
    private final BlockListener listener;
    private final Duration longestPause;
    private final int firstHeight;
    private final Thread thread;
    /** Of what was told of the mempool, the last one to spend each output. */
    private final Map<OutPoint, Bytes32> spenders = new HashMap<>();
    private Optional<Tip> last;
    /** The listener may have taken half of it: it comes again, also where the chain has gone another way since. */
    private Optional<Step> untaken = Optional.empty();
    private Set<Bytes32> mempool = new HashSet<>();
    private Duration pause = FIRST_PAUSE;
    private long mempoolAskedNanos = System.nanoTime();
    /** The height of bitcoind's best header when it was asked last: not for each block of a long way. */
    private int headers;
    private boolean mempoolHalfTold;
    private boolean waitedInVain;
    private boolean saidOutdated;
    private boolean closed;

    /** A block on or back. @param to where the listener is once it has taken that */
    private record Step(Supplier<CompletionStage<?>> call, Tip to) {
    }

    /**
     * @param firstHeight blocks below it are not the listener's, even when the chain is reorganised there
     * @param last        the block told last, if any was
     */
    BlockFollower(BitcoindNode node, ZmqNews news, BlockListener listener, int firstHeight, Optional<Tip> last,
            Duration longest) {
        this.node = node;
        this.news = news;
        this.inbox = news.open();
        this.listener = listener;
        this.firstHeight = firstHeight;
        this.last = last;
        this.longestPause = longest;
        this.thread = Thread.ofVirtual().name("blocks from " + firstHeight).unstarted(this::run);
    }

    BlockFollower start() {
        thread.start();
        return this;
    }

    private void run() {
        try {
            while (true) {
                try {
                    advance();
                    pause = FIRST_PAUSE;
                } catch (RuntimeException | ExecutionException | Error failed) {
                    // Whatever it was, a moment without memory too: nobody starts this thread again.
                    report(failed);
                    Thread.sleep(pause);
                    Duration doubled = pause.multipliedBy(2);
                    pause = doubled.compareTo(longestPause) > 0 ? longestPause : doubled;
                }
            }
        } catch (InterruptedException ended) {
            LOG.debug("subscription from block {} ended", firstHeight);
        }
    }

    private void report(Throwable failed) {
        switch (failed) {
            case ExecutionException byListener ->
                    LOG.error("a listener could not take a block; it will get it again", byListener.getCause());
            case ChainException chain -> unlessClosed(() -> listener.interrupted(chain));
            default -> unlessClosed(() -> listener.interrupted(new ChainException(
                    ChainException.Kind.REFUSED, "bitcoind's answer could not be used: " + failed, failed)));
        }
    }

    /** One block on or back, or a wait for news. */
    private void advance() throws InterruptedException, ExecutionException {
        if (untaken.isPresent()) {
            deliver(untaken.get());
            return;
        }
        if (last.isEmpty()) {
            begin();
            return;
        }
        Tip at = last.get();
        boolean told = inbox.takeBlock();
        BitcoindNode.Header header = node.header(at.hash());
        if (waitedInVain && !told && header.next().isPresent()) {
            news.missedBlock();
        }
        waitedInVain = false;
        if (!header.active()) {
            back(at);
        } else if (header.next().isPresent()) {
            tellIfBehind(at.height() + 1);
            connect(node.block(new Tip(at.height() + 1, header.next().get())));
        } else {
            tellUpToDate(header);
            awaitNews(at.height() + 1);
        }
    }

    /** Whoever takes the next block for the last gives up HTLCs whose preimages the one after it may have. */
    private void tellIfBehind(int next) throws InterruptedException {
        if (next >= headers) {
            headers = node.headers();
        }
        if (headers > next) {
            unlessClosed(() -> listener.behind(headers));
        }
    }

    /** One header beyond the tip is usually a block that is being found; not at the end of those that were missed. */
    private boolean lacksAnnounced(int height) throws InterruptedException {
        if (headers > height) {
            headers = node.headers();
        }
        return headers > height;
    }

    /** An old block stops nothing but the judgement of deadlines: it may be our clock that is wrong. */
    private void tellUpToDate(BitcoindNode.Header header) throws InterruptedException {
        boolean recent = !lacksAnnounced(header.tip().height()) && node.isCurrent(header);
        if (!recent && !saidOutdated) {
            LOG.warn("bitcoind's last block is of {}: it catches up, or this machine's clock is wrong. Until there is "
                    + "a newer one no HTLC is taken for in time", header.time());
        }
        saidOutdated = !recent;
        node.whitelist().look();
        boolean hasPeers = node.checkPeers();
        unlessClosed(() -> listener.upToDate(recent && hasPeers));
    }

    private void begin() throws InterruptedException, ExecutionException {
        int height = Math.max(firstHeight - 1, 0);
        Optional<Bytes32> hash = node.blockHash(height);
        if (hash.isEmpty()) {
            node.awaitHeight(height);
        } else if (firstHeight == 0) {
            connect(node.block(new Tip(0, hash.get())));
        } else {
            last = hash.map(known -> new Tip(height, known));
        }
    }

    private void connect(Block block) throws InterruptedException, ExecutionException {
        if (last.isPresent() && !block.previousHash().equals(last.get().hash())) {
            return; // reorganised between two questions: ask again
        }
        deliver(new Step(() -> listener.connected(block), block.tip()));
    }

    private void back(Tip at) throws InterruptedException, ExecutionException {
        if (at.height() < firstHeight) {
            last = Optional.empty();
            return;
        }
        Block block = node.block(at);
        deliver(new Step(() -> listener.disconnected(block), block.parent()));
    }

    /** Tells of the mempool meanwhile. Returns too when there is nothing new after a while. */
    private void awaitNews(int height) throws InterruptedException {
        boolean stale = System.nanoTime() - mempoolAskedNanos > news.silence().toNanos();
        if (inbox.takeMissed() || !news.tellsTransactions() || stale || mempoolHalfTold) {
            mempoolAskedNanos = System.nanoTime();
            tellMempool();
        }
        tellTransactions();
        if (mempoolHalfTold) {
            return;
        }
        if (!news.tellsBlocks()) {
            node.awaitHeight(height);
        } else if (news.tellsTransactions()) {
            waitedInVain = !inbox.await(news.silence());
            tellTransactions();
        } else {
            inbox.await(node.pollInterval());
        }
    }

    private void tellTransactions() {
        for (ChainTransaction transaction : inbox.takeTransactions()) {
            if (mempool.add(transaction.txid())) {
                tell(transaction);
            }
        }
    }

    private void tellMempool() throws InterruptedException {
        List<Bytes32> current = node.mempool();
        long began = System.nanoTime();
        mempoolHalfTold = false;
        Set<Bytes32> told = new HashSet<>();
        for (Bytes32 txid : current) {
            if (!mempool.contains(txid)) {
                if (System.nanoTime() - began > MEMPOOL_AT_A_TIME.toNanos()) {
                    mempoolHalfTold = true;
                    continue;
                }
                Optional<ChainTransaction> fetched = node.unconfirmed(txid);
                if (fetched.isEmpty()) {
                    continue; // still news: ZMQ may have a copy, or it may come back
                }
                tell(fetched.get());
            }
            told.add(txid);
        }
        mempool = told;
        spenders.values().retainAll(told);
    }

    /** What it has replaced is news again: a child can bring that back, and a channel pays for what was told last. */
    private void tell(ChainTransaction transaction) {
        for (ChainTransaction.Input input : transaction.inputs()) {
            Optional.ofNullable(spenders.put(input.outPoint(), transaction.txid()))
                    .filter(former -> !former.equals(transaction.txid())).ifPresent(mempool::remove);
        }
        unlessClosed(() -> listener.unconfirmed(transaction));
    }

    private void deliver(Step step) throws InterruptedException, ExecutionException {
        untaken = Optional.of(step);
        CompletionStage<?> taken;
        synchronized (this) {
            requireOpen();
            try {
                taken = step.call().get();
            } catch (RuntimeException byListener) {
                throw new ExecutionException(byListener);
            }
        }
        taken.toCompletableFuture().get();
        untaken = Optional.empty();
        last = Optional.of(step.to());
    }

    /** For what needs no answer: a listener that throws is heard of in the log only. */
    private synchronized void unlessClosed(Runnable call) {
        if (closed) {
            return;
        }
        try {
            call.run();
        } catch (RuntimeException byListener) {
            LOG.error("a listener failed", byListener);
        }
    }

    private void requireOpen() throws InterruptedException {
        if (closed) {
            throw new InterruptedException("closed");
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        news.giveBack(inbox);
        thread.interrupt();
    }
}
