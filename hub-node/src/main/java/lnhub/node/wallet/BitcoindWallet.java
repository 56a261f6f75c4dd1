package lnhub.node.wallet;

import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.LongSupplier;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.wallet.FeeUtxos;
import lnhub.actors.wallet.Sweeper;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.sandbox.chain.Coin;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.core.Transaction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The hub's coins in a wallet of the bitcoind that shows us the chain. What that cannot know is in a store of ours
 * ({@link ReservedCoins}): unpublished transactions, and coins kept for fees. These are locked in bitcoind, over its
 * restarts too; other locks are the traces of a crash and are removed. So nothing else may use that wallet.
 */
public final class BitcoindWallet implements Wallet, FeeUtxos {
    private static final Logger LOG = LoggerFactory.getLogger(BitcoindWallet.class);

    private final Chain chain;
    private final BitcoindWalletRpc rpc;
    private final Addresses addresses;
    private final ReservedCoins reservedCoins;
    private final BitcoindLocks locks;
    private final BitcoindPayments payments;
    private final Sweeper sweeper;
    private final BitcoindSpends spends;
    private final BitcoindFeeCoins fees;
    /** What is chosen for one transaction must be locked before the next one is made. */
    private final OneAtATime turn = new OneAtATime("bitcoind wallet");
    private volatile LongSupplier feeReserve = () -> 0;
    private Subscription subscription;

    private BitcoindWallet(Chain chain, BitcoindConfig config, BitcoindWalletRpc rpc, WalletState state,
            Duration firstRoundAfter) {
        this.chain = chain;
        this.rpc = rpc;
        this.addresses = new Addresses(config.network());
        this.reservedCoins = new ReservedCoins(state, state.take(), () -> WalletState.Own.NEW);
        this.locks = new BitcoindLocks(reservedCoins, rpc);
        this.payments = new BitcoindPayments(rpc, locks, () -> feeReserve.getAsLong(),
                address -> reservedCoins.scripts().anyMatch(addresses.script(address)::equals));
        this.sweeper = new Sweeper(chain, this, InstantSource.system(), firstRoundAfter);
        this.spends = new BitcoindSpends(rpc, reservedCoins);
        this.fees = new BitcoindFeeCoins(chain, rpc, reservedCoins, locks, spends);
    }

    /**
     * Loads the wallet, or makes it. Waits for bitcoind.
     *
     * @param chain of the same bitcoind
     * @param name  of its wallet, used by nothing else
     * @param store this wallet's own; taken over here
     * @throws ChainException       when bitcoind does not answer, or has no such wallet and cannot make it
     * @throws UncheckedIOException when what it has cannot be read or belongs to another wallet, as that of the same
     *                              name in another bitcoind
     */
    public static BitcoindWallet open(Chain chain, BitcoindConfig config, String name, WalletStore store)
            throws InterruptedException {
        return open(chain, config, name, store, Sweeper.FIRST_ROUND_AFTER);
    }

    static BitcoindWallet open(Chain chain, BitcoindConfig config, String name, WalletStore store,
            Duration firstRoundAfter) throws InterruptedException {
        BitcoindWalletRpc rpc = new BitcoindWalletRpc(config, name);
        try {
            rpc.load(!store.isKept());
            return new BitcoindWallet(chain, config, rpc, rpc.state(store), firstRoundAfter).start();
        } catch (RuntimeException | InterruptedException failed) {
            rpc.close();
            throw failed;
        }
    }

    private BitcoindWallet start() throws InterruptedException {
        try {
            subscription = chain.resume(chain.tip().toCompletableFuture().get(), new Follower());
            turn.step(this::tidy).toCompletableFuture().get();
            return this;
        } catch (ExecutionException failed) {
            close();
            throw failed.getCause() instanceof ChainException known ? known : new ChainException(
                    ChainException.Kind.REFUSED, "bitcoind's wallet cannot be used", failed.getCause());
        }
    }

