package lnhub.node.wallet;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.ChosenCoins;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.Balance;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.chain.Wallet.Lease;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.signer.WalletRequest.KeyPath;
import lnhub.protocol.signer.WalletRequest.SignTransaction;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wallet.Branch;
import lnhub.protocol.wallet.WalletAccounts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state of a {@link SeedWallet}: its keys, the coins that the chain shows for them, and what these are reserved
 * for. Safe for any number of threads; nothing here waits for the chain.
 */
final class SeedCoins {
    private static final Logger LOG = LoggerFactory.getLogger(SeedCoins.class);
    /** In blocks: about an hour. A bitcoind that prunes may have no more than the last 288 when we are back. */
    private static final int KEEP_EVERY = 6;

    private final WalletKeys keys;
    private final LedgerListener listener;
    private final ReservedCoins reservedCoins;
    /** Until the next block: coins that the mempool spends in a way this wallet has not seen. */
    private final Set<OutPoint> spentElsewhere = new HashSet<>();
    private final ReadBlocks blocks;
    private final Stranded stranded;
    private WalletLedger ledger;
    private int tipHeight;
    /** A payment to an address from this one on shows that the store lacks some that were handed out. */
    private int expectedAddresses;
    private volatile LongSupplier feeReserve = () -> 0;

    /** A coin of ours as it is shown. @param locked whether it is reserved */
    record Shown(Unspent output, boolean locked) {
    }

    SeedCoins(WalletAccounts accounts, WalletStore store, LedgerListener listener) {
        this.keys = new WalletKeys(accounts);
        this.listener = listener;
        this.ledger = new WalletLedger(keys, listener);
        WalletState state = new WalletState(store, accounts.id());
        WalletState.Content content = state.take();
        keys.advance(Branch.EXTERNAL, content.own().nextExternal());
        keys.changeFrom(content.own().nextInternal());
        keys.advance(Branch.CLOSING, content.own().nextClosing());
        this.blocks = new ReadBlocks(keys, content.own());
        blocks.beginning().ifPresent(this::restore);
        this.reservedCoins = new ReservedCoins(state, content, this::own);
        this.stranded = new Stranded(reservedCoins);
    }

    private void restore(WalletState.Read read) {
        read.coins().forEach(ledger::restore);
        ledger.recall(read.upTo().height());
        tipHeight = read.upTo().height();
    }

    /** Where the chain is to be read on; nothing when it never was. */
    synchronized Optional<Tip> lastRead() {
        return blocks.last();
    }

    /** The first block of a scan from the wallet's birth that is under way. */
    synchronized Optional<Integer> recoveringFrom() {
        return blocks.recoveringFrom();
    }

    private WalletState.Own own() {
        return blocks.toStore(height -> ledger.confirmedAt(height).stream().map(coin ->
                new WalletState.Coin(coin.outPoint(), coin.output(), coin.height(), coin.coinbase())).toList());
    }

    void feeReserve(LongSupplier sat) {
        feeReserve = sat;
    }

    // --- the chain ---

    /** Before the first block is read. */
    synchronized void widenWindow(int addresses) {
        keys.widenWindow(addresses);
    }

    /** @param caughtUp whether the chain has been read up to its tip, so that a coin not found is not there */
    synchronized void connect(Block block, boolean caughtUp) {
        tipHeight = block.height();
        spentElsewhere.clear();
        int taken = taken();
        blocks.begin(block, caughtUp);
        listener.reading(block);
        block.transactions().forEach(tx -> ledger.confirmed(tx, block.height()));
        blocks.remember(block.tip());
        List<WalletState.Funded> buried = reservedCoins.funded().stream().filter(this::isBuried).toList();
        buried.forEach(entry -> reservedCoins.bury(entry, ledger.isConfirmed(entry.tx().txid())));
        reservedCoins.leased().unexpiring().stream()
                .filter(lease -> isBuried(lease.coin()) || caughtUp && ledger.own(lease.coin()).isEmpty())
                .forEach(reservedCoins.leased()::forget);
        if (!buried.isEmpty() || taken != taken() || tipHeight % KEEP_EVERY == 0) {
            ledger.prune(tipHeight, txid -> reservedCoins.funded(txid).isPresent());
            reservedCoins.save();
        }
    }

