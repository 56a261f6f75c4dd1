package lnhub.node.signer.core;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.node.signer.store.SignerStore;
import lnhub.protocol.claims.RevokedHtlc;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.rules.Outcome;
import lnhub.protocol.signer.rules.Row;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.signer.rules.SignerContext;
import lnhub.protocol.signer.rules.SignerPolicy;
import lnhub.protocol.signer.rules.SignerState;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state in memory while this process holds the lease. One thread decides, and another commits. Any failure of
 * either ends the term: nothing more is answered, and the next one starts from what the database has.
 */
final class Term implements Decisions {
    private static final Logger LOG = LoggerFactory.getLogger(Term.class);

    private final SignerStore store;
    private final SignerState state = new SignerState();
    private final GroupCommit commits = new GroupCommit();
    private final ExecutorService decider = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("signer-rules").factory());
    /** All that was handed out and is not complete, to be failed when the term ends. */
    private final Set<CompletableFuture<?>> open = ConcurrentHashMap.newKeySet();
    private final CoreSettings settings;
    private final ChannelSigners signers;
    private final CompletableFuture<SignerChain> chain = new CompletableFuture<>();
    private volatile boolean ended;

    Term(SignerStore store, List<Row> rows, CoreSettings settings, ChannelSigners signers) {
        this.store = store;
        this.settings = settings;
        this.signers = signers;
        decider.execute(() -> apply(rows));
    }

    /** The follower needs the term to start, and its first decisions wait for this. */
    void follow(SignerChain follower) {
        chain.complete(follower);
    }

    /** Commits on the caller's thread until the term ends. */
    void write() throws SQLException, InterruptedException {
        for (Optional<GroupCommit.Batch> batch = commits.next(); batch.isPresent(); batch = commits.next()) {
            store.commit(batch.get().rows());
            batch.get().waiting().forEach(Runnable::run);
        }
    }

    @Override
    public CompletableFuture<Outcome> decide(Function<Rules, Outcome> decision) {
        return commit(() -> step(Facts.NONE, decision));
    }

    @Override
    public <T> CompletableFuture<T> read(BiFunction<Rules, SignerState, T> query) {
        CompletableFuture<T> result = new CompletableFuture<>();
        submit(result, () -> result.complete(query.apply(new Rules(state, new Context(Facts.NONE)), state)));
        return result;
    }

    /** Runs {@link #step}s with nothing in between, and completes once they are committed. */
    <T> CompletableFuture<T> commit(Supplier<T> steps) {
        CompletableFuture<T> result = new CompletableFuture<>();
        submit(result, () -> {
            T decided = steps.get();
            commits.afterCommit(() -> result.complete(decided));
        });
        return result;
    }

    Outcome step(Facts facts, Function<Rules, Outcome> decision) {
        Outcome outcome = decision.apply(new Rules(state, new Context(facts)));
        apply(outcome.rows());
        commits.stage(outcome.rows());
        return outcome;
    }

    private void apply(List<Row> rows) {
        try {
            state.apply(rows);
        } catch (RuntimeException | Error e) {
            fail(e);
        }
    }

    private void submit(CompletableFuture<?> result, Runnable task) {
        open.add(result);
        result.whenComplete((_, _) -> open.remove(result));
        try {
            decider.execute(() -> {
                try {
                    if (!ended) {
                        task.run();
                    }
                } catch (RuntimeException e) {
                    result.completeExceptionally(e);
                } catch (Error e) {
                    fail(e);
                }
            });
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(notActive());
        }
    }

    private void fail(Throwable cause) {
        end();
        LOG.error("the signer drops its memory, and starts again from its database", cause);
    }

    /** Only the chain follower and the operator are served then. */
    boolean isFull() {
        return store.stateBytes() > settings.maxStateBytes();
    }

    boolean hasEnded() {
        return ended;
    }

    /** What is staged and not yet being written is never committed. */
    void end() {
        ended = true;
        commits.end();
        decider.shutdown();
        chain.completeExceptionally(notActive());
        open.forEach(future -> future.completeExceptionally(notActive()));
    }

    static IllegalStateException notActive() {
        return new IllegalStateException("this signer is no longer the active one");
    }

    private final class Context implements SignerContext {
        private final Facts facts;
        private final long nowMs = System.currentTimeMillis();

        Context(Facts facts) {
            this.facts = facts;
        }

        @Override
        public SignerPolicy policy() {
            return settings.policy();
        }

        @Override
        public long nowMs() {
            return nowMs;
        }

        @Override
        public int feeratePerKw() {
            return chain.join().feeratePerKw();
        }

        @Override
        public boolean isChainCurrent() {
            return chain.join().isCurrent();
        }

        @Override
        public boolean isWallet(Bytes script) {
            return chain.join().isWallet(script);
        }

        @Override
        public Optional<TransactionOutput> output(OutPoint outPoint) {
            return Optional.ofNullable(facts.outputs().get(outPoint));
        }

        @Override
        public boolean isSignedByPeer(ChannelRef channel, SignerRequest.ValidateLocalCommitment request) {
            return facts.signedByPeer().stream().anyMatch(signed -> signed == request);
        }

        @Override
        public ChannelPublicKeys keys(ChannelRef channel) {
            return signers.of(channel);
        }

        /** Memory first: a row that leaves it meanwhile is in the database by then. */
        @Override
        public List<RevokedHtlc> revokedHtlcs(ChannelRef channel, long number) {
            List<RevokedHtlc> staged = commits.revokedHtlcs(channel, number);
            try {
                return Stream.concat(store.revokedHtlcs(channel, number).stream(), staged.stream()).distinct().toList();
            } catch (SQLException e) {
                fail(e);
                throw notActive();
            }
        }
    }
}
