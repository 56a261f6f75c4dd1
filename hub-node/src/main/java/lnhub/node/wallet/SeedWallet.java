package lnhub.node.wallet;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.PaymentName;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.wallet.FeeUtxos;
import lnhub.actors.wallet.Sweeper;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.Taproot;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wallet.Branch;
import lnhub.protocol.wallet.WalletAccounts;
import lnhub.protocol.wallet.WatchedScripts;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;

/**
 * The hub's coins, of which a {@link WalletSigner} has the keys. Beside the chain there is a small store
 * (see {@link WalletState}) with the keys handed out, the coins reserved, and those that the chain had some blocks ago:
 * from there it is read on at a start, and all that has to do with coins waits for that. Only coins in a block are
 * spent, and each is looked up in the chain's and the mempool's view before a transaction is handed out, so that even a
 * wallet restored without its store does not spend what it has published before.
 */
public final class SeedWallet implements Wallet, FeeUtxos {
    public static final int RECOVERY_WINDOW = WatchedScripts.RECOVERY_WINDOW;
    /** Anybody can offer us any number of coins, and each costs a call that claims would wait behind. */
    static final int MAX_UNCONFIRMED = 500;
    /** For a child, its parent, and the coins of that. No more: a stranger can take back a crumb during each. */
    private static final int ROUNDS = 3;

    private final Chain chain;
    private final BitcoinNetwork network;
    private final SeedCoins coins;
    private final SeedMempool mempool;
    private final SeedSigning signing;
    private final Sweeper sweeper;
    private final SeedFollower follower;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    /** A request that is repeated waits for the one before: that has the coins, and the network may yet refuse it. */
    private final Map<Bytes, CompletionStage<Void>> sending = new ConcurrentHashMap<>();

    private SeedWallet(Chain chain, WalletSigner signer, BitcoinNetwork network, SeedCoins coins,
            Duration firstRoundAfter) {
        this.chain = chain;
        this.network = network;
        this.coins = coins;
        this.mempool = new SeedMempool(chain, coins);
        this.signing = new SeedSigning(chain, coins, signer);
        this.sweeper = new Sweeper(chain, this, InstantSource.system(), firstRoundAfter);
        this.follower = new SeedFollower(chain, coins, mempool, sweeper, ready);
    }

    /**
     * @param signer      of accounts that nothing else uses
     * @param birthHeight no coin of the accounts is in an earlier block; asked for where nothing was read before
     * @param store       the wallet's own; taken over here
     * @throws UncheckedIOException when what it has cannot be read or belongs to another account
     */
    public static SeedWallet open(
            Chain chain, WalletSigner signer, BitcoinNetwork network, IntSupplier birthHeight, WalletStore store) {
        return open(chain, signer, network, birthHeight, store, LedgerListener.NOBODY, Sweeper.FIRST_ROUND_AFTER);
    }

    /** The same, with a list of its transactions. */
    public static SeedWallet open(Chain chain, WalletSigner signer, BitcoinNetwork network,
            IntSupplier birthHeight, WalletStore store, TransactionLog transactions) {
        return open(chain, signer, network, birthHeight, store, transactions, RECOVERY_WINDOW);
    }

    /** @param recoveryWindow at least {@link #RECOVERY_WINDOW} */
    public static SeedWallet open(Chain chain, WalletSigner signer, BitcoinNetwork network, IntSupplier birthHeight,
            WalletStore store, TransactionLog transactions, int recoveryWindow) {
        SeedCoins coins = new SeedCoins(signer.accounts(), store, transactions.whileHeld(store));
        coins.widenWindow(recoveryWindow);
        return start(chain, signer, network, birthHeight, coins, Sweeper.FIRST_ROUND_AFTER);
    }

    static SeedWallet open(Chain chain, WalletSigner signer, BitcoinNetwork network,
            IntSupplier birthHeight, WalletStore store, LedgerListener transactions, Duration firstRoundAfter) {
        SeedCoins coins = new SeedCoins(signer.accounts(), store, transactions);
        return start(chain, signer, network, birthHeight, coins, firstRoundAfter);
    }

    private static SeedWallet start(Chain chain, WalletSigner signer, BitcoinNetwork network, IntSupplier birthHeight,
            SeedCoins coins, Duration firstRoundAfter) {
        SeedWallet wallet = new SeedWallet(chain, signer, network, coins, firstRoundAfter);
        wallet.follower.start(birthHeight);
        return wallet;
    }

    @Override
    public CompletionStage<String> newAddress() {
        return ready.thenApply(synced -> address(coins.takeScript(Branch.EXTERNAL)));
    }

    @Override
    public CompletionStage<String> newTaprootAddress() {
        return ready.thenApply(synced -> address(coins.takeTaprootScript()));
    }

    /** At once: what is ours on chain must go somewhere while that is read, or where its blocks are gone. */
    @Override
    public CompletionStage<String> closingAddress() {
        return CompletableFuture.completedFuture(Branch.CLOSING).thenApply(coins::takeScript).thenApply(this::address);
    }

