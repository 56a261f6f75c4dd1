package lnhub.node.signer.core;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.signer.rules.Outcome;
import lnhub.protocol.signer.rules.Rules;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wallet.LocalWalletSigner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers a hub's requests during one {@link Term}: verify, decide, commit, sign. Only deciding is serial. */
final class ActiveSigner implements AutoCloseable {
    static final String FULL = "its state has outgrown the heap. Start it with a larger -Xmx in HUB_JAVA_OPTS; if the"
            + " node has not grown, suspect a break-in";

    private static final Logger LOG = LoggerFactory.getLogger(ActiveSigner.class);
    private static final int STATUS_INTERVAL_MS = 250;
    private static final int LOOKUP_THREADS = 4;

    private final Term term;
    private final SignerChain chain;
    private final ChannelSigners channels;
    private final LocalWalletSigner wallet;
    private final Refusals refusals;
    private final ExecutorService lookups = Executors.newFixedThreadPool(LOOKUP_THREADS,
            Thread.ofPlatform().daemon().name("signer-lookup-", 0).factory());
    private final ExecutorService signing = Executors.newFixedThreadPool(
            Math.max(2, Runtime.getRuntime().availableProcessors()),
            Thread.ofPlatform().daemon().name("signer-keys-", 0).factory());
    private final AtomicBoolean loggedFull = new AtomicBoolean();
    /** Empty until the chain follower has caught up. */
    private volatile Optional<SignerStatus> status = Optional.empty();

    ActiveSigner(Term term, SignerChain chain, ChannelSigners channels, LocalWalletSigner wallet, Refusals refusals) {
        this.term = term;
        this.chain = chain;
        this.channels = channels;
        this.wallet = wallet;
        this.refusals = refusals;
        chain.caughtUp().thenRun(() -> {
            LOG.info("this signer has caught up with the chain, and serves the hub");
            refreshStatus();
        });
    }

    /** Empty while it does not serve. It waits for no decision, so that a busy signer does not seem frozen. */
    Optional<SignerStatus> recentStatus() {
        return term.hasEnded() || isFull() ? Optional.empty() : status;
    }

    boolean isFull() {
        return term.isFull();
    }