    /** @return as {@link ReadBlocks#end} */
    synchronized OptionalInt caughtUp() {
        ledger.caughtUp();
        expectedAddresses = keys.next(Branch.EXTERNAL);
        OptionalInt again = blocks.end();
        if (again.isPresent()) {
            ledger = new WalletLedger(keys, listener);
            blocks.beginning().ifPresent(this::restore);
        }
        return again;
    }

    /**
     * Blocks that were read may have paid addresses that come into view only now.
     *
     * @return for {@link #readAgainFor}; empty where no unexpected address was paid
     */
    synchronized OptionalInt widenSearch() {
        int next = keys.next(Branch.EXTERNAL);
        return next > expectedAddresses ? OptionalInt.of(next + keys.lookFurther(WalletKeys.GAP)) : OptionalInt.empty();
    }

    /** In their order, up to the tip. */
    synchronized void readAgain(Block block) {
        if (blocks.isRead(block.tip())) {
            listener.reading(block);
            block.transactions().forEach(tx -> ledger.confirmed(tx, block.height()));
        }
    }

    synchronized void readAgainFor(int addresses) {
        reservedCoins.save();
        expectedAddresses = addresses;
    }

    private int taken() {
        return Arrays.stream(Branch.values()).mapToInt(keys::next).sum();
    }

    private boolean isBuried(WalletState.Funded entry) {
        return ReservedCoins.inputs(entry).stream().anyMatch(this::isBuried);
    }

    private boolean isBuried(OutPoint spent) {
        return ledger.spentAt(spent).filter(height -> tipHeight - height + 1 >= ReservedCoins.BURIED).isPresent();
    }

    /** In a block, and not spent in one. */
    synchronized boolean isInChain(OutPoint coin) {
        return ledger.isMined(coin) && ledger.spentAt(coin).isEmpty();
    }

    /** @param isLost asked of each that lacks a coin, given the wallet's transactions by their ids */
    synchronized <T> List<T> stranded(BiFunction<WalletState.Funded, Function<Bytes32, Optional<Bytes>>, T> isLost) {
        return stranded.find(ledger::isMined, tipHeight).stream().map(tx -> isLost.apply(tx, ledger::raw)).toList();
    }

    synchronized void judge(WalletState.Funded entry, boolean isLost) {
        if (stranded.judge(entry, isLost) && stranded.isDayOver(entry, tipHeight)) {
            reservedCoins.forgetStranded(entry);
            ledger.thrownOut(entry.tx().txid());
        }
    }

    synchronized void disconnect(Block block) {
        tipHeight = block.height() - 1;
        blocks.undone(block);
        block.transactions().reversed().forEach(ledger::disconnected);
    }

    synchronized void see(ChainTransaction transaction) {
        ledger.unconfirmed(transaction);
    }

    /** Coins that the chain knows to be spent, or not to be there. */
    synchronized void avoid(Collection<OutPoint> gone) {
        if (!gone.isEmpty()) {
            LOG.warn("coins that the chain knows to be spent, though not by what this wallet has seen: {}", gone);
            spentElsewhere.addAll(gone);
        }
    }

    synchronized List<OwnOutput> unspent() {
        return ledger.unspent();
    }

    /** Those of them that only the mempool has told of: no block has them, and the wallet does not publish them. */
    synchronized List<OutPoint> onlyTold(Collection<OutPoint> some) {
        return some.stream().filter(coin -> ledger.own(coin).filter(own -> own.height() == 0).isPresent()
                && reservedCoins.funded(coin.txid()).isEmpty()).toList();
    }

    /** Coins that only the mempool spends, each with the id of what does so; without what is published again. */
    synchronized Map<OutPoint, Bytes32> spentUnconfirmed() {
        Map<OutPoint, Bytes32> spent = ledger.spentUnconfirmed();
        spent.values().removeIf(txid -> reservedCoins.funded(txid).isPresent());
        return spent;
    }