    /**
     * Closing scripts for channels that exist before the wallet does. They are taken from the end of those that every
     * wallet of the account watches, so that new channels get others.
     */
    public static List<Bytes> closingScripts(WalletAccounts accounts, int count) {
        int first = Math.max(0, WatchedScripts.CLOSING_KEYS - count);
        return IntStream.range(first, first + count).mapToObj(accounts::closingScript).toList();
    }

    private String address(Bytes script) {
        return SegwitAddress.fromProgram(network, Taproot.isScript(script) ? 1 : 0,
                script.slice(2, script.length()).toArray()).toBech32();
    }

    @Override
    public Bytes scriptOf(String address) {
        return new Addresses(network).script(address);
    }

    @Override
    public CompletionStage<Balance> balance() {
        return ready.thenCompose(synced -> present()).thenApply(coins::balance);
    }

    @Override
    public CompletionStage<List<Wallet.Coin>> utxos() {
        return ready.thenCompose(synced -> present()).thenApply(present -> coins.shown(present).stream()
                .map(coin -> new Wallet.Coin(coin.output(), address(coin.output().scriptPubkey()), coin.locked()))
                .toList());
    }

    /**
     * What there is at one moment. The mempool forgets without telling, and tells late: what is in no block is asked
     * for before it is shown, and what comes meanwhile is not shown yet. Nor are the smallest of very many.
     */
    private CompletionStage<List<OwnOutput>> present() {
        return present(ROUNDS);
    }

    /** @param rounds how often it may look: what was thrown out gives back coins, and they may be gone too */
    private CompletionStage<List<OwnOutput>> present(int rounds) {
        List<OwnOutput> all = coins.unspent();
        List<OutPoint> unconfirmed = all.stream().filter(coin -> coin.height() == 0)
                .sorted(Comparator.comparingLong(OwnOutput::amountSat).reversed()).limit(MAX_UNCONFIRMED)
                .map(OwnOutput::outPoint).toList();
        Set<OutPoint> asked = Set.copyOf(unconfirmed);
        List<OwnOutput> unspent = all.stream().filter(coin -> coin.height() > 0 || asked.contains(coin.outPoint()))
                .toList();
        // While bitcoind loads its mempool none is known to be gone. Without an answer the wallet would count as empty.
        return gone(unconfirmed, () -> { }).exceptionallyCompose(failure -> FeeCoinSelection.isBusy(failure)
                        ? CompletableFuture.completedFuture(List.of()) : CompletableFuture.failedFuture(failure))
                .thenApply(coins::onlyTold).thenCompose(gone -> mempool.forgetThrownOut(gone)
                .thenCompose(any -> any && rounds > 1 ? present(rounds - 1) : CompletableFuture.completedFuture(
                        unspent.stream().filter(coin -> !gone.contains(coin.outPoint())).toList())));
    }

    @Override
    public CompletionStage<FundedTransaction> fund(
            Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice choice) {
        return unsigned(scriptPubkey, amountSat, feeratePerKw, choice).thenCompose(signing::funding);
    }

    @Override
    public boolean signsAtPublication() {
        return signing.signer().validates();
    }

    private CompletionStage<FundedTransaction> unsigned(
            Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice choice) {
        try {
            PaymentTransaction.checkRequest(scriptPubkey, amountSat, feeratePerKw);
        } catch (IllegalArgumentException unusable) {
            return CompletableFuture.failedFuture(unusable);
        }
        return ready.thenCompose(synced -> attempt(scriptPubkey, amountSat, feeratePerKw, choice));
    }

    private CompletionStage<FundedTransaction> attempt(
            Bytes script, long amountSat, int feeratePerKw, CoinChoice choice) {
        PaymentTransaction payment = coins.reserve(script, amountSat, feeratePerKw, choice);
        return gone(payment.inputs(), () -> coins.forget(payment.txid())).thenCompose(gone -> {
            if (gone.isEmpty()) {
                return CompletableFuture.completedFuture(payment.funded());
            }
            coins.forget(payment.txid());
            coins.avoid(gone);
            return attempt(script, amountSat, feeratePerKw, choice);
        });
    }

    /** Which of them the chain or the mempool knows to be spent. @param undo run when it cannot be asked */
    private CompletionStage<List<OutPoint>> gone(List<OutPoint> outPoints, Runnable undo) {
        List<CompletableFuture<Optional<Unspent>>> checks = outPoints.stream()
                .map(outPoint -> chain.spendableOutput(outPoint).toCompletableFuture()).toList();
        return CompletableFuture.allOf(checks.toArray(CompletableFuture<?>[]::new)).handle((all, failure) -> {
            if (failure != null) {
                undo.run();
                return CompletableFuture.<List<OutPoint>>failedFuture(failure.getCause());
            }
            List<OutPoint> gone = new ArrayList<>();
            for (int i = 0; i < outPoints.size(); i++) {
                if (checks.get(i).join().isEmpty()) {
                    gone.add(outPoints.get(i));
                }
            }
            return CompletableFuture.completedFuture(gone);
        }).thenCompose(outcome -> outcome);
    }

