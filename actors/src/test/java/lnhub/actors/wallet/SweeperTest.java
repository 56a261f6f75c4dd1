package lnhub.actors.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Unmined;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ClaimRequest.Unconfirmed;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.Estimates;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver of the real planner, between a scripted wallet and a scripted mempool. */
class SweeperTest {
    private static final int HEIGHT = 800_000;
    private static final int LATE = HEIGHT + 60;
    private static final int SOON = HEIGHT + 5;
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + "11".repeat(20));
    private static final Bytes32 WAITING = id(99);
    private static final ChainException AWAY = new ChainException(ChainException.Kind.UNREACHABLE, "deliberate");

    /** What the wallet was told to keep, a list for each round. */
    private final BlockingQueue<List<FeeInput>> kept = new LinkedBlockingQueue<>();
    private final Semaphore begun = new Semaphore(0);
    private volatile CompletableFuture<List<FeeInput>> utxos = CompletableFuture.completedFuture(List.of(utxo(1)));
    private volatile CompletableFuture<Set<OutPoint>> taken = CompletableFuture.completedFuture(Set.of());
    private volatile CompletableFuture<List<ChainTransaction>> mempool = CompletableFuture.completedFuture(List.of());
    private volatile long descendantsFeeSat;
    private volatile Instant now = Instant.EPOCH;
    private Sweeper sweeper = sweeper(Duration.ZERO);

    private Sweeper sweeper(Duration firstRoundAfter) {
        Unconfirmed paid = new Unconfirmed(1_200, 400);
        Chain chain = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (_, method, _) -> method.getName().equals("unconfirmedSpends") ? mempool
                        : CompletableFuture.completedFuture(Optional.of(new Unmined(paid, paid, descendantsFeeSat))));
        return new Sweeper(chain, new FeeUtxos() {
            @Override
            public CompletionStage<List<FeeInput>> feeUtxos() {
                CompletionStage<List<FeeInput>> answer = utxos;
                begun.release();
                return answer;
            }

            @Override
            public CompletionStage<Set<OutPoint>> keepForFees(List<FeeInput> wanted) {
                CompletionStage<Set<OutPoint>> answer = taken;
                kept.add(wanted);
                return answer;
            }
        }, () -> now, firstRoundAfter);
    }

    private static Bytes32 id(int number) {
        return Bytes32.fromHex("%064x".formatted(number));
    }

    private static FeeInput utxo(int number) {
        return new FeeInput(new OutPoint(id(100), number), 200_000, FeeInput.P2WPKH_WITNESS_SIZE);
    }

    private static OutPoint htlc(int channel) {
        return new OutPoint(id(channel), 0);
    }

    private static ChannelSweeps list(int channel, int deadline, ChannelSweeps.Attempt... attempts) {
        return list(channel, List.of(new SweepRequest(htlc(channel), 0, 500_000, 250_000, 0, 706, 0, deadline,
                Optional.empty())), attempts);
    }

    private static ChannelSweeps list(int channel, List<SweepRequest> requests, ChannelSweeps.Attempt... attempts) {
        return new ChannelSweeps(new ChannelRef(id(channel)), HEIGHT, Estimates.of(_ -> 2_500, 253), SCRIPT, true,
                UnsignedTransaction.DEFAULT_VERSION, 0,
                requests, List.of(attempts));
    }

    private void mempoolSpends(OutPoint first, FeeInput utxo) {
        mempool = CompletableFuture.completedFuture(List.of(new ChainTransaction(WAITING, 2,
                List.of(new ChainTransaction.Input(first, 0, List.of()),
                        new ChainTransaction.Input(utxo.outPoint(), 0, List.of())), List.of(), 0, Bytes.EMPTY)));
    }

    private static <T> T get(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    private List<FeeInput> keptNext() throws InterruptedException {
        return kept.poll(60, TimeUnit.SECONDS);
    }

    @Test
    void oneRoundAnswersAllWhoAskedDuringTheOneBefore() throws Exception {
        utxos = new CompletableFuture<>();
        CompletionStage<List<SweepOrder>> first = sweeper.sweep(list(1, SOON));
        assertThat(begun.tryAcquire(60, TimeUnit.SECONDS)).isTrue();
        List<CompletionStage<List<SweepOrder>>> answers =
                List.of(first, sweeper.sweep(list(2, LATE)), sweeper.sweep(list(3, LATE)));
        utxos.complete(List.of(utxo(1), utxo(2), utxo(3)));

        for (int channel = 1; channel <= answers.size(); channel++) {
            assertThat(get(answers.get(channel - 1))).flatExtracting(SweepOrder::outputs)
                    .containsExactly(htlc(channel));
        }
        assertThat(kept).containsExactly(List.of(utxo(1)), List.of(utxo(1), utxo(2), utxo(3)));
    }

    @Test
    void theFirstRoundWaitsForTheUrgentChannel() throws Exception {
        long began = System.nanoTime();
        Duration wait = Duration.ofSeconds(1);
        sweeper = sweeper(wait);
        CompletionStage<List<SweepOrder>> patient;
        CompletionStage<List<SweepOrder>> urgent;
        // No round begins meanwhile, however busy the machine is.
        synchronized (sweeper) {
            patient = sweeper.sweep(list(1, LATE));
            urgent = sweeper.sweep(list(2, SOON));
        }
        assertThat(get(urgent)).flatExtracting(SweepOrder::utxos).containsExactly(utxo(1));
        assertThat(get(patient)).isEmpty();
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(wait);
    }

    @ParameterizedTest(name = "after {0} s, forgotten: {1}")
    @CsvSource({"120, false", "121, true", "-121, true"})
    void aListThatIsNotRepeatedIsForgotten(int seconds, boolean forgotten) throws Exception {
        assertThat(get(sweeper.sweep(list(1, SOON)))).hasSize(1);
        now = now.plusSeconds(seconds);
        assertThat(get(sweeper.sweep(list(2, LATE)))).hasSize(forgotten ? 1 : 0);
    }

    @Test
    void anEmptyListFreesItsUtxos() throws Exception {
        get(sweeper.sweep(list(1, SOON)));
        assertThat(get(sweeper.sweep(list(1, List.of())))).isEmpty();
        assertThat(kept).containsExactly(List.of(utxo(1)), List.of());
    }

    @Test
    void aBlockFreesWhatAnEarlierOwnerKeptUnlessTheMempoolSpendsIt() throws Exception {
        utxos = CompletableFuture.completedFuture(List.of(utxo(1), utxo(2)));
        mempoolSpends(htlc(1), utxo(2));
        sweeper.newBlock();
        assertThat(keptNext()).containsExactly(utxo(2));
        mempool = CompletableFuture.completedFuture(List.of());
        sweeper.newBlock();
        assertThat(keptNext()).isEmpty();
    }

    @Test
    void aBlockFreesWhatWasKeptWithoutAnAnswer() throws Exception {
        get(sweeper.sweep(list(1, List.of())));
        taken = CompletableFuture.failedFuture(AWAY);
        assertThatThrownBy(() -> get(sweeper.sweep(list(1, SOON)))).hasCause(AWAY);
        kept.clear();
        now = now.plusSeconds(600);
        sweeper.newBlock();
        assertThat(keptNext()).isEmpty();
    }

    @ParameterizedTest(name = "the payment is in the mempool: {0}")
    @ValueSource(booleans = {false, true})
    void anOrderWhoseUtxoAPaymentTookIsWithheld(boolean published) throws Exception {
        taken = CompletableFuture.completedFuture(Set.of(utxo(1).outPoint()));
        if (published) {
            mempoolSpends(utxo(2).outPoint(), utxo(1));
        }
        assertThat(get(sweeper.sweep(list(1, SOON)))).isEmpty();
        utxos = CompletableFuture.completedFuture(List.of(utxo(3)));
        assertThat(get(sweeper.sweep(list(1, SOON)))).flatExtracting(SweepOrder::utxos).containsExactly(utxo(3));
    }

    @Test
    void aClaimThatHasDisplacedAPaymentIsStillBumped() throws Exception {
        utxos = CompletableFuture.completedFuture(List.of());
        taken = CompletableFuture.completedFuture(Set.of(utxo(1).outPoint()));
        mempoolSpends(htlc(1), utxo(1));
        assertThat(get(sweeper.sweep(list(1, SOON, new ChannelSweeps.Attempt(WAITING, List.of(htlc(1)),
                List.of(utxo(1)), 333, 1))))).flatExtracting(SweepOrder::utxos).containsExactly(utxo(1));
    }

    @ParameterizedTest(name = "the rival's descendants pay {0} sat")
    @CsvSource({"0, false", "300000, true"})
    void aClaimThatCannotOutbidAPinLeavesTheUtxoToAnother(long feeSat, boolean leaves) throws Exception {
        descendantsFeeSat = feeSat;
        mempoolSpends(htlc(1), utxo(2));
        assertThat(get(sweeper.sweep(list(1, SOON)))).hasSize(leaves ? 0 : 1);
        assertThat(get(sweeper.sweep(list(2, LATE)))).hasSize(leaves ? 1 : 0);
    }

    @ParameterizedTest(name = "it fails to keep: {0}")
    @ValueSource(booleans = {false, true})
    void aFailingWalletFailsOnlyThatRound(boolean keeping) throws Exception {
        if (keeping) {
            taken = CompletableFuture.failedFuture(AWAY);
        } else {
            utxos = CompletableFuture.failedFuture(AWAY);
        }
        assertThatThrownBy(() -> get(sweeper.sweep(list(1, SOON)))).hasCause(AWAY);
        taken = CompletableFuture.completedFuture(Set.of());
        utxos = CompletableFuture.completedFuture(List.of(utxo(1)));
        assertThat(get(sweeper.sweep(list(1, SOON)))).hasSize(1);
    }

    @ParameterizedTest(name = "it pays {0} sat/kW and has waited {1} blocks, bumped: {2}")
    @CsvSource({"2500, 0, false", "5000, 0, false", "5000, 12, true"})
    void aFailingMempoolIsPresumedToHaveOurClaims(long feeratePerKw, int waited, boolean bumped) throws Exception {
        mempool = CompletableFuture.failedFuture(AWAY);
        List<SweepOrder> orders = get(sweeper.sweep(list(1, LATE, new ChannelSweeps.Attempt(WAITING, List.of(htlc(1)),
                List.of(utxo(1)), feeratePerKw, waited))));
        assertThat(orders).hasSize(bumped ? 1 : 0).allMatch(order -> order.feeratePerKw() > feeratePerKw);
        assertThat(kept).containsExactly(List.of(utxo(1)));
    }

    @Test
    void aFailingMempoolKeepsNoFirstClaimBack() throws Exception {
        mempool = CompletableFuture.failedFuture(AWAY);
        assertThat(get(sweeper.sweep(list(1, SOON)))).flatExtracting(SweepOrder::utxos).containsExactly(utxo(1));
        mempoolSpends(htlc(1), utxo(1));
        assertThat(get(sweeper.sweep(list(1, List.of())))).isEmpty();
        assertThat(kept).as("the next round reads it again").containsExactly(List.of(utxo(1)), List.of(utxo(1)));
    }
}
