package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Tip;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.channel.CoinTurns;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** A wallet that takes its time has one coin: it is for the claim that a channel asks for first. */
@Isolated("it counts lines of the log, which all tests share")
class FirstAskedFirstTest {
    private static final Bytes32 DUE = Bytes32.fromHex("a1".repeat(32));
    private static final Bytes32 EXPIRED = Bytes32.fromHex("a2".repeat(32));
    private static final int TICKS_OF_AN_HOUR = 720;

    private final CompletableFuture<Bytes> script = new CompletableFuture<>();
    private final List<Object> asked = new ArrayList<>();
    private final List<CompletableFuture<List<FeeInput>>> answers = new ArrayList<>();
    private final List<Object> released = new ArrayList<>();
    private final Semaphore releases = new Semaphore(0);
    private final List<Command> told = new ArrayList<>();
    private final ChainView view = new ChainView(new Tip(800_000, Bytes32.ZEROES),
            new FeeRates(new TreeMap<>(Map.of(1, 253)), 253), InstantSource.system(), Duration.ofHours(1));
    private final ChannelServices services = new ChannelServices(null, null,
            new ChannelServices.ChainAccess(view, null, null, wallet()),
            new ChannelServices.Surroundings(null, null, null, new LocalChannelEntities(), null, null), null);
    private final OnChainEffects effects = new OnChainEffects(new ChannelRef(Bytes32.ZEROES), services, told::add);