    /** With each block, what was reserved is looked at again. Blocks that come at once share a look: claims wait. */
    private final class Follower implements BlockListener {
        @Override
        public CompletionStage<?> connected(Block block) {
            sweeper.newBlock();
            turn.stepUnlessWaiting(this, BitcoindWallet.this::tidy).whenComplete((done, failure) -> {
                if (failure != null && !turn.isOver()) {
                    LOG.warn("bitcoind's wallet will be looked at again with the next block: {}", failure.getMessage());
                }
            });
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<?> disconnected(Block block) {
            return CompletableFuture.completedFuture(null);
        }
    }

    /** Forgets what is buried, publishes what it should, and has exactly the reserved coins locked. */
    private void tidy() throws InterruptedException {
        List<WalletState.Funded> lost = new ArrayList<>();
        for (WalletState.Funded entry : List.copyOf(reservedCoins.funded())) {
            int confirmations = rpc.confirmations(entry.tx().txid()).orElse(0);
            // bitcoind's wallet still has what the mempool has thrown out, and tries that only once a day or so.
            if (confirmations == 0 && entry.isPublishedByWallet()) {
                lost.add(entry);
            } else if (Math.abs(confirmations) >= ReservedCoins.BURIED) {
                // When negative, something else that spends its coins is that deep.
                reservedCoins.bury(entry, confirmations > 0);
            }
        }
        Tip tip = await(chain.tip());
        locks.forgetStranded(chain, tip.height());
        spends.abandonLostClaims(tip);
        for (Lease lease : reservedCoins.leased().unexpiring()) {
            if (await(chain.unspentOutput(lease.coin())).isEmpty()) {
                reservedCoins.leased().forget(lease);
            }
        }
        locks.setAnew();
        lost.forEach(this::publishAgain);
    }

    private void publishAgain(WalletState.Funded entry) {
        chain.publish(entry.tx().raw()).whenComplete((published, failure) -> LOG.info("published {} again: {}",
                entry.tx().txid().reversed(), failure == null ? published : failure.getMessage()));
    }

    @Override
    public CompletionStage<String> newAddress() {
        return turn.run(rpc::newAddress);
    }

    @Override
    public CompletionStage<String> newTaprootAddress() {
        return turn.run(rpc::newTaprootAddress);
    }

    @Override
    public CompletionStage<String> closingAddress() {
        return turn.run(rpc::closingAddress);
    }

    @Override
    public Bytes scriptOf(String address) {
        return addresses.script(address);
    }

    @Override
    public CompletionStage<Balance> balance() {
        return turn.run(() -> {
            rpc.requireUnlocked();
            List<Coin> coins = coins();
            Set<OutPoint> mature = new HashSet<>();
            rpc.unlocked(false).forEach(coin -> mature.add(coin.outPoint()));
            long confirmedSat = 0;
            long unconfirmedSat = 0;
            long lockedSat = 0;
            // A payment is made once it is kept: as locked, its coins would be promised to HTLCs.
            for (ChainTransaction payment : fees.unseenPayments()) {
                coins.removeIf(coin -> payment.inputSpending(coin.output().outPoint()).isPresent());
                unconfirmedSat += fees.change(payment).values().stream().mapToLong(Long::longValue).sum();
            }
            for (Coin coin : coins) {
                if (coin.locked()) {
                    lockedSat += coin.output().amountSat();
                } else if (coin.output().confirmations() > 0 && mature.contains(coin.output().outPoint())) {
                    confirmedSat += coin.output().amountSat();
                } else {
                    unconfirmedSat += coin.output().amountSat();
                }
            }
            return new Balance(confirmedSat, unconfirmedSat, lockedSat, feeReserve.getAsLong());
        });
    }

    @Override
    public CompletionStage<List<Coin>> utxos() {
        return turn.run(this::coins);
    }

