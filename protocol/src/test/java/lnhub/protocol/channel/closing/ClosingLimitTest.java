package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalInt;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.wire.ClosingSigned;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator has said what a mutual close may cost. */
class ClosingLimitTest {
    private static final int TEN_PER_VBYTE = 2_500;

    /** Bob answers no proposal, and could publish any of them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nothingDearerIsSigned(boolean restart) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000);
        pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(TEN_PER_VBYTE)));
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        assertThat(pair.alice.state()).isInstanceOf(NegotiatingClose.class);
        pair.disconnect();
        if (restart) {
            pair.alice.crash();
        }
        pair.connect();
        pair.deliver(pair.bob);
        for (int tick = 0; tick < 30; tick++) {
            pair.alice.tell(new Command.PayDebts());
        }
        assertThat(pair.alice.sent(ClosingSigned.class).getLast().feeSat()).isLessThan(2_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theChosenRateOutlastsARestart(boolean limitedLater) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000);
        pair.alice.node.feeratePerKw = 20 * TEN_PER_VBYTE;
        pair.alice.tell(new Command.Close(OptionalInt.of(TEN_PER_VBYTE)));
        if (limitedLater) {
            pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(10 * TEN_PER_VBYTE)));
        }
        pair.disconnect();
        pair.alice.crash();
        pair.connect();
        pair.exchange();

        assertThat(Pair.CAPACITY_SAT - ChainTransaction.parse(((Closing) pair.alice.state()).transaction()).outputs()
                .stream().mapToLong(TransactionOutput::amountSat).sum()).isBetween(1_500L, 2_000L);
    }

    /** Bob says the same again and again. */
    @Test
    void aPeerWhoRepeatsALowFeeDoesNotUndoTheChosenRate() {
        List<ClosingSigned> signed = toldTenTimes(bobsWord(TEN_PER_VBYTE / 8)).sent(ClosingSigned.class);
        assertThat(signed.getLast().feeSat()).isGreaterThan(signed.getFirst().feeSat() * 9 / 10);
    }

    /** Every other word of his comes towards us, and is worth a satoshi. */
    @Test
    void norDoesOneWhoGoesBackAndForth() {
        List<ClosingSigned> words = List.of(bobsWord(TEN_PER_VBYTE / 8), bobsWord(TEN_PER_VBYTE));
        End alice = toldTenTimes(words.getFirst());
        long leastSat = alice.sent(ClosingSigned.class).getLast().feeSat();
        for (int round = 0; round < 10; round++) {
            words.forEach(word -> alice.tell(new Command.FromPeer(word)));
        }
        assertThat(alice.sent(ClosingSigned.class).getLast().feeSat()).isEqualTo(leastSat);
    }

