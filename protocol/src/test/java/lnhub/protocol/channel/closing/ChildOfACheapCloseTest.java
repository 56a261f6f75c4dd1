package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.OpenChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A mutual close pays far less than blocks ask for, and the hub's output has to pay the rest. */
class ChildOfACheapCloseTest {
    private static final long CAPACITY_SAT = 10_000_000;
    private static final int PER_VBYTE = 250;

    /** Alice has opened the channel, begins its close, and offers a tenth of the estimate, which just relays. */
    @ParameterizedTest
    @CsvSource({"50, 300000", "500, 3000000"})
    void theFundeeDoesNotPayMostOfTheFundersClose(int satPerVbyte, long hubSat) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, CAPACITY_SAT, hubSat * 1000);
        End hub = pair.bob;
        hub.node.feeratePerKw = satPerVbyte * PER_VBYTE;
        hub.node.mempoolMinimum = hub.node.feeratePerKw / 10;
        pair.alice.node.feeratePerKw = hub.node.mempoolMinimum;
        pair.alice.tell(new Command.Close());
        pair.exchange();
        long funderPaidSat = CAPACITY_SAT - sum(((Closing) hub.state()).transaction());

        long hubPaidSat = childAfterAnHour(hub).map(child -> hubSat - sum(child)).orElse(0L);

        assertThat(hubPaidSat).isLessThan(funderPaidSat);
    }

    /** Else the funder could keep the hub's money from it for as long as fees stay. */
    @ParameterizedTest
    @CsvSource({"9000000, 10, false", "9000000, 10, true", "1000000, 88, false", "300000, 294, true"})
    void theFundeePaysOnceItsMoneyHasWaitedLongEnough(long hubSat, int hours, boolean dropped) {
        End hub = fundeeOfACheapClose(hubSat, OptionalInt.empty());
        hub.node.mempoolMinimum *= dropped ? 2 : 1;

        assertThat(IntStream.range(1, 400).filter(hour -> childAfterAnHour(hub).isPresent()).findFirst().orElseThrow())
                .isBetween(hours, hours + hours / 10 + 1);
    }

    /** Once a week two blocks come at once, or one is replaced: the node takes that for an outage. */
    @Test
    void aBurstOfBlocksDoesNotUndoTheWaiting() {
        End hub = fundeeOfACheapClose(300_000, OptionalInt.empty());

        assertThat(IntStream.range(1, 2_000).filter(hour -> {
            hub.node.followedSince = hour % (7 * 24) == 0 ? hub.node.height : hub.node.followedSince;
            return childAfterAnHour(hub).isPresent();
        }).findFirst()).as("the hour of its first child").isPresent();
    }

    @Test
    void itsOperatorNeedNotWait() {
        assertThat(childAfterAnHour(fundeeOfACheapClose(300_000, OptionalInt.of(50 * PER_VBYTE)))).isPresent();
        End hub = fundeeOfACheapClose(300_000, OptionalInt.empty());
        hub.tell(new Command.Hasten(50 * PER_VBYTE, 20_000));
        assertThat(hub.effects(Effect.PublishClaimAgain.class)).hasSize(1);
    }

    private static End fundeeOfACheapClose(long hubSat, OptionalInt chosenPerKw) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, CAPACITY_SAT, hubSat * 1000);
        pair.bob.node.feeratePerKw = 50 * PER_VBYTE;
        pair.bob.node.mempoolMinimum = 5 * PER_VBYTE;
        pair.alice.node.feeratePerKw = 5 * PER_VBYTE;
        pair.bob.tell(new Command.Close(chosenPerKw));
        pair.exchange();
        return pair.bob;
    }

    /** Bob has 1,000 sat, and has them paid to the address that the hub has named in open_channel. */
    @Test
    void aCrumbOfThePeersToOurAddressDoesNotKeepTheCloseFromBeingPaidFor() {
        Pair pair = openedWithOneAddress(1_000);
        End hub = pair.alice;
        hub.tell(new Command.Close());
        pair.exchange();
        hub.node.feeratePerKw = 50 * PER_VBYTE;
        hub.node.mempoolMinimum = 10 * PER_VBYTE;

        assertThat(childAfterAnHour(hub).map(child -> CAPACITY_SAT - 1_000 - sum(child))).as("by itself")
                .hasValueSatisfying(paidSat -> assertThat(paidSat).isBetween(13_000L, 15_000L));
        assertThat(new CloseCpfp((Closing) hub.state()).hastyChild(new Command.Hasten(100 * PER_VBYTE, 50_000),
                50 * PER_VBYTE)
                .map(child -> CAPACITY_SAT - 1_000 - sum(child))).as("at the operator's rate")
                .hasValueSatisfying(paidSat -> assertThat(paidSat).isBetween(27_000L, 29_000L));
    }

    /** The close was meant to take a day. Its fee is rounded down, or the estimate has risen by a hundredth since. */
    @ParameterizedTest
    @CsvSource({"12345, 12345", "12500, 12625", "100000, 101000"})
    void aCloseThatPaysAboutTheEstimateGetsNoChild(int agreedPerKw, int dayPerKw) {
        End hub = closedAt(agreedPerKw);
        hub.node.feeratePerKw = 2 * dayPerKw;
        hub.node.dayPerKw = dayPerKw;
        long ownSat = sum(((Closing) hub.state()).transaction()) - CAPACITY_SAT / 2;

        assertThat(childAfterAnHour(hub).map(child -> ownSat - sum(child))).as("what a child pays").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"14500, 253", "12625, 12625"})
    void oneThatPaysWellBelowItOrTooLittleForMempoolsDoes(int dayPerKw, int minimumPerKw) {
        End hub = closedAt(12_500);
        hub.node.feeratePerKw = dayPerKw;
        hub.node.mempoolMinimum = minimumPerKw;

        assertThat(childAfterAnHour(hub)).isPresent();
    }

    /** The hub has signed that one too, and the peer's answer was lost. Here it is from a twin channel. */
    @Test
    void aDearerOneInTheMempoolIsNotPushedOutWithAChild() {
        Bytes dearer = ((Closing) closedAt(50 * PER_VBYTE).state()).transaction();
        End hub = closedAt(10 * PER_VBYTE);
        hub.node.feeratePerKw = 50 * PER_VBYTE;

        hub.tell(new Command.OutputSpentUnconfirmed(((Closing) hub.state()).funded().funding().outPoint(), dearer));

        assertThat(childAfterAnHour(hub)).isEmpty();
        assertThat(((Closing) hub.state()).transaction()).isEqualTo(dearer);
    }

    private static End closedAt(int feeratePerKw) {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, CAPACITY_SAT, CAPACITY_SAT / 2 * 1000);
        pair.alice.node.feeratePerKw = feeratePerKw;
        pair.alice.tell(new Command.Close());
        pair.exchange();
        return pair.alice;
    }

    @Test
    void norDoesItLowerWhatWasAgreedWhenThePeerComesBack() {
        Pair pair = openedWithOneAddress(500);
        pair.alice.tell(new Command.Close());
        pair.exchange();
        long agreedSat = sum(((Closing) pair.alice.state()).transaction());
        pair.reconnect();
        assertThat(sum(((Closing) pair.alice.state()).transaction())).isEqualTo(agreedSat);
    }

    @Test
    void hasteWithASmallBudgetGetsNoLessThanNone() {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, CAPACITY_SAT, 0);
        End hub = pair.alice;
        hub.tell(new Command.Close());
        pair.exchange();
        hub.node.feeratePerKw = 50 * PER_VBYTE;
        long usualSat = sum(childAfterAnHour(hub).orElseThrow());
        hub.tell(new Command.Hasten(100 * PER_VBYTE, 2_500));
        assertThat(sum(childAfterAnHour(hub).orElseThrow())).isEqualTo(usualSat);
    }

    private static Pair openedWithOneAddress(long pushSat) {
        Pair pair = new Pair();
        Bytes script = pair.alice.node.closeScript(pair.alice.ref);
        pair.connect();
        pair.alice.tell(new Command.Open(pair.alice.ref, pair.bob.node.id, Hashes.sha256(new byte[] {1}),
                CAPACITY_SAT, pushSat * 1000, false, CommitmentFormat.ANCHORS, script));
        pair.bob.tell(new Command.Accept(pair.bob.ref, pair.alice.node.id,
                (OpenChannel) End.decode(pair.alice.wire.remove()), script));
        pair.exchange();
        pair.fund();
        pair.exchange();
        pair.alice.tell(new Command.FundingDeep(pair.scid));
        pair.bob.tell(new Command.FundingDeep(pair.scid));
        pair.exchange();
        return pair;
    }

    private static Optional<Bytes> childAfterAnHour(End hub) {
        hub.tell(new Command.PayDebts());
        for (int block = 0; block < 6; block++) {
            hub.tell(new Command.NewBlock(++hub.node.height));
        }
        return hub.last(Effect.PublishClaimAgain.class).map(child -> child.publication().transaction());
    }

    private static long sum(Bytes transaction) {
        return ChainTransaction.parse(transaction).outputs().stream().mapToLong(TransactionOutput::amountSat)
                .sum();
    }
}
