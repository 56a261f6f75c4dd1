package lnhub.actors.channel;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.channel.CoinTurns;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What decisions want of chain, wallet and the store of revoked HTLCs. Nothing here decides anything. */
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
    /**
     * Requests for coins that wait for the one before: who asks first may get the only one. A channel repeats them
     * every few seconds, and a wallet that many ask takes longer: the last amount counts.
     */
    private final SequencedMap<Bytes32, Effect.ReserveCoins> waiting = new LinkedHashMap<>();
    private boolean reserving;
    /** That it does not say where it is paid is said once. */
    private final AtomicBoolean toldOfWallet = new AtomicBoolean();
    /** So is that it takes no coins back, until it has. */
    private final AtomicBoolean toldOfKeptCoins = new AtomicBoolean();
    /** What the wallet is being asked for. Coins that are given back meanwhile are not kept, whatever it answers. */
    private volatile Optional<Bytes32> asked = Optional.empty();
    /** Single coins that were given back meanwhile. An answer with one is stale, and the channel asks again. */
    private final Set<OutPoint> leftSinceAsked = ConcurrentHashMap.newKeySet();
    /** For what there were no coins, said once of each: with few coins many claims wait for their turn. */
    private final Set<Bytes32> lacking = ConcurrentHashMap.newKeySet();
    /** For these the wallet keeps no coins that the channel was not told of, by a crash or an answer that was lost. */
    private final Set<Bytes32> accounted = ConcurrentHashMap.newKeySet();
    /** What is being given back, or could not be; until coins are asked for again. */
    private final Map<Bytes32, CompletableFuture<Void>> givenBack = new ConcurrentHashMap<>();

    /** @param self tells the channel; any thread may call it */
    OnChainEffects(ChannelRef ref, ChannelServices services, Consumer<Command> self) {
        this.ref = ref;
        this.services = services;
        this.self = self;
    }

    void run(Effect.WatchFunding watch) {
        services.chain().watcher().tell(new ChainWatcher.WatchFunding(ref, watch));
    }

    void run(Effect.WatchOutputs watch) {
        services.chain().watcher().tell(new ChainWatcher.WatchOutputs(ref, watch));
    }

    /** @return completes once the chain has answered */
    CompletionStage<Void> run(Effect.PublishTx publish) {
        return services.chain().publisher().publish(publish.transaction());
    }

    void run(Effect.PublishAgain publish) {
        services.chain().publisher().publish(publish.transaction());
    }

    void publish(Publication publication) {
        services.chain().publisher().publish(publication).thenAccept(refused -> {
            if (refused) {
                self.accept(new Command.ClaimRefused(ChainTransaction.parse(publication.transaction()).txid()));
            }
        });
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

    void run(Effect.ReserveCoins reserve) {
        synchronized (waiting) {
            waiting.put(reserve.purpose(), reserve);
            if (reserving) {
                return;
            }
            reserving = true;
        }
        reserveNext();
    }

    /** Its successor asks for the same purposes: what still waits here could take or free that one's coins. */
    void stop() {
        synchronized (waiting) {
            waiting.clear();
        }
    }

    private void reserveNext() {
        Map.Entry<Bytes32, Effect.ReserveCoins> next;
        synchronized (waiting) {
            next = waiting.pollFirstEntry();
            reserving = next != null;
            asked = Optional.ofNullable(next).map(Map.Entry::getKey);
            leftSinceAsked.clear();
        }
        if (next != null) {
            reserve(next.getValue()).whenComplete((coins, failure) -> reserveNext());
        }
    }

    private CompletionStage<List<FeeInput>> reserve(Effect.ReserveCoins reserve) {
        CoinTurns turns = services.node().localEntities().coinTurns();
        CoinTurns.Turn turn = turns.turnOf(reserve, services.chain().view().height());
        if (turn != CoinTurns.Turn.ASK) {
            boolean mayHaveCoins = reserve.need() == CoinTurns.Need.OVERDUE || reserve.spare().isPresent()
                    || reserve.need().isSlow();
            if (turn == CoinTurns.Turn.GIVE_BACK && (accounted.add(reserve.purpose()) || mayHaveCoins)) {
                // What it waits for may lack just these coins.
                giveBack(reserve.purpose());
            }
            // Not in this call, which would go as deep as there are requests.
            return CompletableFuture.supplyAsync(List::of);
        }
        accounted.remove(reserve.purpose());
        givenBack.remove(reserve.purpose());
        return findWallet().thenCompose(known -> coinsFor(reserve)).whenComplete((coins, failure) -> {
            if (failure == null || StageFailure.cause(failure) instanceof InsufficientFunds) {
                turns.answered(reserve, failure == null ? coins : List.of(), services.chain().view().height());
            } else if (asked.isPresent()) {
                turns.unanswered(reserve, services.chain().view().height());
            }
            if (asked.isEmpty()) {
                // The release may have come first, and what has got no answer may still be done.
                giveBack(reserve.purpose());
            } else if (failure == null) {
                tell(reserve.purpose(), coins);
            } else if (lacking.add(reserve.purpose())) {
                LOG.error("channel {}: no coins to pay {} sat of fees on chain, it is tried again all the time: {}",
                        ref, reserve.amountSat(), failure.getMessage());
            }
        });
    }

    private void tell(Bytes32 purpose, List<FeeInput> coins) {
        if (coins.stream().map(FeeInput::outPoint).noneMatch(leftSinceAsked::contains)) {
            self.accept(new Command.CoinsReserved(purpose, coins));
            accounted.add(purpose);
        }
        lacking.remove(purpose);
    }

    private CompletionStage<List<FeeInput>> coinsFor(Effect.ReserveCoins reserve) {
        Wallet wallet = services.chain().wallet();
        return reserve.takesOnlyFreeCoins()
                ? wallet.reserveFreeForFees(reserve.purpose(), reserve.amountSat(), reserve.feeratePerKw())
                : wallet.reserveForFees(reserve.purpose(), reserve.amountSat(), reserve.feeratePerKw(),
                        reserve.need().isUrgent() ? reserve.worthSat() : 0);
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

    void run(Effect.ReleaseCoins release) {
        synchronized (waiting) {
            waiting.remove(release.purpose());
            asked = asked.filter(purpose -> !purpose.equals(release.purpose()));
        }
        services.node().localEntities().coinTurns().released(release.purpose());
        giveBack(release.purpose());
    }

    void run(Effect.ReleaseLeftCoins left) {
        leftSinceAsked.addAll(left.coins());
        services.chain().wallet().releaseLeft(left.purpose(), left.coins()).whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.debug("channel {}: coins that a replacement has left are given back with the next look: {}", ref,
                        failure.getMessage());
            }
        });
    }

    private void giveBack(Bytes32 purpose) {
        givenBack.compute(purpose, (same, before) -> release(purpose));
    }

    /** With each look. The wallet would take six blocks to free them by itself, and a claim may have fewer. */
    void giveBackAgain() {
        givenBack.keySet().forEach(purpose -> givenBack.computeIfPresent(purpose, (same, last) ->
                !last.isDone() ? last : last.isCompletedExceptionally() ? release(purpose) : null));
    }

    private CompletableFuture<Void> release(Bytes32 purpose) {
        return services.chain().wallet().releaseFees(purpose).whenComplete((done, failure) -> {
            boolean toldBefore = toldOfKeptCoins.getAndSet(failure != null);
            if (failure != null) {
                accounted.remove(purpose);
                if (!toldBefore) {
                    LOG.warn("channel {}: coins that are not needed any more stay reserved: {}", ref,
                            failure.getMessage());
                }
            }
        }).toCompletableFuture();
    }

    void run(Effect.StoreRevoked store) {
        services.tables().revoked().tell(new RevokedLog.Store(ref, store.firstIndex(), store.htlcs()));
    }

    void run(Effect.FindRevokedHtlcs find) {
        services.tables().revoked().tell(new RevokedLog.Load(ref, find.commitmentNumber()));
    }

    void run(Effect.ForgetRevoked forget) {
        services.tables().revoked().tell(new RevokedLog.Forget(ref));
    }

    void run(Effect.Alert alert) {
        LOG.error("channel {}: {}", ref, alert.text());
    }
}