    private List<Coin> coins() throws InterruptedException {
        locks.set();
        while (true) {
            Tip tip = await(chain.tip());
            List<Coin> coins = new ArrayList<>();
            for (BitcoindWalletRpc.Listed coin : rpc.unlocked(true)) {
                int height = coin.confirmations() == 0 ? 0 : tip.height() - coin.confirmations() + 1;
                coins.add(new Coin(new Unspent(coin.outPoint(), coin.amountSat(), coin.script(), height,
                        coin.confirmations()), coin.address(), false));
            }
            for (OutPoint locked : rpc.locked()) {
                await(chain.spendableOutput(locked)).ifPresent(output -> coins.add(new Coin(output,
                        addresses.address(output.scriptPubkey()).orElse(""), true)));
            }
            // Heights are counted back from the tip: with another one meanwhile they would be wrong.
            if (await(chain.tip()).equals(tip)) {
                return coins;
            }
        }
    }

    /** The chain answers on threads of its own, never on ours. */
    static <T> T await(CompletionStage<T> stage) throws InterruptedException {
        try {
            return stage.toCompletableFuture().get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof ChainException known ? known : new IllegalStateException(failed);
        }
    }

    @Override
    public CompletionStage<FundedTransaction> fund(
            Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice coins) {
        return turn.run(() -> reserve(scriptPubkey, amountSat, feeratePerKw, coins, Optional.empty()).funded());
    }

    private WalletState.Funded reserve(Bytes script, long amountSat, int feeratePerKw, CoinChoice coins,
            Optional<Bytes32> payment) throws InterruptedException {
        PaymentTransaction.checkRequest(script, amountSat, feeratePerKw);
        String address = addresses.address(script).orElseThrow(() -> new IllegalArgumentException(
                "bitcoind's wallet pays to addresses only, and the script " + script.toHex() + " has none"));
        reservedCoins.requireRoom();
        BitcoindWalletRpc.Made made = payments.make(
                new BitcoindPayments.Order(script, address, amountSat, feeratePerKw, coins));
        ChainTransaction tx = ChainTransaction.parse(made.rawTransaction());
        if (payment.isEmpty()) {
            BitcoindPayments.requireSegwit(tx);
        }
        int index = tx.outputs().indexOf(new TransactionOutput(amountSat, script));
        WalletState.Funded entry = new WalletState.Funded(
                new FundedTransaction(made.rawTransaction(), tx.txid(), index, made.feeSat()), tx, payment);
        locks.put(entry);
        return entry;
    }

    @Override
    public CompletionStage<Void> adopt(Bytes32 txid) {
        return turn.step(() -> reservedCoins.adopt(txid));
    }

    @Override
    public CompletionStage<Void> release(Bytes32 txid) {
        return turn.step(() -> {
            // What its mempool has dropped bitcoind publishes again, until it is abandoned.
            if (reservedCoins.funded(txid).isPresent() && (rpc.confirmations(txid).isEmpty() || spends.abandon(txid))) {
                locks.remove(txid);
            }
        });
    }

    @Override
    public CompletionStage<List<FundedTransaction>> unseen() {
        return turn.run(() -> {
            List<FundedTransaction> unseen = new ArrayList<>();
            for (WalletState.Funded entry : reservedCoins.funded()) {
                if (!entry.publish() && rpc.confirmations(entry.tx().txid()).isEmpty()) {
                    unseen.add(entry.funded());
                }
            }
            return unseen;
        });
    }

    @Override
    public CompletionStage<FundedTransaction> send(
            Bytes32 request, Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice coins) {
        return turn.run(() -> {
            Optional<FundedTransaction> first = reservedCoins.paid(request, scriptPubkey, addresses);
            if (first.isPresent()) {
                return first.get();
            }
            requireListed(List.of(scriptPubkey));
            return published(reserve(scriptPubkey, amountSat, feeratePerKw, coins, Optional.of(request)).funded());
        });
    }

