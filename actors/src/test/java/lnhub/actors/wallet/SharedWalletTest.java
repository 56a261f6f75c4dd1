package lnhub.actors.wallet;

import static lnhub.actors.wallet.WalletMember.TIMES;
import static lnhub.actors.wallet.WalletMember.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.cluster.typed.Cluster;
import akka.cluster.typed.Leave;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.SignerFailure;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.WalletTakenOver;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.signer.Rule;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.Estimates;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What processes and the one owner of the wallet tell each other. */
@Tag("proof")
@Timeout(300)
class SharedWalletTest {
    private static final int MOST_HTLCS = 2 * 483;
    private static final Bytes SCRIPT = Bytes.fromHex("0014" + "11".repeat(20));
    private static final Bytes32 PURPOSE = Bytes32.fromHex("a1".repeat(32));

    private final List<WalletMember> processes = new ArrayList<>();

    private WalletMember started(WalletMember process) throws Exception {
        processes.add(process);
        return process.join(processes.getFirst());
    }

    @AfterEach
    void stop() throws Exception {
        for (WalletMember process : processes) {
            process.close();
        }
    }

    private static WalletTimes answerWithin(Duration answer) {
        return new WalletTimes(answer, TIMES.seek(), TIMES.firstPause(), TIMES.longestPause(), TIMES.close());
    }

    private static Throwable failure(CompletionStage<?> stage) throws Exception {
        return get(stage.handle((result, failure) -> failure == null ? null : StageFailure.cause(failure)));
    }

    private static FeeInput feeInput(int number) {
        return new FeeInput(outPoint(number), 1_000, FeeInput.P2WPKH_WITNESS_SIZE);
    }

    /** Each HTLC has a transaction and a UTXO of its own. */
    private static ChannelSweeps sweeps(int htlcs) {
        return new ChannelSweeps(new ChannelRef(PURPOSE), 900_000, new Estimates(2_500, 1_000, 500, 253), SCRIPT, true,
                UnsignedTransaction.DEFAULT_VERSION,
                1_000_000, IntStream.range(0, htlcs).mapToObj(i -> new SweepRequest(outPoint(i), i, 10_000_000,
                        5_000_000, 0, 706, 900_000, 900_080, Optional.empty())).toList(),
                IntStream.range(0, htlcs).mapToObj(i -> new ChannelSweeps.Attempt(PURPOSE, List.of(outPoint(i)),
                        List.of(feeInput(i)), 25_000, 3)).toList());
    }

    private static List<SweepOrder> orders(int htlcs) {
        return IntStream.range(0, htlcs).mapToObj(i -> new SweepOrder(new ChannelRef(PURPOSE), List.of(outPoint(i)),
                List.of(feeInput(i)), 30_000, 25_000, 1)).toList();
    }

    private static OutPoint outPoint(int number) {
        return new OutPoint(Bytes32.fromHex("%064x".formatted(number)), number);
    }