    @Test
    void heIsOfferedNoMoreForHisSilenceAndTheOperatorCanGiveIn() {
        ClosingSigned low = bobsWord(TEN_PER_VBYTE / 8);
        End alice = toldTenTimes(low);
        for (int tick = 0; tick < 30; tick++) {
            alice.tell(new Command.PayDebts());
        }
        List<ClosingSigned> signed = alice.sent(ClosingSigned.class);
        assertThat(signed).allMatch(offer -> offer.feeSat() <= signed.getFirst().feeSat());

        alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(TEN_PER_VBYTE / 8)));
        alice.tell(new Command.FromPeer(low));
        assertThat(alice.state()).isInstanceOf(Closing.class);
    }

    /** His signature is from a twin channel. */
    private static ClosingSigned bobsWord(int feeratePerKw) {
        Pair twin = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 0);
        twin.alice.tell(new Command.Close(OptionalInt.of(feeratePerKw)));
        twin.exchange();
        return twin.bob.sent(ClosingSigned.class).getLast();
    }

    private static End toldTenTimes(ClosingSigned low) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 0);
        pair.alice.node.feeratePerKw = 10 * TEN_PER_VBYTE;
        pair.alice.tell(new Command.Close(OptionalInt.of(10 * TEN_PER_VBYTE)));
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        for (int word = 0; word < 10; word++) {
            pair.alice.tell(new Command.FromPeer(low));
        }
        return pair.alice;
    }

    @Test
    void aLimitThatIsTooLowForThePeerCanBeRaised() {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT / 2 * 1000);
        pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(TEN_PER_VBYTE)));
        pair.deliver(pair.alice);
        pair.deliver(pair.bob);
        pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(3 * TEN_PER_VBYTE)));
        pair.alice.tell(new Command.Close());
        for (int tick = 0; tick < 30; tick++) {
            pair.alice.tell(new Command.PayDebts());
        }
        assertThat(pair.alice.sent(ClosingSigned.class).getLast().feeSat()).isBetween(4_000L, 6_000L);
    }

    /** That is why the operator has named a limit: blocks ask for twenty times as much, and there is no hurry. */
    @Test
    void noChildPaysWhatTheCloseMustNot() {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 0);
        pair.alice.node.feeratePerKw = 20 * TEN_PER_VBYTE;
        pair.alice.tell(new Command.Close(OptionalInt.of(TEN_PER_VBYTE / 5), OptionalInt.of(TEN_PER_VBYTE)));
        pair.exchange();
        pair.alice.tell(new Command.PayDebts());
        pair.alice.node.mempoolMinimum = TEN_PER_VBYTE / 2;
        assertThat(paidSatAfterAnHour(pair.alice)).as("though mempools have dropped it").isLessThan(500);
        pair.alice.node.feeratePerKw = TEN_PER_VBYTE;
        assertThat(paidSatAfterAnHour(pair.alice)).as("what is allowed suffices now").isBetween(2_000L, 3_000L);
        pair.alice.tell(new Command.Hasten(10 * TEN_PER_VBYTE, 50_000));
        assertThat(paidSatAfterAnHour(pair.alice)).as("the operator is in a hurry after all").isGreaterThan(20_000);
    }

    /** The operator is in no hurry, and names a rate but no limit. Bob is honest, and no estimate moves. */
    @ParameterizedTest
    @ValueSource(ints = {50, 500})
    void aLowRateThatWasChosenCostsNoMoreThanChoosingNone(int satPerVbyte) {
        int dayPerKw = satPerVbyte * TEN_PER_VBYTE / 10;
        long usualSat = paidSatAfterAnHour(closed(new Command.Close(), dayPerKw));

        End thrifty = closed(new Command.Close(OptionalInt.of(dayPerKw / 5)), dayPerKw);

        assertThat(paidSatAfterAnHour(thrifty)).isLessThanOrEqualTo(usualSat);
    }

    /** The same with a limit that is meant as none: bos allows a hundred times what it offers. */
    @ParameterizedTest
    @ValueSource(ints = {50, 500})
    void norDoesItWithALimitThatIsNeverReached(int satPerVbyte) {
        int dayPerKw = satPerVbyte * TEN_PER_VBYTE / 10;
        long usualSat = paidSatAfterAnHour(closed(new Command.Close(), dayPerKw));

        End thrifty = closed(new Command.Close(OptionalInt.of(dayPerKw / 5), OptionalInt.of(20 * dayPerKw)), dayPerKw);

        assertThat(paidSatAfterAnHour(thrifty)).isLessThanOrEqualTo(usualSat);
    }

    @Test
    void itIsPaidForOnceMempoolsDropIt() {
        End thrifty = closed(new Command.Close(OptionalInt.of(TEN_PER_VBYTE)), 5 * TEN_PER_VBYTE);
        thrifty.node.mempoolMinimum = 2 * TEN_PER_VBYTE;

        assertThat(paidSatAfterAnHour(thrifty)).isGreaterThan(10_000);
    }

    /** The mempool's minimum has passed the chosen rate, and Bob, who is honest, agrees to a close that pays it. */
    @ParameterizedTest
    @CsvSource({"50, false", "50, true", "500, false", "500, true"})
    void oneThatPaysMoreThanWasChosenWaitsWhileMempoolsKeepIt(int satPerVbyte, boolean agreedBefore) {
        int dayPerKw = satPerVbyte * TEN_PER_VBYTE / 10;
        long usualSat = paidSatAfterAnHour(closed(new Command.Close(), dayPerKw));
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 0);
        pair.alice.node.feeratePerKw = dayPerKw;
        pair.alice.tell(new Command.Close(OptionalInt.of(dayPerKw / 5)));
        if (agreedBefore) {
            pair.exchange();
        }
        pair.alice.node.mempoolMinimum = dayPerKw / 4;
        pair.reconnect();
        pair.alice.tell(new Command.PayDebts());

        assertThat(paidSatAfterAnHour(pair.alice)).isLessThanOrEqualTo(usualSat / 4);
        pair.alice.node.mempoolMinimum = dayPerKw / 2;
        assertThat(paidSatAfterAnHour(pair.alice)).as("once they drop it").isGreaterThan(usualSat);
    }

    private static End closed(Command.Close close, int dayPerKw) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 0);
        for (End end : List.of(pair.alice, pair.bob)) {
            end.node.feeratePerKw = dayPerKw;
            end.node.mempoolMinimum = dayPerKw / 10;
        }
        pair.alice.tell(close);
        pair.exchange();
        pair.alice.tell(new Command.PayDebts());
        return pair.alice;
    }

    /** Each horizon is estimated by itself: that of a day may still be of a spike which the next block has left. */
    @Test
    void noChildPaysMoreForADayThanTheNextBlockCosts() {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 0);
        pair.alice.tell(new Command.Close());
        pair.exchange();
        pair.alice.tell(new Command.PayDebts());
        pair.alice.node.feeratePerKw = 4 * TEN_PER_VBYTE;
        pair.alice.node.dayPerKw = 20 * TEN_PER_VBYTE;
        assertThat(paidSatAfterAnHour(pair.alice)).as("by itself").isBetween(9_000L, 12_000L);
        pair.alice.tell(new Command.Hasten(6 * TEN_PER_VBYTE, 100_000));
        assertThat(paidSatAfterAnHour(pair.alice)).as("at the operator's rate").isBetween(14_000L, 18_000L);
    }

    /** In a spike the mempool asks for ten times the limit, and Bob, who is honest, connects anew. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theLimitHoldsWhileTheMempoolAsksForMore(boolean agreedBefore) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, 10_000_000, 0);
        pair.alice.tell(new Command.Close(OptionalInt.empty(), OptionalInt.of(TEN_PER_VBYTE)));
        if (agreedBefore) {
            pair.exchange();
        }
        int calm = pair.alice.node.mempoolMinimum;
        pair.alice.node.mempoolMinimum = 10 * TEN_PER_VBYTE;
        pair.reconnect();
        pair.alice.node.mempoolMinimum = calm;
        pair.alice.tell(new Command.PayDebts());
        pair.exchange();
        assertThat(paidSatAfterAnHour(pair.alice)).isLessThan(2_000);
    }

    /** By the close, which pays Alice alone, and its last child. */
    private static long paidSatAfterAnHour(End alice) {
        for (int block = 0; block < 6; block++) {
            alice.tell(new Command.NewBlock(++alice.node.height));
        }
        return alice.commitments().funding().capacitySat() - ChainTransaction.parse(
                alice.last(Effect.PublishClaimAgain.class).map(child -> child.publication().transaction())
                        .orElse(((Closing) alice.state()).transaction())).outputs().getFirst().amountSat();
    }
}