    synchronized Set<OutPoint> watched() {
        return ledger.unspentInBlocks();
    }

    /** The mempool no longer has this transaction. */
    synchronized void forgetUnlessConfirmed(Bytes32 txid) {
        ledger.thrownOut(txid);
    }

    // --- what there is ---

    synchronized Bytes takeScript(Branch branch) {
        Bytes script = keys.takeNext(branch);
        expectedAddresses += branch == Branch.EXTERNAL ? 1 : 0;
        reservedCoins.save();
        return script;
    }

    synchronized Bytes takeTaprootScript() {
        Bytes script = keys.takeTaproot();
        expectedAddresses++;
        reservedCoins.save();
        return script;
    }

    synchronized Balance balance(List<OwnOutput> unspent) {
        Set<OutPoint> locked = locked();
        List<OwnOutput> confirmed = unspent.stream().filter(output -> output.isSpendable(tipHeight)).toList();
        long lockedSat = sumSat(confirmed.stream().filter(output -> locked.contains(output.outPoint())).toList());
        return new Balance(sumSat(confirmed) - lockedSat, sumSat(unspent) - sumSat(confirmed), lockedSat,
                feeReserve.getAsLong());
    }

    private static long sumSat(List<OwnOutput> outputs) {
        return outputs.stream().mapToLong(OwnOutput::amountSat).sum();
    }

    synchronized List<Shown> shown(List<OwnOutput> unspent) {
        Set<OutPoint> locked = locked();
        return unspent.stream().map(output -> new Shown(output.at(tipHeight), locked.contains(output.outPoint())))
                .toList();
    }

    /** What our transactions that have not been seen yet spend, and what is kept for fees or leased. */
    private Set<OutPoint> locked() {
        Set<OutPoint> locked = reservedCoins.all();
        locked.addAll(spentElsewhere);
        return locked;
    }

    private List<OwnOutput> free(Set<OutPoint> reserved) {
        return ledger.unspent(stranded::isLost).stream().filter(output -> output.isSpendable(tipHeight)
                && !reserved.contains(output.outPoint()) && !spentElsewhere.contains(output.outPoint())).toList();
    }

    /** Not by Set.copyOf: that takes quadratic time where hash codes are close, and who pays us chooses them. */
    private Set<OutPoint> freeOutPoints(Set<OutPoint> reserved) {
        return new HashSet<>(free(reserved).stream().map(OwnOutput::outPoint).toList());
    }

    // --- transactions ---

    private List<OwnOutput> payers(List<OwnOutput> free, CoinChoice choice) {
        ChosenCoins.check(choice, ledger.unspent().stream().map(coin -> coin.at(tipHeight)).toList(), locked());
        return ChosenCoins.all(choice, free.stream()
                .filter(coin -> choice.allows(coin.outPoint(), tipHeight - coin.height() + 1)).toList());
    }

    /** Chooses coins, and has the reservation stored before it returns. */
    synchronized PaymentTransaction reserve(Bytes script, long amountSat, int feeratePerKw, CoinChoice choice) {
        reservedCoins.requireRoom();
        List<OwnOutput> free = free(reservedCoins.all());
        CoinSelection.Purse purse = new CoinSelection.Purse(free, payers(free, choice), !choice.coins().isEmpty());
        long reserveSat = keys.path(script).isPresent() && FeeCoinSelection.isConsolidation(choice,
                purse.payers().stream().mapToLong(OwnOutput::amountSat)) ? 0 : feeReserve.getAsLong();
        CoinSelection selection = CoinSelection.select(purse, amountSat, script.length(), feeratePerKw, reserveSat);
        // Blocks take what waits in any order, and a rescan must not have to look past all the others' change.
        boolean crowded = reservedCoins.scripts().count() > WalletKeys.GAP / 2;
        List<Long> partsSat = crowded ? List.of() : SplitChange.parts(selection.changeSat(), free.stream()
                .filter(coin -> !selection.coins().contains(coin)).mapToLong(OwnOutput::amountSat),
                reserveSat, feeratePerKw);
        PaymentTransaction payment = PaymentTransaction.of(
                selection.without(partsSat, feeratePerKw).keeping(purse, amountSat, reserveSat), partsSat, keys,
                reservedCoins.scripts(), script, amountSat);
        reservedCoins.put(new WalletState.Funded(
                payment.funded(), ChainTransaction.parse(payment.funded().signedTx()), Optional.empty()));
        return payment;
    }

