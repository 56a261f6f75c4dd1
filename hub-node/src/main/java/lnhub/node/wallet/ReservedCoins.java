package lnhub.node.wallet;

import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.actors.BriefFailure;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.wallet.WalletState.Funded;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a wallet's coins are reserved for: transactions that it made and that are not buried yet, and the fees of
 * claims. Each change is stored before it counts; one that could not be stored did not happen. For one
 * thread at a time.
 */
final class ReservedCoins {
    /** What is so deep needs no reservation any more: the chain itself says that its coins are spent. */
    static final int BURIED = 6;
    private static final Logger LOG = LoggerFactory.getLogger(ReservedCoins.class);
    /** A transaction that has lacked a coin for so many blocks is given up. */
    static final int ABANDONED = 144;
    private static final int MAX_FUNDED = 10_000;
    /** The oldest give way. */
    private static final int MAX_SIGNED = 5_000;

    private final WalletState state;
    private final Supplier<WalletState.Own> own;
    private final Map<Bytes32, Funded> funded = new LinkedHashMap<>();
    private final PaidRequests paid;
    private final LeasedCoins leased;
    private final SequencedSet<Bytes32> signed = new LinkedHashSet<>();
    private List<FeeInput> fees;
    private boolean isStored = true;

    /** @param own asked for with each save */
    ReservedCoins(WalletState state, WalletState.Content content, Supplier<WalletState.Own> own) {
        this(state, content, own, InstantSource.system());
    }

    ReservedCoins(WalletState state, WalletState.Content content, Supplier<WalletState.Own> own,
            InstantSource clock) {
        this.state = state;
        this.own = own;
        content.funded().forEach(entry -> funded.put(entry.tx().txid(), entry));
        // The store has them by purpose, as earlier releases kept them.
        this.fees = content.fees().values().stream().flatMap(List::stream).distinct().toList();
        this.paid = new PaidRequests(content.paid());
        signed.addAll(content.signed());
        this.leased = new LeasedCoins(clock, content.leases(), this::save);
    }

    LeasedCoins leased() {
        return leased;
    }

    /** All coins that are kept for fees or leased. */
    Set<OutPoint> promised() {
        Set<OutPoint> coins = feeCoins();
        coins.addAll(leased.coins());
        return coins;
    }

    /** What transactions of the wallet spend that are not buried yet. */
    Set<OutPoint> spent() {
        Set<OutPoint> coins = new HashSet<>();
        funded.values().forEach(entry -> coins.addAll(inputs(entry)));
        return coins;
    }

    /** Both together. */
    Set<OutPoint> all() {
        Set<OutPoint> coins = promised();
        coins.addAll(spent());
        return coins;
    }

    void save() {
        isStored = false;
        state.write(new WalletState.Content(own.get(), List.copyOf(funded.values()),
                fees.isEmpty() ? Map.of() : Map.of(Bytes32.ZEROES, fees), paid.all(), leased.all(),
                List.copyOf(signed)));
        isStored = true;
    }

    /** @throws lnhub.actors.chain.WalletTakenOver when another process has taken the wallet over */
    void requireHeld() {
        state.requireHeld();
    }

    /** What is not stored is not so: a caller who was told of the failure may try again. */
    private void saveOr(Runnable undo) {
        try {
            save();
        } catch (RuntimeException failed) {
            undo.run();
            throw failed;
        }
    }

    // --- funded transactions ---

    Collection<Funded> funded() {
        return Collections.unmodifiableCollection(funded.values());
    }

    Optional<Funded> funded(Bytes32 txid) {
        return Optional.ofNullable(funded.get(txid));
    }

    static List<OutPoint> inputs(Funded entry) {
        return entry.tx().inputs().stream().map(ChainTransaction.Input::outPoint).toList();
    }

    /** What they all pay to. */
    Stream<Bytes> scripts() {
        return funded.values().stream().flatMap(entry -> entry.tx().outputs().stream())
                .map(TransactionOutput::scriptPubkey);
    }

    void requireRoom() {
        if (funded.size() >= MAX_FUNDED) {
            throw new IllegalStateException(MAX_FUNDED + " funded transactions wait to confirm or to be released");
        }
    }

    /**
     * Whether a transaction of somebody who has leased its coins is to be added: not when it is there already.
     *
     * @throws IllegalArgumentException when not all of them are leased by that name
     */
    boolean isMissing(Bytes32 name, Funded entry) {
        if (funded.containsKey(entry.tx().txid())) {
            return false;
        }
        if (!inputs(entry).stream().allMatch(coin -> leased.has(name, coin))) {
            throw new IllegalArgumentException("the coins of transaction " + entry.tx().txid().reversed()
                    + " are not leased any more");
        }
        requireRoom();
        return true;
    }

