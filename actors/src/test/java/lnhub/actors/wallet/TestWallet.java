package lnhub.actors.wallet;

import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** A wallet that answers what its test wants: for funding and for fees from a list, nothing while that is empty. */
final class TestWallet implements Wallet {
    static final Bytes32 TXID = Bytes32.fromHex("77".repeat(32));
    static final FundedTransaction FUNDED = new FundedTransaction(Bytes.fromHex("0200"), TXID, 1, 153);

    final AtomicInteger keys = new AtomicInteger();
    final Queue<CompletionStage<FundedTransaction>> funded = new ConcurrentLinkedQueue<>();
    final Queue<CompletionStage<List<SweepOrder>>> orders = new ConcurrentLinkedQueue<>();
    final Queue<ChannelSweeps> swept = new ConcurrentLinkedQueue<>();
    final LinkedBlockingQueue<String> asked = new LinkedBlockingQueue<>();
    final LinkedBlockingQueue<Bytes32> released = new LinkedBlockingQueue<>();
    final CompletableFuture<Void> closed = new CompletableFuture<>();
    volatile List<Coin> coins = List.of();
    final Queue<Lease> leases = new ConcurrentLinkedQueue<>();
    volatile List<FundedTransaction> unseen = List.of();
    volatile LongSupplier reserve = () -> -1;
    private final String name;

    TestWallet(String name) {
        this.name = name;
    }

    @Override
    public CompletionStage<String> newTaprootAddress() {
        return newAddress().thenApply(address -> address + "-taproot");
    }

    @Override
    public CompletionStage<String> newAddress() {
        return CompletableFuture.completedFuture(name + "-" + keys.incrementAndGet());
    }

    @Override
    public CompletionStage<String> closingAddress() {
        return CompletableFuture.completedFuture(name + "-closing-" + keys.incrementAndGet());
    }

    @Override
    public Bytes scriptOf(String address) {
        throw new AssertionError("no owner is needed for that");
    }

    @Override
    public CompletionStage<Balance> balance() {
        return CompletableFuture.completedFuture(new Balance(1, 2, 3, reserve.getAsLong()));
    }

    @Override
    public CompletionStage<List<Coin>> utxos() {
        return CompletableFuture.completedFuture(coins);
    }

    private static <T> CompletionStage<T> next(Queue<CompletionStage<T>> answers) {
        CompletionStage<T> answer = answers.poll();
        return answer == null ? new CompletableFuture<>() : answer;
    }

    @Override
    public CompletionStage<FundedTransaction> fund(
            Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice from) {
        asked.add("fund " + scriptPubkey.toHex() + " " + amountSat + " " + feeratePerKw
                + (from.isAny() ? "" : " " + from.leastConfirmations()));
        return next(funded);
    }

    @Override
    public CompletionStage<Void> adopt(Bytes32 txid) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> release(Bytes32 txid) {
        released.add(txid);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<List<FundedTransaction>> unseen() {
        return CompletableFuture.completedFuture(unseen);
    }

    @Override
    public CompletionStage<FundedTransaction> send(
            Bytes32 request, Bytes scriptPubkey, long amountSat, int feeratePerKw, CoinChoice from) {
        asked.add("send " + scriptPubkey.toHex() + " " + amountSat + " " + feeratePerKw
                + (from.isAny() ? "" : " " + from.leastConfirmations()));
        return next(funded);
    }

    @Override
    public CompletionStage<Optional<FundedTransaction>> sent(Bytes32 request, Bytes scriptPubkey) {
        return CompletableFuture.completedFuture(request.equals(TXID) ? Optional.of(FUNDED) : Optional.empty());
    }

    @Override
    public CompletionStage<List<SweepOrder>> sweep(ChannelSweeps sweeps) {
        swept.add(sweeps);
        asked.add("sweep");
        return next(orders);
    }

    @Override
    public CompletionStage<Bytes> signFeeInputs(Bytes transaction, Optional<Bytes> parent) {
        return CompletableFuture.completedFuture(Bytes.fromHex(transaction.toHex() + "ff"));
    }

    @Override
    public CompletionStage<List<OutPoint>> lease(Bytes32 name, List<OutPoint> wanted, long untilS) {
        wanted.forEach(coin -> leases.add(new Lease(name, coin, untilS)));
        return CompletableFuture.completedFuture(wanted.subList(1, wanted.size()));
    }

    @Override
    public CompletionStage<Void> endLease(Bytes32 name, List<OutPoint> leased) {
        leases.removeIf(lease -> lease.name().equals(name) && leased.contains(lease.coin()));
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<List<Lease>> leases() {
        return CompletableFuture.completedFuture(List.copyOf(leases));
    }

    @Override
    public CompletionStage<Void> keep(Bytes32 name, FundedTransaction transaction) {
        asked.add("keep " + name + " " + transaction.txid());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public CompletionStage<Void> pay(Bytes32 name, FundedTransaction transaction) {
        asked.add("pay " + name + " " + transaction.txid());
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void feeReserve(LongSupplier sat) {
        reserve = sat;
    }

    @Override
    public void close() {
        closed.complete(null);
    }
}
