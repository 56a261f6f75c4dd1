package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.ForeignClose;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.simulation.ForeignCloser;
import lnhub.protocol.wire.ClosingSigned;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Mutual closes with other implementations, whose fee estimates need not be ours. */
class ForeignCloseTest {
    private static final int LOWEST = 253;
    private static final long HALF = Pair.CAPACITY_SAT / 2;
    private static final OptionalInt HIGHEST = OptionalInt.of(150_000);
    private static final Command.Close GENEROUS = new Command.Close(OptionalInt.empty(), HIGHEST);

    enum Habit {
        LND(ForeignCloser.Lnd::new),
        LDK(ForeignCloser.Ldk::new),
        CORE_LIGHTNING(ForeignCloser.CoreLightning::new),
        ECLAIR(ForeignCloser.Eclair::new);

        private final Function<ForeignCloser.Facts, ForeignCloser> peer;

        Habit(Function<ForeignCloser.Facts, ForeignCloser> peer) {
            this.peer = peer;
        }
    }

    private static ForeignClose close(Habit habit, boolean hubFunds, int hubsFeerate, int peersFeerate) {
        return new ForeignClose(GENEROUS, hubFunds, HALF, LOWEST, hubsFeerate, peersFeerate, habit.peer).run();
    }

    private static long firstSat(ForeignClose close) {
        return close.hub.sent(ClosingSigned.class).getFirst().feeSat();
    }

    /** It falls back to 25 satoshi per virtual byte without an estimate, and comes down by a tenth at a time. */
    @Test
    void lndComesDownFromTwentyFiveTimesOurFee() {
        ForeignClose close = new ForeignClose(true, HALF, LOWEST, LOWEST, 25 * LOWEST, ForeignCloser.Lnd::new).run();
        assertThat(close.connections).isEqualTo(1);
        assertThat(close.ticks).isZero();
        assertThat(close.peer.lastSat).isLessThan(firstSat(close) * 5 / 4);
    }

    /** We say no more than that, since it takes the highest fee of a range. */
    @Test
    void ldkIsPaidWhatWeHoldForRight() {
        ForeignClose close = close(Habit.LDK, true, 10 * LOWEST, LOWEST);
        assertThat(close.peer.lastSat).isEqualTo(firstSat(close));
        assertThat(close.messages).isEqualTo(1);
    }

    @Test
    void ldkWarnsOfAMaximumBelowItsMinimumAndIsPaidThatMinimum() {
        ForeignClose close = close(Habit.LDK, true, LOWEST, 25 * LOWEST);
        assertThat(close.connections).isEqualTo(1);
        assertThat(close.ticks).isZero();
        assertThat(close.peer.lastSat).isBetween(24 * firstSat(close), 25 * firstSat(close));
    }

    @Test
    void theOperatorsLimitHoldsWhateverTheChainEstimates() {
        Command.Close atMost = new Command.Close(OptionalInt.empty(), OptionalInt.of(2 * LOWEST));
        ForeignClose close = new ForeignClose(atMost, true, HALF, LOWEST, 10 * LOWEST, LOWEST, ForeignCloser.Ldk::new)
                .run();
        assertThat(close.peer.lastSat).isEqualTo(close(Habit.LDK, true, 2 * LOWEST, LOWEST).peer.lastSat);
    }

    /** A proposal that gets no answer is raised, step by step, before the peer closes alone. */
    @Test
    void aPeerThatSaysNothingIsOfferedMore() {
        ForeignClose close =
                new ForeignClose(GENEROUS, true, HALF, LOWEST, LOWEST, 25 * LOWEST, ForeignCloser.Silent::new).run();
        assertThat(close.connections).isEqualTo(1);
        assertThat(close.peer.lastSat).isLessThan(50 * firstSat(close));
    }