    @Test
    void allProcessesAskTheOneOwner() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        WalletMember two = started(new WalletMember("two"));
        assertThat(get(two.wallet.newAddress())).isEqualTo("one-1");
        assertThat(get(one.wallet.newAddress())).isEqualTo("one-2");
        assertThat(two.opened).isNotDone();
        one.wallet.feeReserve(() -> 7);
        two.wallet.feeReserve(() -> 8);
        assertThat(get(two.wallet.balance())).isEqualTo(new Wallet.Balance(1, 2, 3, 7));
        one.own.funded.add(CompletableFuture.completedFuture(TestWallet.FUNDED));
        assertThat(get(two.wallet.fund(SCRIPT, 5, 253))).isEqualTo(TestWallet.FUNDED);
        one.own.funded.add(CompletableFuture.completedFuture(TestWallet.FUNDED));
        assertThat(get(two.wallet.send(PURPOSE, SCRIPT, 6, 254))).isEqualTo(TestWallet.FUNDED);
        assertThat(get(two.wallet.sent(TestWallet.TXID, SCRIPT))).contains(TestWallet.FUNDED);
        assertThat(get(two.wallet.sent(PURPOSE, SCRIPT))).isEmpty();
        one.own.orders.add(CompletableFuture.completedFuture(orders(2)));
        assertThat(get(two.wallet.sweep(sweeps(2)))).isEqualTo(orders(2));
        assertThat(one.own.asked).containsExactly("fund " + SCRIPT.toHex() + " 5 253",
                "send " + SCRIPT.toHex() + " 6 254", "sweep");
        assertThat(one.own.swept).containsExactly(sweeps(2));
        assertThat(get(two.wallet.signFeeInputs(SCRIPT, Optional.empty())).toHex()).isEqualTo(SCRIPT.toHex() + "ff");
        get(two.wallet.release(TestWallet.TXID));
        assertThat(one.own.released).containsExactly(TestWallet.TXID);
        assertThat(two.wallet.scriptOf(SCRIPT.toHex())).isEqualTo(SCRIPT);
        assertThat(get(two.wallet.lease(PURPOSE, List.of(outPoint(1), outPoint(2)), 77))).containsExactly(outPoint(2));
        get(two.wallet.endLease(PURPOSE, List.of(outPoint(1))));
        assertThat(get(two.wallet.leases())).containsExactly(new Wallet.Lease(PURPOSE, outPoint(2), 77));
        get(two.wallet.keep(PURPOSE, TestWallet.FUNDED));
        assertThat(one.own.asked).last().isEqualTo("keep " + PURPOSE + " " + TestWallet.TXID);
        get(two.wallet.pay(PURPOSE, TestWallet.FUNDED));
        assertThat(one.own.asked).last().isEqualTo("pay " + PURPOSE + " " + TestWallet.TXID);
    }

    @Test
    void chosenCoinsAreToldToTheOwner() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        WalletMember two = started(new WalletMember("two"));
        CoinChoice chosen = new CoinChoice(List.of(outPoint(1)), 6);
        one.own.funded.add(CompletableFuture.completedFuture(TestWallet.FUNDED));
        assertThat(get(two.wallet.fund(SCRIPT, 5, 253, chosen))).isEqualTo(TestWallet.FUNDED);
        one.own.funded.add(CompletableFuture.completedFuture(TestWallet.FUNDED));
        assertThat(get(two.wallet.send(PURPOSE, SCRIPT, 6, 254, chosen))).isEqualTo(TestWallet.FUNDED);
        assertThat(one.own.asked).containsExactly("fund " + SCRIPT.toHex() + " 5 253 6",
                "send " + SCRIPT.toHex() + " 6 254 6");
    }

    @Test
    void failuresKeepTheirKindAndText() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        WalletMember two = started(new WalletMember("two"));
        List<RuntimeException> failures = List.of(new InsufficientFunds(5, 3, 2), new InsufficientFunds(5, 3),
                new IllegalArgumentException("dust"), new IllegalStateException("the network refused the payment"),
                SignerFailure.refused(new SignerAnswer.Refused(Rule.DAILY_BUDGET, "too much")),
                SignerFailure.away("no answer"), new ChainException(ChainException.Kind.BUSY, "starting up"));
        for (RuntimeException failed : failures) {
            one.own.funded.add(CompletableFuture.failedFuture(failed));
            assertThat(failure(two.wallet.fund(SCRIPT, 5, 253))).hasSameClassAs(failed)
                    .hasMessage(failed.getMessage());
        }
        one.own.funded.add(CompletableFuture.failedFuture(failures.getLast()));
        assertThat(failure(two.wallet.send(PURPOSE, SCRIPT, 5, 253))).isInstanceOfSatisfying(ChainException.class,
                chain -> assertThat(chain.kind()).isEqualTo(ChainException.Kind.BUSY));
        one.own.funded.add(CompletableFuture.failedFuture(new UncheckedIOException(new IOException("no disk"))));
        assertThat(failure(two.wallet.send(PURPOSE, SCRIPT, 5, 253))).isInstanceOf(ChainException.class)
                .hasMessageContaining("no disk").hasMessageEndingWith("may have happened or not");
    }

    @Test
    void listsAreAsLongAsTheyAre() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        WalletMember two = started(new WalletMember("two"));
        assertThat(get(two.wallet.utxos())).isEmpty();
        List<Wallet.Coin> coins = new ArrayList<>();
        List<Wallet.FundedTransaction> unseen = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            coins.add(new Wallet.Coin(new Unspent(outPoint(i), i, SCRIPT, i, 1), "bcrt1 address " + i, i % 2 == 0));
        }
        for (int i = 0; i < 20; i++) {
            unseen.add(new Wallet.FundedTransaction(Bytes.wrap(new byte[100_000 + i]), TestWallet.TXID, i, i));
        }
        one.own.coins = coins;
        one.own.unseen = unseen;
        one.own.orders.add(CompletableFuture.completedFuture(orders(MOST_HTLCS)));
        assertThat(get(two.wallet.utxos())).isEqualTo(coins);
        assertThat(get(two.wallet.unseen())).isEqualTo(unseen);
        assertThat(get(two.wallet.sweep(sweeps(MOST_HTLCS)))).isEqualTo(orders(MOST_HTLCS));
    }

    @Test
    void whenTheOwnerDiesTheNextIsAskedForWhatMayBeRepeated() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        WalletMember two = started(new WalletMember("two"));
        CompletionStage<List<SweepOrder>> sweeping = two.wallet.sweep(sweeps(1));
        CompletionStage<Wallet.FundedTransaction> funding = two.wallet.fund(SCRIPT, 5, 253);
        assertThat(List.of(one.own.asked.take(), one.own.asked.take())).hasSize(2);
        two.own.orders.add(CompletableFuture.completedFuture(orders(1)));
        one.die(two);
        assertThat(failure(funding)).isInstanceOf(ChainException.class)
                .hasMessageContaining("may have happened or not");
        assertThat(get(sweeping)).isEqualTo(orders(1));
        assertThat(get(two.wallet.newAddress())).isEqualTo("two-1");
        assertThat(two.own.asked).containsExactly("sweep");
    }

    @Test
    void anOwnerThatLeavesClosesTheWalletBeforeTheNextOpensIt() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        List<Boolean> closedBefore = new ArrayList<>();
        WalletMember two = started(new WalletMember("two", TIMES,
                process -> closedBefore.add(one.own.closed.isDone())));
        assertThat(get(two.wallet.newAddress())).isEqualTo("one-1");
        Cluster cluster = Cluster.get(one.system);
        cluster.manager().tell(Leave.create(cluster.selfMember().address()));
        get(two.opened);
        assertThat(closedBefore).containsExactly(true);
        assertThat(get(two.wallet.newAddress())).isEqualTo("two-1");
    }

    @Test
    void aWalletThatCannotBeOpenedIsTriedAgainAndSaysWhy() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        CompletableFuture<Void> repaired = new CompletableFuture<>();
        WalletMember one = started(new WalletMember("one", TIMES, process -> {
            attempts.incrementAndGet();
            if (!repaired.isDone()) {
                throw new UncheckedIOException("cannot use the wallet", new IOException("it is damaged"));
            }
        }));
        assertThat(failure(one.wallet.newAddress())).isInstanceOf(ChainException.class)
                .hasMessage("the wallet cannot be opened: cannot use the wallet: it is damaged");
        repaired.complete(null);
        get(one.opened);
        assertThat(attempts.get()).isGreaterThan(1);
        while (failure(one.wallet.newAddress()) != null) {
            assertThat(one.isUp()).isTrue();
        }
        assertThat(one.own.keys.get()).isEqualTo(1);
    }

    /** Nobody else opens it while this process lives, and no commitment or HTLC is paid for without it. */
    @Test
    void aWalletIsOpenedAfterAMomentWithoutMemory() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        WalletMember one = started(new WalletMember("one", TIMES, process -> {
            if (attempts.incrementAndGet() == 1) {
                throw new OutOfMemoryError("deliberate");
            }
        }));
        assertThat(one.opened).succeedsWithin(Duration.ofSeconds(20));
    }

    @Test
    void whatWaitsForAnOwnerIsBoundedAndIsToldThatNothingHappened() throws Exception {
        // The first must still wait when the last is made, also after a pause of the machine.
        WalletMember alone = new WalletMember("alone", answerWithin(Duration.ofSeconds(5)));
        processes.add(alone);
        List<CompletionStage<String>> waiting = new ArrayList<>();
        for (int i = 0; i < WalletAsker.MAX_REQUESTS; i++) {
            waiting.add(alone.wallet.newAddress());
        }
        assertThat(failure(alone.wallet.newAddress())).isInstanceOfSatisfying(ChainException.class,
                busy -> assertThat(busy.kind()).isEqualTo(ChainException.Kind.BUSY));
        for (CompletionStage<String> one : waiting) {
            assertThat(failure(one)).isInstanceOf(ChainException.class).hasMessageContaining("nothing has been done");
        }
        alone.join(alone);
        get(alone.opened);
        while (failure(alone.wallet.balance()) != null) {
            assertThat(alone.isUp()).isTrue();
        }
        assertThat(get(alone.wallet.newAddress())).isEqualTo("alone-1");
    }

    @Test
    void coinsThatWereFundedTooLateAreFreeAgain() throws Exception {
        WalletMember one = started(new WalletMember("one", answerWithin(Duration.ofSeconds(3))));
        // On a busy machine the owner may take longer to start than an answer is waited for here.
        while (failure(one.wallet.balance()) != null) {
            assertThat(one.isUp()).isTrue();
        }
        CompletableFuture<Wallet.FundedTransaction> late = new CompletableFuture<>();
        one.own.funded.add(late);
        assertThat(failure(one.wallet.fund(SCRIPT, 5, 253))).isInstanceOf(ChainException.class)
                .hasMessageContaining("may have happened or not");
        CompletableFuture<Wallet.FundedTransaction> sent = new CompletableFuture<>();
        one.own.funded.add(sent);
        assertThat(failure(one.wallet.send(PURPOSE, SCRIPT, 5, 253))).isInstanceOf(ChainException.class);
        sent.complete(new Wallet.FundedTransaction(SCRIPT, PURPOSE, 0, 1));
        late.complete(TestWallet.FUNDED);
        assertThat(one.own.released.poll(60, TimeUnit.SECONDS)).isEqualTo(TestWallet.TXID);
        get(one.wallet.newAddress());
        assertThat(one.own.released).isEmpty();
        CompletableFuture<Wallet.FundedTransaction> chosen = new CompletableFuture<>();
        one.own.funded.add(chosen);
        assertThat(failure(one.wallet.fund(SCRIPT, 5, 253, new CoinChoice(List.of(outPoint(1)), 1))))
                .isInstanceOf(ChainException.class);
        chosen.complete(TestWallet.FUNDED);
        assertThat(one.own.released.poll(60, TimeUnit.SECONDS)).as("coins that the operator has chosen")
                .isEqualTo(TestWallet.TXID);
    }

    @Test
    void anOwnerWhoseWalletWasTakenOverServesNothingMore() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        WalletMember two = started(new WalletMember("two"));
        assertThat(get(two.wallet.newAddress())).isEqualTo("one-1");
        one.own.funded.add(CompletableFuture.failedFuture(new WalletTakenOver()));
        assertThat(failure(two.wallet.fund(SCRIPT, 5, 253))).isInstanceOf(ChainException.class)
                .hasMessageContaining("another process has taken the wallet over");
        assertThat(get(one.takenOver)).isInstanceOf(WalletTakenOver.class);
        assertThat(failure(two.wallet.newAddress())).isInstanceOf(ChainException.class)
                .hasMessageContaining("another process has taken the wallet over");
        get(one.own.closed);
        assertThat(one.own.keys.get()).isEqualTo(1);
    }

    @Test
    void aWalletThatFindsItOutByItselfIsHeard() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        get(one.opened).run();
        assertThat(get(one.takenOver)).isInstanceOf(WalletTakenOver.class);
        assertThat(failure(one.wallet.balance())).isInstanceOf(ChainException.class);
    }

    @Test
    void whoWaitsWhenItIsClosedGetsAnAnswer() throws Exception {
        WalletMember one = started(new WalletMember("one"));
        CompletionStage<?> waiting = one.wallet.fund(SCRIPT, 5, 253);
        one.own.asked.take();
        one.wallet.close();
        assertThat(failure(waiting)).isInstanceOf(ChainException.class)
                .hasMessageContaining("may have happened or not");
        assertThatThrownBy(() -> get(one.wallet.newAddress())).hasCauseInstanceOf(ChainException.class)
                .hasMessageContaining("closed");
    }
}
