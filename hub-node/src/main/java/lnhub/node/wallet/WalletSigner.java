package lnhub.node.wallet;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.SignerFailure;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.WalletRequest;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wallet.LocalWalletSigner;
import lnhub.protocol.wallet.WalletAccounts;

/**
 * The keys of a {@link SeedWallet}: the public ones, and who is asked for every signature. A stage fails with
 * {@link SignerFailure} when a remote signer refuses or is away.
 *
 * @param validates whether it signs a channel's funding only after the peer has signed our first commitment
 */
public record WalletSigner(WalletAccounts accounts, Function<WalletRequest, CompletionStage<SignerAnswer>> answers,
        boolean validates) {
    /** Longer than a standby signer takes over in, and shorter than a peer waits for a splice's signatures. */
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(15);
    /** How often a request is repeated while the signer's bitcoind lags, in a third of that time. */
    private static final int REPEATS = 10;
    /** What follows an answer waits for the database, so it must leave the thread of the signer's connection. */
    private static final Executor OWN_THREAD = Thread::startVirtualThread;

    /** Signs in this process, at once. */
    public static WalletSigner local(NodeSeed seed, boolean mainnet) {
        LocalWalletSigner keys = new LocalWalletSigner(seed, mainnet);
        return new WalletSigner(keys.accounts(),
                request -> CompletableFuture.completedFuture(request).thenApply(keys::answer), false);
    }

    /** @param signer as {@link lnhub.actors.signer.RemoteSigner#ask(WalletRequest)} */
    public static WalletSigner remote(WalletAccounts accounts,
            Function<WalletRequest, CompletableFuture<SignerAnswer>> signer) {
        return remote(accounts, signer, ANSWER_WITHIN);
    }

    static WalletSigner remote(WalletAccounts accounts, Function<WalletRequest, CompletableFuture<SignerAnswer>> signer,
            Duration within) {
        return new WalletSigner(accounts, request -> repeating(() -> inTime(signer.apply(request), within),
                within.dividedBy(3 * REPEATS), REPEATS), true);
    }

    /** The timeout completes the signer's own future, so that the request is not sent when it is back. */
    private static CompletionStage<SignerAnswer> inTime(CompletableFuture<SignerAnswer> asked, Duration within) {
        return asked.orTimeout(within.toMillis(), TimeUnit.MILLISECONDS).handleAsync((answer, failure) -> {
            if (failure != null) {
                Throwable cause = StageFailure.cause(failure);
                throw SignerFailure.away(cause instanceof TimeoutException
                        ? "it has not answered within " + within.toMillis() + " ms" : cause.toString());
            }
            return answer;
        }, OWN_THREAD);
    }

    private static CompletionStage<SignerAnswer> repeating(Supplier<CompletionStage<SignerAnswer>> ask, Duration pause,
            int repeats) {
        return ask.get().thenCompose(answer -> {
            CompletableFuture<SignerAnswer> last = CompletableFuture.completedFuture(answer);
            boolean lags = answer instanceof SignerAnswer.Refused refused && refused.rule().awaitsChain();
            return !lags || repeats == 0 ? last : last.thenComposeAsync(_ -> repeating(ask, pause, repeats - 1),
                    CompletableFuture.delayedExecutor(pause.toMillis(), TimeUnit.MILLISECONDS));
        });
    }

    /** @return {@code transaction} with the witnesses that {@code request} asks for */
    CompletionStage<Bytes> sign(Bytes transaction, WalletRequest.SignTransaction request) {
        return request.own().isEmpty() ? CompletableFuture.completedFuture(transaction)
                : ask(request, SignerAnswer.Witnesses.class)
                        .thenApply(answer -> WitnessSigning.with(transaction, request.own(), answer.witnesses()));
    }

    CompletionStage<Bytes> sign(WalletRequest.SignMessage request) {
        return ask(request, SignerAnswer.SignedMessage.class).thenApply(SignerAnswer.SignedMessage::signature);
    }

    CompletionStage<Void> reserve(WalletRequest.Reserve request) {
        return ask(request, SignerAnswer.Signatures.class).thenAccept(_ -> { });
    }

    private <A extends SignerAnswer> CompletionStage<A> ask(WalletRequest request, Class<A> type) {
        return answers.apply(request).thenApply(answer -> {
            if (answer instanceof SignerAnswer.Refused refusal) {
                throw SignerFailure.refused(refusal);
            }
            return type.cast(answer);
        });
    }
}
