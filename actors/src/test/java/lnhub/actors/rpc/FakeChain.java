package lnhub.actors.rpc;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unmined;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** Blocks by height; only what the API asks of a chain. */
public final class FakeChain implements Chain {
    static final int HEIGHT = 600;
    static final FeeRates RATES = new FeeRates(new TreeMap<>(Map.of(6, TestStates.FEERATE)), 253);

    private final Map<Integer, Block> blocks = new ConcurrentHashMap<>();
    final Map<Bytes32, Unmined> mempool = new ConcurrentHashMap<>();
    final Map<Bytes32, Long> minedFees = new ConcurrentHashMap<>();
    volatile boolean reachable = true;
    final List<Bytes> published = new CopyOnWriteArrayList<>();
    final Map<OutPoint, Unspent> unspent = new ConcurrentHashMap<>();
    /** Who is to be told of blocks that come. */
    volatile BlockListener follower;
    final Map<OutPoint, Unspent> spendable = new ConcurrentHashMap<>();
    /** What in the mempool spends anything that is asked about. */
    final List<ChainTransaction> unconfirmed = new CopyOnWriteArrayList<>();
    /** What is told only where it spends something that is asked about. */
    final List<ChainTransaction> children = new CopyOnWriteArrayList<>();
    /** What becomes of what is published. */
    volatile Published verdict = new Published.Accepted();
    /** Ends when the answer to that may be given. */
    volatile CompletionStage<Void> judged = CompletableFuture.completedFuture(null);
    /** The heights of the blocks that were asked for. */
    final List<Integer> read = new CopyOnWriteArrayList<>();
    /** Ends when blocks may be told. */
    volatile CompletionStage<Void> fetched = CompletableFuture.completedFuture(null);
    volatile int prunedBelow = Integer.MIN_VALUE;
    volatile boolean forbidsClaims;
    volatile boolean lacksPeers;

    FakeChain with(int height, ChainTransaction... transactions) {
        blocks.put(height, new Block(height, TestStates.bytes32(height % 100), TestStates.bytes32(1), 1_700_000_000L
                + height, List.of(transactions)));
        return this;
    }

    private <T> CompletionStage<T> answer(T value) {
        return reachable ? CompletableFuture.completedFuture(value) : CompletableFuture.failedFuture(
                new ChainException(ChainException.Kind.BUSY, "starting up"));
    }

    static Tip tipAt(int height) {
        return new Tip(height, TestStates.bytes32(height % 100));
    }

    @Override
    public boolean forbidsClaims() {
        return forbidsClaims;
    }

    @Override
    public boolean lacksPeers() {
        return lacksPeers;
    }

    @Override
    public CompletionStage<Tip> tip() {
        return answer(tipAt(HEIGHT));
    }

    @Override
    public CompletionStage<Optional<Block>> block(int height) {
        read.add(height);
        return height < prunedBelow
                ? CompletableFuture.failedFuture(new ChainException(ChainException.Kind.UNKNOWN_BLOCK, "pruned"))
                : fetched.thenCompose(now -> answer(Optional.ofNullable(blocks.get(height))));
    }

    @Override
    public CompletionStage<FeeRates> feeRates() {
        return answer(RATES);
    }

    @Override
    public Subscription subscribe(int fromHeight, BlockListener listener) {
        throw new AssertionError("not asked by the API");
    }

    @Override
    public Subscription resume(Tip last, BlockListener listener) {
        follower = listener;
        return () -> { };
    }

    @Override
    public CompletionStage<Published> publish(Bytes rawTransaction) {
        return publishPackage(List.of(rawTransaction));
    }

    @Override
    public CompletionStage<Optional<Published.Rejected>> refusal(Bytes rawTransaction) {
        return answer(verdict instanceof Published.Rejected rejected ? Optional.of(rejected) : Optional.empty());
    }

    @Override
    public CompletionStage<Optional<Unmined>> unmined(Bytes32 txid) {
        return answer(Optional.ofNullable(mempool.get(txid)));
    }

    @Override
    public CompletionStage<Optional<Long>> minedFeeSat(Bytes32 txid, Bytes32 blockHash) {
        return answer(Optional.ofNullable(minedFees.get(txid)));
    }

    @Override
    public CompletionStage<List<ChainTransaction>> unconfirmedSpends(Set<OutPoint> outputs) {
        return answer(Stream.concat(unconfirmed.stream(), children.stream()
                .filter(tx -> tx.inputs().stream().anyMatch(input -> outputs.contains(input.outPoint())))).toList());
    }

    @Override
    public CompletionStage<Published> publishPackage(List<Bytes> parentThenChild) {
        published.addAll(parentThenChild);
        return judged.thenCompose(now -> answer(verdict));
    }

    @Override
    public CompletionStage<Optional<Unspent>> unspentOutput(OutPoint outPoint) {
        return answer(Optional.ofNullable(unspent.get(outPoint)));
    }

    @Override
    public CompletionStage<Optional<Unspent>> unspentOutput(ShortChannelId place) {
        throw new AssertionError("not asked by the API");
    }

    @Override
    public CompletionStage<Optional<Unspent>> spendableOutput(OutPoint outPoint) {
        return answer(Optional.ofNullable(spendable.get(outPoint)));
    }

    @Override
    public void close() {
    }
}