    private void refreshStatus() {
        status().thenAccept(now -> {
            status = Optional.of(now);
            if (isFull() && !loggedFull.getAndSet(true)) {
                LOG.error("this signer does not serve: {}", FULL);
            }
            CompletableFuture.delayedExecutor(STATUS_INTERVAL_MS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(this::refreshStatus);
        });
    }

    CompletableFuture<SignerStatus> status() {
        return term.read(refusals::status);
    }

    Decisions decisions() {
        return term;
    }

    SignerAnswer.Refused malformed(RuntimeException cause) {
        return refusals.note("a call", Refusals.malformed(cause));
    }

    CompletableFuture<List<SignerAnswer>> ask(ChannelRef channel, List<SignerRequest> requests) {
        Function<SignerRequest, SignerAnswer> sign =
                request -> channels.of(channel).answer(List.of(request)).getFirst();
        String asker = "channel " + channel;
        if (requests.stream().allMatch(ActiveSigner::isPublic)) {
            return CompletableFuture.supplyAsync(
                    () -> requests.stream().map(request -> signed(asker, () -> sign.apply(request))).toList(), signing);
        }
        CompletableFuture<List<SignerRequest>> signedByPeer =
                requests.stream().noneMatch(SignerRequest.ValidateLocalCommitment.class::isInstance)
                ? CompletableFuture.completedFuture(List.of()) : CompletableFuture.supplyAsync(
                        () -> requests.stream().filter(request -> isSignedByPeer(channel, request)).toList(), signing);
        return answer(asker, requests, lookUp(requests, Rules::inputs).thenCombine(signedByPeer, Facts::new),
                (rules, request) -> rules.decide(channel, request), sign);
    }

    CompletableFuture<List<SignerAnswer>> ask(WalletRequest request) {
        return answer("the wallet", List.of(request), lookUp(List.of(request), Rules::inputs)
                .thenApply(outputs -> new Facts(outputs, List.of())), Rules::decide, wallet::answer);
    }

    private boolean isSignedByPeer(ChannelRef channel, SignerRequest request) {
        try {
            return request instanceof SignerRequest.ValidateLocalCommitment ours
                    && channels.of(channel).isSignedByPeer(ours);
        } catch (RuntimeException malformed) {
            return false;
        }
    }

    /** Asked for as a hub would, so that the rules remember it. */
    CompletableFuture<Bytes> signLatestCommitment(ChannelRef channel) {
        return term.read((rules, _) -> rules.latestCommitment(channel).orElseThrow(() -> new IllegalStateException(
                "the channel is closed already, or its peer has signed no commitment")))
                .thenCompose(commitment -> ask(channel, commitment.requests()).thenApply(answers -> {
                    if (answers.getLast() instanceof SignerAnswer.Refused refused) {
                        throw new IllegalStateException(refused.text());
                    }
                    return commitment.signed(answers.subList(answers.size() - 1, answers.size()));
                }));
    }

    private static boolean isPublic(SignerRequest request) {
        return request instanceof SignerRequest.GetKeys || request instanceof SignerRequest.GetPoint;
    }

    private <R> CompletableFuture<List<SignerAnswer>> answer(String asker, List<R> requests,
            CompletableFuture<Facts> found, BiFunction<Rules, R, Outcome> decide, Function<R, SignerAnswer> sign) {
        return found
                .thenCompose(facts -> term.commit(() -> requests.stream()
                        .map(request -> term.step(facts, rules -> decided(() -> decide.apply(rules, request))))
                        .map(Outcome::refusal).toList()))
                .thenApplyAsync(refused -> IntStream.range(0, requests.size())
                        .mapToObj(i -> refused.get(i).isPresent() ? refusals.note(asker, refused.get(i).get())
                                : signed(asker, () -> sign.apply(requests.get(i)))).toList(), signing);
    }

    /** The rules refuse a request whose inputs they need and lack. */
    private static <R> List<OutPoint> inputsOrNone(R request, Function<R, List<OutPoint>> inputs) {
        try {
            return inputs.apply(request);
        } catch (RuntimeException malformed) {
            return List.of();
        }
    }

    /** If bitcoind fails, the rules refuse for unknown inputs, and the hub asks again. */
    private <R> CompletableFuture<Map<OutPoint, TransactionOutput>> lookUp(List<R> requests,
            Function<R, List<OutPoint>> inputsOf) {
        List<OutPoint> inputs = requests.stream().flatMap(request -> inputsOrNone(request, inputsOf).stream()).toList();
        return inputs.isEmpty() ? CompletableFuture.completedFuture(Map.of())
                : CompletableFuture.supplyAsync(() -> chain.outputs(inputs), lookups).exceptionally(failure -> {
                    LOG.debug("bitcoind has not looked up {} inputs", inputs.size(), failure);
                    return Map.of();
                });
    }

    private static Outcome decided(Supplier<Outcome> decision) {
        try {
            return decision.get();
        } catch (RuntimeException e) {
            LOG.debug("a rule has failed", e);
            return new Outcome(List.of(), Optional.of(Refusals.malformed(e)));
        }
    }

    private SignerAnswer signed(String asker, Supplier<SignerAnswer> signature) {
        try {
            return signature.get();
        } catch (RuntimeException e) {
            LOG.debug("signing has failed", e);
            return refusals.note(asker, Refusals.malformed(e));
        }
    }

    /** From any thread. The writer then closes this. */
    void endTerm() {
        term.end();
    }

    @Override
    public void close() {
        endTerm();
        lookups.shutdown();
        signing.shutdown();
        chain.close();
    }
}
