package lnhub.actors.rpc;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Has some confirmed coins; every transaction costs the same. An address is "bcrt1" and its script in hex. */
public final class FakeWallet implements Wallet {
    static final long FEE_SAT = 153;

    /** How many were handed out. */
    final AtomicInteger addresses = new AtomicInteger();
    /** Whose coins are locked. */
    public final Set<Bytes32> held = ConcurrentHashMap.newKeySet();
    final List<FundedTransaction> unseen = new CopyOnWriteArrayList<>();
    final List<FundedTransaction> paid = new CopyOnWriteArrayList<>();
    /** How often somebody asked for these. */
    final AtomicInteger looks = new AtomicInteger();
    /** After how many of these looks the coins of a transaction were free again. */
    final Map<Bytes32, Integer> freeAfter = new ConcurrentHashMap<>();
    volatile List<Coin> coins = List.of();
    /** When it says which coins it has: those of the moment at which it was asked. */
    volatile CompletableFuture<Void> answers = CompletableFuture.completedFuture(null);
    volatile CompletableFuture<Void> listsLeases = CompletableFuture.completedFuture(null);
    /** When it says what it has in all. */
    volatile CompletableFuture<Void> counts = CompletableFuture.completedFuture(null);
    /** When it says that it has too little for a payment. */
    volatile CompletableFuture<Void> refuses = CompletableFuture.completedFuture(null);
    final List<Lease> leases = new CopyOnWriteArrayList<>();
    /** Coins that look free and are not. */
    final Set<OutPoint> immature = ConcurrentHashMap.newKeySet();
    volatile long feeReserveSat;
    private volatile LongSupplier feeReserve = () -> feeReserveSat;
    volatile long confirmedSat = 50_000;
    /** What {@link #fund} has. */
    volatile long fundableSat = Long.MAX_VALUE;
    volatile long lastSentSat;
    private final Map<Bytes32, FundedTransaction> sent = new ConcurrentHashMap<>();
    /** Which coins were to pay last. */
    volatile CoinChoice lastChoice = CoinChoice.ANY;
    /** Whether the chain takes a payment and then says nothing: it may be on its way, or be published later. */
    volatile boolean chainIsSilent;
    /** Whether it still reads the chain: nobody waits so long for an answer, and it does later what it was asked. */
    volatile boolean readsTheChain;
    volatile boolean signsAtPublication;
    /** What the signer says to setting a funding's cost aside. */
    volatile CompletableFuture<Void> reserves = CompletableFuture.completedFuture(null);

    /** These are all that it has, confirmed and free. */
    void holds(int count, long eachSat, Bytes script) {
        coins = IntStream.range(0, count).mapToObj(index -> new Coin(
                new Unspent(new OutPoint(TestStates.bytes32(80), index), eachSat, script, 590, 11), "bcrt1q", false))
                .toList();
        confirmedSat = count * eachSat;
    }

    @Override
    public CompletionStage<String> newTaprootAddress() {
        return newAddress().thenApply(address -> address + "-taproot");
    }

    @Override
    public CompletionStage<String> newAddress() {
        addresses.incrementAndGet();
        return CompletableFuture.completedFuture("bcrt1" + TestStates.CLOSE_SCRIPT.toHex());
    }

    @Override
    public CompletionStage<String> closingAddress() {
        return newAddress();
    }

    @Override
    public Bytes scriptOf(String address) {
        if (!address.startsWith("bcrt1")) {
            throw new IllegalArgumentException("\"" + address + "\" is no regtest address");
        }
        return Bytes.fromHex(address.substring(5));
    }

    @Override
    public CompletionStage<Balance> balance() {
        long leasedSat = coins.stream().map(Coin::output)
                .filter(coin -> leases.stream().anyMatch(lease -> lease.coin().equals(coin.outPoint())))
                .mapToLong(Unspent::amountSat).sum();
        Balance now = new Balance(confirmedSat - leasedSat, 7, 9, feeReserve.getAsLong());
        return counts.thenApply(counted -> now);
    }

    @Override
    public CompletionStage<List<Coin>> utxos() {
        List<Coin> now = coins;
        return answers.thenApply(answered -> now);
    }

    @Override
    public CompletionStage<FundedTransaction> fund(
            Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice from) {
        if (amountSat + FEE_SAT > fundableSat) {
            return CompletableFuture.failedFuture(new InsufficientFunds(amountSat + FEE_SAT, fundableSat));
        }
        lastChoice = from;
        FundedTransaction funded = new FundedTransaction(Bytes.EMPTY, TestStates.bytes32(6), 0, FEE_SAT);
        held.add(funded.txid());
        return CompletableFuture.completedFuture(funded);
    }