    private Wallet wallet() {
        return (Wallet) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Wallet.class},
                (proxy, method, arguments) -> {
                    if (method.getName().equals("closingScript")) {
                        return script;
                    }
                    if (method.getName().equals("releaseFees")) {
                        released.add(arguments[0]);
                        releases.release();
                    }
                    asked.add(arguments[0]);
                    answers.add(new CompletableFuture<>());
                    return answers.getLast();
                });
    }

    private void ask(Bytes32 purpose) {
        effects.run(new Effect.ReserveCoins(purpose, 1_000, 253, CoinTurns.Need.OTHER, 0));
    }

    private void answer() {
        script.complete(Bytes.fromHex("0014" + "00".repeat(20)));
        for (int i = 0; i < answers.size(); i++) {
            answers.get(i).complete(List.of());
        }
    }

    @Test
    void coinsAreAskedForInTheOrderOfTheClaims() {
        ask(DUE);
        ask(EXPIRED);
        answer();
        assertThat(asked).containsExactly(DUE, EXPIRED);
    }

    @ParameterizedTest
    @CsvSource({"5000, true", "4000000, false"})
    void whileWhatIsDueLacksACoinAnotherChannelAsksForNoneForLess(long expiredSat, boolean waits) {
        script.complete(Bytes.fromHex("0014" + "00".repeat(20)));
        effects.run(new Effect.ReserveCoins(DUE, 1_000, 253, CoinTurns.Need.DUE, 3_000_000));
        answers.getLast().completeExceptionally(new InsufficientFunds(1_000, 0));
        new OnChainEffects(new ChannelRef(EXPIRED), services, told::add)
                .run(new Effect.ReserveCoins(EXPIRED, 1_000, 253, CoinTurns.Need.EXPIRED, expiredSat));
        released.forEach(asked::remove);
        assertThat(asked.contains(EXPIRED)).isNotEqualTo(waits);
    }

    /** The request may be older than a transaction that was made with the coins that the channel was told of. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    void whatMustWaitGivesBackOnlyCoinsOfWhichItHasNotHeard(boolean heard) {
        Effect.ReserveCoins expired = new Effect.ReserveCoins(EXPIRED, 1_000, 253, CoinTurns.Need.EXPIRED, 5_000);
        if (heard) {
            effects.run(expired);
        }
        answer();
        effects.run(new Effect.ReserveCoins(DUE, 1_000, 253, CoinTurns.Need.DUE, 3_000_000));
        answers.getLast().completeExceptionally(new InsufficientFunds(1_000, 0));
        effects.run(expired);
        assertThat(released).isEqualTo(heard ? List.of() : List.of(EXPIRED));
    }

    /** It may be pinned unseen. The wallet forgets with each block which claims do not want their coins. */
    @Test
    void whatIsOverdueGivesItsCoinsBackAsLongAsWhatIsDueLacksThem() throws InterruptedException {
        Effect.ReserveCoins overdue = new Effect.ReserveCoins(EXPIRED, 1_000, 253, CoinTurns.Need.OVERDUE, 5_000);
        effects.run(overdue);
        answer();
        effects.run(new Effect.ReserveCoins(DUE, 1_000, 253, CoinTurns.Need.DUE, 3_000_000));
        answers.getLast().completeExceptionally(new InsufficientFunds(1_000, 0));
        effects.run(overdue);
        effects.run(overdue);
        assertThat(releases.tryAcquire(2, 10, TimeUnit.SECONDS)).as("given back each time").isTrue();
    }

    /** After a crash the wallet may be away for both: that is why the due one has had no coin. */
    @Test
    void whatMustWaitGivesBackAgainWhereTheWalletHasNotHeardIt() throws InterruptedException {
        Effect.ReserveCoins expired = new Effect.ReserveCoins(EXPIRED, 1_000, 253, CoinTurns.Need.EXPIRED, 5_000);
        answer();
        effects.run(new Effect.ReserveCoins(DUE, 1_000, 253, CoinTurns.Need.DUE, 3_000_000));
        answers.getLast().completeExceptionally(new IllegalStateException("the wallet is away"));
        effects.run(expired);
        answers.getLast().completeExceptionally(new IllegalStateException("the wallet is away"));
        effects.run(expired);
        assertThat(releases.tryAcquire(2, 10, TimeUnit.SECONDS)).as("given back a second time").isTrue();
    }

    /**
     * The wallet has plenty, but its keeper has moved and one request got no answer. Nothing ever lacked a coin. Each
     * look of the other channel has effects of its own, so that none waits for the one before on another thread.
     */
    @ParameterizedTest
    @CsvSource({"PATIENT, false", "DUE_SLOW, false", "PATIENT, true", "DUE_SLOW, true"})
    void whatIsSlowGoesOnOnceAWalletThatWasAwayHasCoinsForAll(CoinTurns.Need need, boolean wasAway) {
        Effect.ReserveCoins due = new Effect.ReserveCoins(DUE, 1_000, 253, CoinTurns.Need.DUE, 3_000_000);
        Effect.ReserveCoins slow = new Effect.ReserveCoins(EXPIRED, 1_000, 253, need, 200_000);
        answer();
        if (wasAway) {
            effects.run(due);
            answers.getLast().completeExceptionally(new ChainException(ChainException.Kind.UNREACHABLE, "no answer"));
        }
        new OnChainEffects(new ChannelRef(EXPIRED), services, told::add).run(slow);
        effects.run(due);
        answers.getLast().complete(List.of(new FeeInput(new OutPoint(DUE, 0), 900_000, FeeInput.P2WPKH_WITNESS_SIZE)));
        asked.clear();
        released.clear();

        new OnChainEffects(new ChannelRef(EXPIRED), services, told::add).run(slow);

        assertThat(released).as("given back, though nobody lacks coins").isEmpty();
        assertThat(asked).containsExactly(EXPIRED);
    }

    /** The wallet may have one coin: to bring that back from a child costs its fee, and a block. */
    @ParameterizedTest
    @CsvSource({"PATIENT", "DUE_SLOW"})
    void whatIsDueAndHadNoAnswerAsksBeforeWhatIsSlow(CoinTurns.Need need) {
        answer();
        effects.run(new Effect.ReserveCoins(DUE, 1_000, 253, CoinTurns.Need.DUE, 3_000_000));
        answers.getLast().completeExceptionally(new ChainException(ChainException.Kind.UNREACHABLE, "no answer"));

        new OnChainEffects(new ChannelRef(EXPIRED), services, told::add)
                .run(new Effect.ReserveCoins(EXPIRED, 1_000, 253, need, 200_000));

        released.forEach(asked::remove);
        assertThat(asked).containsExactly(DUE);
    }

    /** Hundreds of channels have closed at once, and each asks again every five seconds. */
    @Test
    void whatIsAskedForAgainWaitsOnce() {
        for (int tick = 0; tick < TICKS_OF_AN_HOUR; tick++) {
            ask(EXPIRED);
        }
        ask(DUE);
        answer();
        assertThat(asked).containsExactly(EXPIRED, EXPIRED, DUE);
    }

    @Test
    void whatIsNotNeededAnyMoreIsNotAskedFor() {
        ask(DUE);
        ask(EXPIRED);
        effects.run(new Effect.ReleaseCoins(EXPIRED));
        answer();
        assertThat(asked.stream().filter(EXPIRED::equals)).as("its release alone").hasSize(1);
    }

    /** The channel would publish a claim with coins that the wallet gives to others. */
    @Test
    void coinsThatWereGivenBackWhileTheyWereAskedForAreNotTold() {
        ask(DUE);
        effects.run(new Effect.ReleaseCoins(DUE));
        ask(EXPIRED);
        answer();
        assertThat(told).containsExactly(new Command.CoinsReserved(EXPIRED, List.of()));
        assertThat(asked).as("its release, which came too early, the request, and its release again")
                .containsExactly(DUE, DUE, DUE, EXPIRED);
    }

    /** Nor is a single one. The claim keeps its others, and hears of them when it asks again. */
    @Test
    void anAnswerWithACoinThatWasLeftMeanwhileIsNotTold() {
        FeeInput left = new FeeInput(new OutPoint(DUE, 0), 40_000, FeeInput.P2WPKH_WITNESS_SIZE);
        script.complete(Bytes.fromHex("0014" + "00".repeat(20)));
        ask(DUE);
        effects.run(new Effect.ReleaseLeftCoins(DUE, List.of(left.outPoint())));
        answers.getFirst().complete(List.of(left));
        assertThat(told).isEmpty();
        assertThat(released).isEmpty();
        ask(DUE);
        answers.getLast().complete(List.of(left));
        assertThat(told).containsExactly(new Command.CoinsReserved(DUE, List.of(left)));
    }

    /** Another claim of the channel has left it, and the wallet hears of that before it hears this request. */
    @Test
    void whatMustWaitGivesBackTheCoinOfAnAnswerThatWasNotTold() {
        FeeInput left = new FeeInput(new OutPoint(DUE, 0), 40_000, FeeInput.P2WPKH_WITNESS_SIZE);
        Effect.ReserveCoins expired = new Effect.ReserveCoins(EXPIRED, 1_000, 253, CoinTurns.Need.EXPIRED, 5_000);
        script.complete(Bytes.fromHex("0014" + "00".repeat(20)));
        effects.run(expired);
        effects.run(new Effect.ReleaseLeftCoins(Bytes32.ZEROES, List.of(left.outPoint())));
        answers.getFirst().complete(List.of(left));
        effects.run(new Effect.ReserveCoins(DUE, 1_000, 253, CoinTurns.Need.DUE, 3_000_000));
        answers.getLast().completeExceptionally(new InsufficientFunds(1_000, 0));
        effects.run(expired);
        assertThat(told).isEmpty();
        assertThat(released).containsExactly(EXPIRED);
    }

    /**
     * After an outage a channel asks for a coin while nobody keeps the wallet, and then hears that the HTLC is gone.
     * The wallet reads the chain for longer than anybody waits, and does afterwards what it was asked, in that order:
     * its only coin would be kept for nobody for six blocks, while another HTLC is due.
     */
    @Test
    void coinsThatWereGivenBackTooEarlyAreGivenBackAgainThoughNoAnswerComes() {
        ask(EXPIRED);
        effects.run(new Effect.ReleaseCoins(EXPIRED));
        ask(DUE);
        script.complete(Bytes.fromHex("0014" + "00".repeat(20)));
        answers.getLast().completeExceptionally(new ChainException(ChainException.Kind.UNREACHABLE, "no answer"));
        assertThat(asked).as("its release, which came too early, the request, and its release again")
                .containsExactly(EXPIRED, EXPIRED, EXPIRED, DUE);
        assertThat(released).containsExactly(EXPIRED, EXPIRED);
    }

    /** Each HTLC that expires by itself wants a coin of its own, and may wait for hours. */
    @Test
    void whatHasNoCoinsIsSaidOnce() {
        Logger logger = (Logger) LoggerFactory.getLogger(OnChainEffects.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        script.complete(Bytes.fromHex("0014" + "00".repeat(20)));
        for (int tick = 0; tick < TICKS_OF_AN_HOUR; tick++) {
            ask(DUE);
            answers.getLast().completeExceptionally(new InsufficientFunds(1_000, 0));
        }
        ask(DUE);
        answers.getLast().complete(List.of());
        ask(DUE);
        answers.getLast().completeExceptionally(new InsufficientFunds(1_000, 0));
        logger.detachAppender(log);
        assertThat(log.list).as("before it had some, and after").hasSize(2);
    }

    /** Its HTLC was settled while the wallet was away: it never asks again, and nothing has lacked a coin. */
    @ParameterizedTest
    @CsvSource({"PATIENT", "DUE_SLOW"})
    void whatIsSlowDoesNotWaitForOneThatHadNoAnswerAndIsOver(CoinTurns.Need need) {
        answer();
        effects.run(new Effect.ReserveCoins(DUE, 1_000, 253, CoinTurns.Need.DUE, 3_000_000));
        answers.getLast().completeExceptionally(new ChainException(ChainException.Kind.UNREACHABLE, "no answer"));
        effects.run(new Effect.ReleaseCoins(DUE));
        asked.clear();

        effects.run(new Effect.ReserveCoins(EXPIRED, 1_000, 253, need, 200_000));

        assertThat(asked).containsExactly(EXPIRED);
        assertThat(released).containsExactly(DUE);
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 1"})
    void whatTheWalletCouldNotTakeBackIsGivenAgainUnlessItIsWantedAgain(boolean wantedAgain, int times) {
        effects.run(new Effect.ReleaseCoins(DUE));
        effects.giveBackAgain();
        if (wantedAgain) {
            ask(DUE);
        }
        answers.getFirst().completeExceptionally(new IllegalStateException("the database is away"));
        effects.giveBackAgain();
        answers.getLast().complete(null);
        effects.giveBackAgain();
        assertThat(released).hasSize(times);
    }

    @Test
    void aChannelThatHasMovedAsksForNoMore() {
        ask(DUE);
        ask(EXPIRED);
        effects.stop();
        answer();
        assertThat(asked).containsExactly(DUE);
    }
}