    @Override
    public CompletionStage<List<FundedTransaction>> unseen() {
        return ready.thenApply(synced -> coins.unseen());
    }

    @Override
    public CompletionStage<Void> adopt(Bytes32 txid) {
        return ready.thenAccept(synced -> coins.adopt(txid));
    }

    @Override
    public CompletionStage<Void> release(Bytes32 txid) {
        return ready.thenCompose(synced -> mempool.release(txid));
    }

    @Override
    public CompletionStage<FundedTransaction> send(
            Bytes32 request, Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice choice) {
        return once(request, scriptPubkey, () -> unsigned(scriptPubkey, amountSat, feeratePerKw, choice)
                .thenCompose(signing::payment).thenCompose(payment -> mempool.publish(request, payment)));
    }

    private CompletionStage<FundedTransaction> once(
            Bytes32 request, Bytes script, Supplier<CompletionStage<FundedTransaction>> payment) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        CompletionStage<Void> turn = Objects.requireNonNullElse(sending.put(PaymentName.id(request), over), ready);
        return turn.thenCompose(now -> coins.paid(request, script, new Addresses(network))
                .<CompletionStage<FundedTransaction>>map(CompletableFuture::completedFuture).orElseGet(payment))
                .whenComplete((paid, failure) -> {
                    sending.remove(PaymentName.id(request), over);
                    over.complete(null);
                });
    }

    @Override
    public CompletionStage<Optional<FundedTransaction>> sent(Bytes32 request, Bytes scriptPubkey) {
        return sending.getOrDefault(PaymentName.id(request), ready)
                .thenApply(over -> coins.paid(request, scriptPubkey, new Addresses(network)));
    }

    @Override
    public CompletionStage<List<SweepOrder>> sweep(ChannelSweeps sweeps) {
        return sweeper.sweep(sweeps);
    }

    @Override
    public CompletionStage<List<FeeInput>> feeUtxos() {
        return ready.thenApply(synced -> coins.feeUtxos());
    }

    @Override
    public CompletionStage<Set<OutPoint>> keepForFees(List<FeeInput> utxos) {
        return ready.thenCompose(synced -> {
            Set<OutPoint> taken;
            List<FeeInput> released;
            synchronized (coins) {
                taken = coins.takenFromClaims(utxos);
                released = coins.keepForFees(utxos.stream().filter(utxo -> !taken.contains(utxo.outPoint())).toList());
            }
            return mempool.lookAt(released).thenApply(looked -> taken);
        });
    }

    @Override
    public CompletionStage<Bytes> signFeeInputs(Bytes transaction, Optional<Bytes> parent) {
        return ready.thenRun(() -> mempool.requireAnsweredParents(transaction))
                .thenCompose(answered -> signing.inputs(transaction, parent.map(ChainTransaction::parse)));
    }

    @Override
    public CompletionStage<List<OutPoint>> lease(Bytes32 name, List<OutPoint> wanted, long untilS) {
        return ready.thenCompose(synced -> {
            List<OutPoint> taken = coins.taken(name, wanted);
            return taken.isEmpty() ? gone(wanted, () -> { }).thenApply(gone -> {
                coins.avoid(gone);
                return coins.lease(name, wanted, untilS);
            }) : CompletableFuture.completedFuture(taken);
        });
    }

    @Override
    public CompletionStage<Void> endLease(Bytes32 name, List<OutPoint> leased) {
        return ready.thenAccept(synced -> coins.endLease(name, leased));
    }

    @Override
    public CompletionStage<List<Lease>> leases() {
        return ready.thenApply(synced -> coins.leases());
    }

    @Override
    public CompletionStage<Void> keep(Bytes32 name, FundedTransaction transaction) {
        return ready.thenAccept(synced -> coins.keep(name, transaction))
                .thenCompose(kept -> signing.reserve(transaction));
    }

    @Override
    public CompletionStage<Void> pay(Bytes32 name, FundedTransaction transaction) {
        return once(name, transaction.script(), () -> keep(name, transaction)
                .thenCompose(kept -> mempool.publish(name, transaction))).thenAccept(paid -> { });
    }

    @Override
    public CompletionStage<Void> remove(Bytes32 txid) {
        return ready.thenCompose(synced -> mempool.remove(txid));
    }

    @Override
    public CompletionStage<Bytes> signMessage(Bytes scriptPubkey, Bytes message) {
        return ready.thenCompose(synced -> signing.message(scriptPubkey, message));
    }

    @Override
    public CompletionStage<Optional<Recovery>> recovery() {
        return CompletableFuture.completedFuture(follower.recovery());
    }

    @Override
    public void feeReserve(LongSupplier sat) {
        coins.feeReserve(sat);
    }

    @Override
    public void close() {
        follower.close();
    }
}