    /**
     * From now on it is published until it is seen. Not before its coins have been looked up: they would be found
     * spent, by itself, and the payment would be made again with others.
     */
    synchronized void willPublish(Bytes32 request, FundedTransaction payment) {
        WalletState.Funded entry = reservedCoins.funded(payment.txid()).orElseThrow(
                () -> new IllegalStateException("the payment was released before it was published"));
        try {
            reservedCoins.put(new WalletState.Funded(payment, ChainTransaction.parse(payment.signedTx()),
                    Optional.of(request)));
        } catch (RuntimeException notKept) {
            // Nobody will publish or release it; that its coins are free the next write says.
            reservedCoins.removeIf(known -> known.equals(entry));
            throw notKept;
        }
    }

    synchronized Optional<FundedTransaction> paid(Bytes32 request, Bytes script, Addresses addresses) {
        return reservedCoins.paid(request, script, addresses);
    }

    /** Our own payments that are in no block: a mempool that had them may have thrown them out, or be lost. */
    synchronized List<WalletState.Funded> toPublish(Set<Bytes32> without) {
        return reservedCoins.funded().stream().filter(entry -> !without.contains(entry.tx().txid()))
                .filter(entry -> entry.publish() && !ledger.isConfirmed(entry.tx().txid()))
                // Where a claim has taken the place of what is lost, the ledger must go on showing the claim.
                .filter(entry -> ledger.has(entry.tx().txid()) || !stranded.isLost(entry.tx().txid())).toList();
    }

    synchronized void adopt(Bytes32 txid) {
        reservedCoins.adopt(txid).ifPresent(ledger::unconfirmed);
    }

    synchronized void forget(Bytes32 txid) {
        reservedCoins.remove(txid); // first: a successor may publish it, and then it stays in the list
        ledger.forget(txid);
    }

    /** See {@link Wallet#remove}. The caller has asked the mempool. */
    synchronized void remove(Bytes32 txid) {
        Optional<WalletState.Funded> entry = reservedCoins.funded(txid);
        if (ledger.isConfirmed(txid) || listener.isMined(txid)) {
            throw new IllegalArgumentException("the transaction is already confirmed, and cannot be removed");
        }
        if (entry.filter(funded -> !funded.isPublishedByWallet()).isPresent()) {
            throw new IllegalArgumentException("the transaction funds a channel, which may still publish it");
        }
        entry.ifPresent(reservedCoins::abandon);
        ledger.remove(txid, child -> reservedCoins.funded(child).isPresent());
    }

    synchronized Optional<KeyPath> path(Bytes script) {
        return keys.path(script);
    }

    /** A transaction that a mempool or a block has had, or that the wallet publishes. */
    synchronized Optional<ChainTransaction> seen(Bytes32 txid) {
        return ledger.raw(txid).map(ChainTransaction::parse);
    }

    synchronized List<FundedTransaction> unseen() {
        return reservedCoins.funded().stream().filter(entry -> !entry.publish())
                .map(WalletState.Funded::funded).filter(entry -> !ledger.has(entry.txid())).toList();
    }

    // --- the fees of claims ---

    synchronized List<FeeInput> feeUtxos() {
        List<FeeInput> usual = feeUtxos(reservedCoins.all());
        if (!FeeCoinSelection.isShort(usual, feeReserve.getAsLong())) {
            return usual;
        }
        // A force close must be able to replace a splice that has taken the wallet's last UTXO.
        List<OwnOutput> ofSplices = reservedCoins.leased().ofSplices().stream().filter(this::isInChain)
                .flatMap(coin -> ledger.own(coin).stream()).toList();
        return Stream.concat(feeUtxos(stranded.keptFromClaims(ledger::isDisplaced)).stream(),
                FeeCoinSelection.of(ofSplices).stream()).distinct().toList();
    }