    @Override
    public boolean signsAtPublication() {
        return signsAtPublication;
    }

    @Override
    public CompletionStage<Void> adopt(Bytes32 txid) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> release(Bytes32 txid) {
        freeAfter.putIfAbsent(txid, looks.get());
        held.remove(txid);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<List<FundedTransaction>> unseen() {
        List<FundedTransaction> now = List.copyOf(unseen);
        looks.incrementAndGet();
        return CompletableFuture.completedFuture(now);
    }

    @Override
    public CompletionStage<FundedTransaction> send(
            Bytes32 request, Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice from) {
        if (amountSat + FEE_SAT > confirmedSat) {
            InsufficientFunds lacking = new InsufficientFunds(amountSat + FEE_SAT, confirmedSat);
            return refuses.thenCompose(now -> CompletableFuture.failedFuture(lacking));
        }
        lastSentSat = amountSat;
        lastChoice = from;
        if (chainIsSilent || readsTheChain) {
            return CompletableFuture.failedFuture(new ChainException(ChainException.Kind.UNREACHABLE, "no answer"));
        }
        FundedTransaction payment = new FundedTransaction(Bytes.EMPTY, TestStates.bytes32(5), 0, FEE_SAT);
        sent.put(request, payment);
        return CompletableFuture.completedFuture(payment);
    }

    @Override
    public CompletionStage<Optional<FundedTransaction>> sent(Bytes32 request, Bytes scriptPubkey) {
        return readsTheChain
                ? CompletableFuture.failedFuture(new ChainException(ChainException.Kind.UNREACHABLE, "no answer"))
                : CompletableFuture.completedFuture(Optional.ofNullable(sent.get(request)));
    }

    @Override
    public CompletionStage<List<SweepOrder>> sweep(ChannelSweeps sweeps) {
        throw new AssertionError("not asked by the API");
    }

    /** Gives a signature and a key to whatever has no witness, once there are leases; else it leaves all as it is. */
    @Override
    public CompletionStage<Bytes> signFeeInputs(Bytes transaction, Optional<Bytes> parent) {
        return CompletableFuture.completedFuture(leases.isEmpty() ? transaction : FakeSigner.sign(transaction));
    }

    @Override
    public CompletionStage<List<OutPoint>> lease(Bytes32 name, List<OutPoint> wanted, long untilS) {
        List<OutPoint> taken = wanted.stream().filter(coin -> immature.contains(coin) || leases.stream().anyMatch(
                lease -> lease.coin().equals(coin) && !lease.name().equals(name))).toList();
        if (taken.isEmpty()) {
            endLease(name, wanted);
            wanted.forEach(coin -> leases.add(new Lease(name, coin, untilS)));
            coins = coins.stream().map(coin -> new Coin(coin.output(), coin.address(),
                    coin.locked() || wanted.contains(coin.output().outPoint()))).toList();
        }
        return CompletableFuture.completedFuture(taken);
    }

    @Override
    public CompletionStage<Void> endLease(Bytes32 name, List<OutPoint> leased) {
        List<Lease> ended = leases.stream()
                .filter(lease -> lease.name().equals(name) && leased.contains(lease.coin())).toList();
        leases.removeAll(ended);
        List<OutPoint> free = ended.stream().map(Lease::coin).filter(coin -> !isKept(coin)).toList();
        coins = coins.stream().map(coin -> new Coin(coin.output(), coin.address(),
                coin.locked() && !free.contains(coin.output().outPoint()))).toList();
        return CompletableFuture.completedFuture(null);
    }

    private boolean isKept(OutPoint coin) {
        return unseen.stream().anyMatch(kept -> held.contains(kept.txid()) && !kept.signedTx().isEmpty()
                && ChainTransaction.parse(kept.signedTx()).inputSpending(coin).isPresent());
    }

    @Override
    public CompletionStage<List<Lease>> leases() {
        return listsLeases.thenApply(_ -> List.copyOf(leases));
    }

    @Override
    public CompletionStage<Void> keep(Bytes32 name, FundedTransaction transaction) {
        return reserves.thenRun(() -> {
            held.add(transaction.txid());
            unseen.add(transaction);
        });
    }

    @Override
    public CompletionStage<Void> pay(Bytes32 name, FundedTransaction transaction) {
        if (chainIsSilent) {
            return CompletableFuture.failedFuture(new ChainException(ChainException.Kind.UNREACHABLE, "no answer"));
        }
        if (sent.putIfAbsent(name, transaction) == null) {
            paid.add(transaction);
        }
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void feeReserve(LongSupplier sat) {
        feeReserve = sat;
    }

    @Override
    public void close() {
    }
}