    /** The peer estimates 100 sat/vB. One that names its fee is reported, with the limit that meets it. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # peer (silent if none), estimate, asked for, most, max_fee_rate that is named
            ,               1,         ,          3,
            ,               1,        5,          15,
            ,               5,        1,          15,
            LDK,            1,         ,          3,    100
            ECLAIR,         1,        5,          15,   100
            CORE_LIGHTNING, 1,         ,          3,    50
            """)
    void withoutALimitWeOfferAtMostThreeTimesOurRate(Habit habit, int estimate, Integer asked, int most,
            Integer named) {
        Command.Close order = new Command.Close(asked == null ? OptionalInt.empty() : OptionalInt.of(250 * asked));
        ForeignClose close = new ForeignClose(order, true, HALF, 250, 250 * estimate, 25_000,
                habit == null ? ForeignCloser.Silent::new : habit.peer);
        for (int i = 0; i < 30; i++) {
            close.step();
        }
        assertThat(close.hub.sent(ClosingSigned.class).stream().mapToLong(ClosingSigned::feeSat).max())
                .hasValue(close.peer.facts.feeSat(250 * most, close.peer.facts.weight()));
        assertThat(close.hub.state()).isInstanceOf(NegotiatingClose.class);
        if (named != null) {
            assertThat(close.hub.last(Effect.Answer.class).orElseThrow().outcome()).isInstanceOfSatisfying(
                    Effect.Outcome.Refused.class, why -> assertThat(why.reason()).endsWith("max_fee_rate of " + named));
            close.hub.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(250 * named)));
            for (int i = 0; i < 200 && close.hub.state() instanceof NegotiatingClose; i++) {
                close.step();
            }
            assertThat(close.hub.state()).isInstanceOf(Closing.class);
        }
    }

    @Test
    void coreLightningHangsUpOnceAndIsPaidWhatItTakes() {
        ForeignClose close = close(Habit.CORE_LIGHTNING, true, LOWEST, 25 * LOWEST);
        assertThat(close.connections).isEqualTo(2);
        assertThat(close.peer.lastSat).isBetween(12 * firstSat(close), 13 * firstSat(close));
    }

    /** The fee is that of the transaction with one output, which is all that Core Lightning offers or takes. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void coreLightningWeighsOneOutputWhereThereIsOne(boolean hubFunds) {
        ForeignClose close = new ForeignClose(hubFunds, 0, LOWEST, LOWEST, LOWEST,
                ForeignCloser.CoreLightning::new).run();
        assertThat(close.connections).isEqualTo(1);
        assertThat(close.messages).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource
    void whoeverPaysIsTakenAtItsWord(Habit habit) {
        ForeignClose close = close(habit, false, 100 * LOWEST, LOWEST);
        assertThat(close.connections).isEqualTo(1);
        assertThat(close.messages).isLessThanOrEqualTo(2);
    }

    /** It is offered first, and no lower word of the peer's is taken for it. */
    @ParameterizedTest
    @EnumSource
    void whatTheOperatorHasChosenIsPaid(Habit habit) {
        for (int chosen : List.of(2 * LOWEST, 40 * LOWEST)) {
            ForeignClose close = new ForeignClose(new Command.Close(OptionalInt.of(chosen)), true, HALF, LOWEST,
                    20 * LOWEST, LOWEST, habit.peer).run();
            assertThat(close.connections).isEqualTo(1);
            assertThat(firstSat(close)).isEqualTo(close.peer.facts.feeSat(chosen, close.peer.facts.weight()));
            assertThat(close.peer.lastSat).isBetween(firstSat(close) - 60, firstSat(close));
        }
    }

    @Property(tries = 100)
    void closesWhateverTheOperatorHasChosen(@ForAll Habit habit, @ForAll boolean hubFunds,
            @ForAll @IntRange(min = LOWEST, max = 500 * LOWEST) int chosen,
            @ForAll @IntRange(min = LOWEST, max = 500 * LOWEST) int peersFeerate) {
        ForeignClose close = new ForeignClose(new Command.Close(OptionalInt.of(chosen), HIGHEST), hubFunds, HALF,
                LOWEST, 10 * LOWEST, peersFeerate, habit.peer).run();
        assertThat(close.connections).isLessThanOrEqualTo(2);
    }

    /** Its other channels must not suffer: the pauses between our proposals grow, the connection stays. */
    @Test
    void lndThatCannotBePaidWhatItWantsIsLeftAlone() {
        ForeignClose close = new ForeignClose(true, Pair.CAPACITY_SAT - 20_000, LOWEST, LOWEST, 500 * LOWEST,
                ForeignCloser.Lnd::new);
        for (int i = 0; i < 200; i++) {
            close.step();
        }
        assertThat(close.hub.state()).isInstanceOf(NegotiatingClose.class);
        assertThat(close.connections).isBetween(6, 15);
    }

    /** Signed, it would be the end of the channel without ever confirming. Closing alone stays possible. */
    @ParameterizedTest
    @EnumSource
    void aFunderWhoPaysLessThanRelaysGetsNoSignature(Habit habit) {
        ForeignClose close = new ForeignClose(false, HALF, 100 * LOWEST, 100 * LOWEST, LOWEST, habit.peer);
        for (int i = 0; i < 50; i++) {
            close.step();
        }
        assertThat(close.hub.sent(ClosingSigned.class)).allMatch(said -> said.feeSat() > 50 * close.peer.lastSat);
        assertThat(close.connections).isLessThan(12);
        Expect.failed(close.hub, close.hub.tell(new Command.ForceClose("it takes too long")));
    }

    @Property(tries = 300)
    void closesWhateverBothEstimate(@ForAll Habit habit, @ForAll boolean hubFunds,
            @ForAll @IntRange(min = LOWEST, max = 500 * LOWEST) int hubsFeerate,
            @ForAll @IntRange(min = LOWEST, max = 500 * LOWEST) int peersFeerate) {
        ForeignClose close = close(habit, hubFunds, hubsFeerate, peersFeerate);
        assertThat(close.connections).isLessThanOrEqualTo(2);
        if (hubFunds) {
            long theirsSat = close.peer.facts.feeSat(peersFeerate, close.peer.facts.fullWeight());
            assertThat(close.peer.lastSat).isLessThanOrEqualTo(Math.max(firstSat(close) + 100, theirsSat));
        }
    }
}