    private List<FeeInput> feeUtxos(Set<OutPoint> reserved) {
        return Stream.concat(reservedCoins.fees().stream().filter(coin -> isInChain(coin.outPoint())),
                FeeCoinSelection.of(free(reserved)).stream()).toList();
    }

    /** Those that a payment or a lease has. */
    synchronized Set<OutPoint> takenFromClaims(List<FeeInput> wanted) {
        Set<OutPoint> taken = stranded.keptFromClaims(ledger::isDisplaced);
        taken.removeAll(reservedCoins.feeCoins());
        taken.removeAll(reservedCoins.leased().ofSplices());
        taken.retainAll(new HashSet<>(wanted.stream().map(FeeInput::outPoint).toList()));
        return taken;
    }

    /** @return as {@link ReservedCoins#keepForFees} */
    synchronized List<FeeInput> keepForFees(List<FeeInput> wanted) {
        return reservedCoins.keepForFees(wanted);
    }

    // --- coins for programs ---

    /** Which of these cannot be leased by that name. */
    synchronized List<OutPoint> taken(Bytes32 name, List<OutPoint> wanted) {
        Set<OutPoint> free = freeOutPoints(reservedCoins.all());
        return wanted.stream().filter(coin -> !free.contains(coin) && !reservedCoins.leased().has(name, coin)).toList();
    }

    /** @return as {@link #taken}; then nothing has changed */
    synchronized List<OutPoint> lease(Bytes32 name, List<OutPoint> wanted, long untilS) {
        List<OutPoint> taken = taken(name, wanted);
        if (taken.isEmpty()) {
            reservedCoins.leased().put(name, wanted, untilS);
        }
        return taken;
    }

    synchronized void endLease(Bytes32 name, List<OutPoint> leased) {
        reservedCoins.leased().end(name, leased);
    }

    synchronized List<Lease> leases() {
        return reservedCoins.leased().all();
    }

    synchronized void keep(Bytes32 name, FundedTransaction funded) {
        var entry = new WalletState.Funded(funded, ChainTransaction.parse(funded.signedTx()), Optional.empty());
        if (reservedCoins.isMissing(name, entry)) {
            reservedCoins.put(entry);
        }
    }

    private Optional<OwnOutput> own(OutPoint spent, Optional<ChainTransaction> parent) {
        return ledger.own(spent).or(() -> parent.flatMap(from -> ledger.ownIn(from, spent)));
    }

    /** The outputs of others that must be looked up to sign a transaction: none without a taproot input of ours. */
    synchronized List<OutPoint> unknownToSign(ChainTransaction transaction, Optional<ChainTransaction> parent) {
        List<OutPoint> spent = transaction.inputs().stream().map(ChainTransaction.Input::outPoint).toList();
        return spent.stream().flatMap(input -> own(input, parent).stream()).noneMatch(coin -> coin.path().taproot())
                ? List.of() : spent.stream().filter(input -> own(input, parent).isEmpty()
                        && parent.filter(from -> from.txid().equals(input.txid())).isEmpty()).toList();
    }

    /** @param others those of {@link #unknownToSign} */
    synchronized SignTransaction toSign(Bytes transaction, Optional<ChainTransaction> parent,
            Map<OutPoint, TransactionOutput> others) {
        return WitnessSigning.request(transaction, parent, spent -> own(spent, parent), others);
    }

    /** The signed form of a transaction, if it is a funding that was signed before, or has been seen. */
    synchronized Optional<Bytes> signedBefore(Bytes32 txid) {
        return reservedCoins.funded(txid).map(WalletState.Funded::tx).or(() -> seen(txid))
                .filter(tx -> !tx.isUnsigned()).map(ChainTransaction::raw);
    }

    /** Stores the witnesses of a funding that was reserved without them. Any other transaction is ignored. */
    synchronized void signed(ChainTransaction tx) {
        reservedCoins.funded(tx.txid()).filter(entry -> entry.tx().isUnsigned()).ifPresent(entry -> reservedCoins.put(
                new WalletState.Funded(entry.funded().signed(tx.raw()), tx, entry.payment())));
    }
}