    /** Adds it, or takes the place of what was known of the same transaction. */
    void put(Funded entry) {
        Bytes32 txid = entry.tx().txid();
        Funded before = funded.put(txid, entry);
        paid.add(entry);
        saveOr(() -> {
            funded.remove(txid);
            paid.remove(entry);
            if (before != null) {
                funded.put(txid, before);
            }
        });
        paid.forgetOldest();
    }

    /** From now on it counts as published. @return the transaction, where that is new */
    Optional<ChainTransaction> adopt(Bytes32 txid) {
        Optional<Funded> known = funded(txid).filter(entry -> !entry.publish());
        known.ifPresent(entry -> put(new Funded(entry.funded(), entry.tx(), Optional.of(Funded.ADOPTED))));
        return known.map(Funded::tx);
    }

    /**
     * What was paid for this request, if anything was. A write that failed may have kept it: the next one decides.
     *
     * @throws IllegalArgumentException when its id was used for another payment, or for one that was beaten
     */
    Optional<FundedTransaction> paid(Bytes32 request, Bytes script, Addresses addresses) {
        if (!isStored && !paid.has(request)) {
            save();
        } else if (!paid.has(request)) {
            requireHeld(); // a successor may have paid it
        }
        return paid.find(request, script, addresses);
    }

    /** A write that fails may have taken a payment's name, so it is not made later. @return what was known of it */
    Optional<Funded> remove(Bytes32 txid) {
        Funded entry = funded.remove(txid);
        if (entry != null && entry.isPublishedByWallet()) {
            paid.remove(entry);
            save();
        } else if (entry != null) {
            saveOr(() -> funded.put(txid, entry));
        }
        return Optional.ofNullable(entry);
    }

    /**
     * One of its coins is spent for good. That is not stored yet.
     *
     * @param mined whether by this transaction, and not by another
     */
    void bury(Funded entry, boolean mined) {
        isStored = false;
        funded.remove(entry.tx().txid());
        if (!mined) {
            paid.beaten(entry);
            LOG.warn("no block can have transaction {}: another has spent its coin", entry.tx().txid().reversed());
        }
    }

    /** @return whether any was */
    boolean removeIf(Predicate<Funded> which) {
        return funded.values().removeIf(which);
    }

    /** Frees its coins. Its request id stays used. */
    void abandon(Funded entry) {
        funded.remove(entry.tx().txid());
        paid.removed(entry, true);
        saveOr(() -> {
            funded.put(entry.tx().txid(), entry);
            paid.removed(entry, false);
        });
    }

    /** Its request stays known as paid. */
    void forgetStranded(Funded entry) {
        Bytes32 txid = entry.tx().txid();
        if (funded.remove(txid, entry)) {
            saveOr(() -> funded.put(txid, entry));
            LOG.warn("transaction {} is given up and its coins are free: one of them is gone for good."
                    + " Its request id still finds it: see whether a block has it", txid.reversed());
        }
    }

    // --- what was signed for others to publish ---

    List<Bytes32> signed() {
        return List.copyOf(signed);
    }

    /** A claim does not wait for the store: then this goes there with the next change or block. */
    void signed(Bytes32 txid) {
        boolean known = signed.contains(txid);
        signed.addLast(txid);
        if (signed.size() > MAX_SIGNED) {
            signed.removeFirst();
        }
        if (!known) {
            isStored = false;
            storeSigned();
        }
    }

    /** To be called with each block: also for what was buried. */
    void storeSigned() {
        try {
            if (!isStored) {
                save();
            }
        } catch (UncheckedIOException away) {
            LOG.warn("it is not stored yet what was signed or buried: {}", new BriefFailure(away));
        }
    }

    /** Stored with the next change. */
    void forgetSigned(Bytes32 txid) {
        signed.remove(txid);
    }

    // --- the fees of claims ---

    /** All coins kept for fees. */
    Set<OutPoint> feeCoins() {
        return new HashSet<>(fees.stream().map(FeeInput::outPoint).toList());
    }

    List<FeeInput> fees() {
        return fees;
    }

    /** These, and no others. @return the coins that are free again, as far as nothing spends them */
    List<FeeInput> keepForFees(List<FeeInput> coins) {
        List<FeeInput> before = fees;
        Set<FeeInput> now = new HashSet<>(coins);
        if (!now.equals(new HashSet<>(before))) {
            fees = List.copyOf(coins);
            saveOr(() -> fees = before);
        }
        return before.stream().filter(coin -> !now.contains(coin)).toList();
    }
}