    /**
     * Who does not know whether a payment was made looks at the wallet's transactions before he pays again. bitcoind
     * lists only what its mempool has had, and cannot be given another one.
     */
    private void requireListed(List<Bytes> payees) throws InterruptedException {
        for (WalletState.Funded entry : reservedCoins.funded()) {
            if (entry.publish() && scripts(entry.tx()).stream().anyMatch(payees::contains)
                    && !rpc.lists(entry.tx().txid())) {
                throw new IllegalArgumentException("nothing more was paid: transaction " + entry.tx().txid().reversed()
                        + " pays to this address already, and is published as soon as the mempool takes it");
            }
        }
    }

    private static List<Bytes> scripts(ChainTransaction tx) {
        return tx.outputs().stream().map(TransactionOutput::scriptPubkey).toList();
    }

    private FundedTransaction published(FundedTransaction payment) throws InterruptedException {
        try {
            if (await(chain.publish(payment.signedTx())) instanceof Published.Rejected rejected) {
                locks.forget(payment.txid());
                throw new IllegalArgumentException("nothing was paid, the network refuses: " + rejected.reason());
            }
        } catch (ChainException silence) {
            LOG.warn("the payment {} will be published when the chain answers again: {}",
                    payment.txid().reversed(), silence.getMessage());
        }
        return payment;
    }

    @Override
    public CompletionStage<Optional<FundedTransaction>> sent(Bytes32 request, Bytes scriptPubkey) {
        return turn.run(() -> reservedCoins.paid(request, scriptPubkey, addresses));
    }

    @Override
    public CompletionStage<List<SweepOrder>> sweep(ChannelSweeps sweeps) {
        return sweeper.sweep(sweeps);
    }

    @Override
    public CompletionStage<List<FeeInput>> feeUtxos() {
        return turn.run(() -> fees.utxos(feeReserve.getAsLong()));
    }

    @Override
    public CompletionStage<Set<OutPoint>> keepForFees(List<FeeInput> utxos) {
        return turn.run(() -> fees.keep(utxos));
    }

    @Override
    public CompletionStage<Bytes> signFeeInputs(Bytes transaction, Optional<Bytes> parent) {
        return turn.run(() -> {
            Transaction tx = WitnessSigning.parse(transaction);
            Optional<ChainTransaction> unconfirmed = parent.map(ChainTransaction::parse);
            Bytes signed = rpc.sign(transaction, unconfirmed);
            return spends.signed(WitnessSigning.complete(tx, unconfirmed, WitnessSigning.parse(signed)));
        });
    }

    @Override
    public CompletionStage<List<OutPoint>> lease(Bytes32 name, List<OutPoint> coins, long untilS) {
        return turn.run(() -> locks.lease(name, coins, untilS));
    }

    @Override
    public CompletionStage<Void> endLease(Bytes32 name, List<OutPoint> coins) {
        return turn.step(() -> locks.endLease(name, coins));
    }

    @Override
    public CompletionStage<List<Lease>> leases() {
        return turn.run(reservedCoins.leased()::all);
    }

    @Override
    public CompletionStage<Void> keep(Bytes32 name, FundedTransaction transaction) {
        return turn.step(() -> locks.put(name, transaction, Optional.empty()));
    }

    @Override
    public CompletionStage<Void> pay(Bytes32 name, FundedTransaction transaction) {
        return turn.step(() -> {
            if (reservedCoins.paid(name, transaction.script(), addresses).isEmpty()) {
                requireListed(scripts(ChainTransaction.parse(transaction.signedTx())));
                locks.put(name, transaction, Optional.of(name));
                published(transaction);
            }
        });
    }

    @Override
    public void feeReserve(LongSupplier sat) {
        feeReserve = sat;
    }

    @Override
    public void close() {
        Optional.ofNullable(subscription).ifPresent(Subscription::close);
        turn.close();
        rpc.close();
    }
}
