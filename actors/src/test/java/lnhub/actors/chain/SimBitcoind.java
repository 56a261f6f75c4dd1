package lnhub.actors.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** A bitcoind and its BlockFollower. Each reads the chain in one step, and hands on what it has read in a later one. */
final class SimBitcoind implements Chain {
    private static final String MEMPOOL = "mempool";

    private final WatcherSimulation.Trace trace;
    private final List<Call<?>> calls = new ArrayList<>();
    private SimBranch active;
    private SimBranch best;
    private SimBranch followed;
    private Optional<SimBranch> next = Optional.empty();
    private CompletionStage<?> taken = CompletableFuture.completedFuture(null);
    private BlockListener listener;

    private final class Call<T> {
        private final Object question;
        private final Supplier<T> read;
        private final CompletableFuture<T> answer = new CompletableFuture<>();
        private T value;

        Call(Object question, Supplier<T> read) {
            this.question = question;
            this.read = read;
        }

        void advance() {
            if (value == null) {
                value = read.get();
                trace.add("    bitcoind reads", question, value);
            } else {
                calls.remove(this);
                answer.complete(value);
            }
        }

        void fail() {
            trace.add("    bitcoind fails", question);
            calls.remove(this);
            answer.completeExceptionally(new ChainException(ChainException.Kind.UNREACHABLE, "simulated"));
        }
    }

    SimBitcoind(SimBranch start, WatcherSimulation.Trace trace) {
        this.active = start;
        this.best = start;
        this.followed = start;
        this.trace = trace;
    }

    SimBranch active() {
        return active;
    }

    SimBranch best() {
        return best;
    }

    /**
     * A known limit is kept out: no look-up outlives the return from a branch that the follower never saw. It would mix
     * the answers of two branches, and the watcher has no means to notice.
     */
    void adopt(SimBranch branch) {
        SimBranch seen = next.orElse(followed);
        if (seen.sharedWith(branch).height() > seen.sharedWith(best).height()) {
            trace.add("bitcoind comes back unseen");
            failAll();
        }
        trace.add("bitcoind has", branch);
        active = branch;
        best = best.has(branch.last()) ? best : branch;
    }

    /** No call outlives it. */
    void crash(int lostBlocks) {
        trace.add("bitcoind crashes");
        adopt(active.upTo(active.height() - lostBlocks));
        failAll();
    }

    private void failAll() {
        while (!calls.isEmpty()) {
            calls.getFirst().fail();
        }
    }

    /** @return whether there was a call */
    boolean answer(int which) {
        if (calls.isEmpty()) {
            return false;
        }
        calls.get(which % calls.size()).advance();
        return true;
    }

    /** The mempool is slow: a look-up holds what it has found while the chain goes on. */
    boolean answerOfBlocks() {
        Optional<Call<?>> first = calls.stream().filter(call -> !call.question.equals(MEMPOOL)).findFirst();
        first.ifPresent(Call::advance);
        return first.isPresent();
    }

    void fail(int which) {
        if (!calls.isEmpty()) {
            calls.get(which % calls.size()).fail();
        }
    }

    /** As BlockFollower.advance, which waits while bitcoind does not know its block. @return whether it went on */
    boolean follow() {
        if (next.isPresent()) {
            SimBranch to = next.get();
            taken = to.height() > followed.height() ? listener.connected(to.last())
                    : listener.disconnected(followed.last());
            followed = to;
            next = Optional.empty();
            return true;
        }
        if (taken.toCompletableFuture().isDone() && !followed.has(active.last())) {
            next = Optional.of(active.has(followed.last()) ? active.upTo(followed.height() + 1)
                    : followed.upTo(followed.height() - 1));
        }
        return next.isPresent();
    }

    /** Once only: a second round of {@link MempoolLookups} would depend on the machine's clock. */
    void upToDate() {
        listener.upToDate(true);
    }

    private <T> CompletionStage<T> call(Object question, Supplier<T> read) {
        Call<T> call = new Call<>(question, read);
        calls.add(call);
        return call.answer;
    }

    @Override
    public CompletionStage<Tip> tip() {
        return call("tip", () -> active.last().tip());
    }

    @Override
    public CompletionStage<Optional<Unspent>> unspentOutput(OutPoint output) {
        return call(output, () -> active.unspent(output));
    }

    @Override
    public CompletionStage<Optional<Block>> block(int height) {
        return call("block", () -> active.block(height));
    }

    @Override
    public CompletionStage<List<ChainTransaction>> unconfirmedSpends(Set<OutPoint> outputs) {
        return call(MEMPOOL, List::of);
    }

    @Override
    public CompletionStage<FeeRates> feeRates() {
        return CompletableFuture.completedFuture(ScriptedChain.RATES);
    }

    @Override
    public Subscription resume(Tip last, BlockListener to) {
        listener = to;
        return () -> { };
    }

    @Override
    public Subscription subscribe(int fromHeight, BlockListener to) {
        throw new AssertionError("not asked");
    }

    @Override
    public CompletionStage<Published> publish(Bytes transaction) {
        throw new AssertionError("not asked");
    }

    @Override
    public CompletionStage<Published> publishPackage(List<Bytes> parentThenChild) {
        throw new AssertionError("not asked");
    }

    @Override
    public CompletionStage<Optional<Published.Rejected>> refusal(Bytes transaction) {
        throw new AssertionError("not asked");
    }

    @Override
    public CompletionStage<Optional<Unspent>> unspentOutput(ShortChannelId place) {
        throw new AssertionError("not asked");
    }

    @Override
    public CompletionStage<Optional<Unspent>> spendableOutput(OutPoint output) {
        throw new AssertionError("not asked");
    }

    @Override
    public CompletionStage<Optional<Unmined>> unmined(Bytes32 txid) {
        throw new AssertionError("not asked");
    }

    @Override
    public void close() {
    }
}
