package lnhub.actors.channel;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import lnhub.actors.StageFailure;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the effects that ask the chain, the wallet or the sweeper, and tells the channel their answers. */
final class OnChainEffects {
    private static final Logger LOG = LoggerFactory.getLogger(OnChainEffects.class);
    /** One for all: with its stack trace it was a tenth of an idle channel. */
    private static final CompletableFuture<Bytes> NOT_ASKED =
            CompletableFuture.failedFuture(new IllegalStateException("the wallet was not asked yet"));

    private final ChannelRef ref;
    private final ChannelServices services;
    private final Consumer<Command> self;
    /** Where the wallet is paid; failed while nobody has asked. */
    private volatile CompletableFuture<Bytes> walletScript = NOT_ASKED;
    /** Made when the channel first has something to claim. */
    private Optional<SweepClient> sweeper = Optional.empty();
    /** That it does not say where it is paid is said once. */
    private final AtomicBoolean toldOfWallet = new AtomicBoolean();

    /** @param self tells the channel; any thread may call it */
    OnChainEffects(ChannelRef ref, ChannelServices services, Consumer<Command> self) {
        this.ref = ref;
        this.services = services;
        this.self = self;
    }

    /** The channel asks again until there is an answer. While blocks may be missing, so may the transaction. */
    void run(Effect.FindFunding find) {
        if (services.chain().view().likelyHeight() == services.chain().view().height()) {
            services.chain().publisher().isPublished(find.funding()).whenComplete((published, failure) -> {
                if (failure == null) {
                    self.accept(new Command.FundingFound(published));
                } else {
                    LOG.warn("channel {}: it is not known whether its funding was published: {}", ref,
                            StageFailure.cause(failure).getMessage());
                }
            });
        }
    }

    void run(Effect.ReleaseFunding release) {
        services.node().channels().notFunding(ref);
        services.chain().wallet().release(ChainTransaction.parse(release.transaction()).txid());
    }

    void run(Effect.RequestSweeps request) {
        sweeper = sweeper.or(() -> Optional.of(new SweepClient(services.chain(), self)));
        sweeper.orElseThrow().request(request.sweeps());
    }

    void stop() {
        sweeper.ifPresent(SweepClient::stop);
    }

    /** While the wallet has not answered the channel asks again each time that it looks. */
    void run(Effect.FindWallet find) {
        if (walletScript.isCompletedExceptionally()) {
            findWallet().whenComplete((script, failure) -> {
                if (failure == null) {
                    self.accept(new Command.PayDebts());
                } else if (!toldOfWallet.getAndSet(true)) {
                    LOG.warn("channel {}: what is ours on chain and nobody else can take soon waits until the wallet "
                            + "says where to: {}", ref, StageFailure.cause(failure).getMessage());
                }
            });
        }
    }

    private synchronized CompletableFuture<Bytes> findWallet() {
        if (walletScript.isCompletedExceptionally()) {
            walletScript = services.chain().wallet().closingScript().toCompletableFuture();
        }
        return walletScript;
    }

    /** Known before any coins are. */
    Optional<Bytes> walletScript() {
        CompletableFuture<Bytes> script = walletScript;
        return script.isDone() && !script.isCompletedExceptionally() ? Optional.of(script.join()) : Optional.empty();
    }
}
