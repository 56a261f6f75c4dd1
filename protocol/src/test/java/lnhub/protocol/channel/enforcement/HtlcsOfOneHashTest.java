package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTLCs of one payment hash and one amount, as parts of a payment may be, are claimed and told of one by one. */
@Tag("proof")
class HtlcsOfOneHashTest {
    private static final int HEIGHT = 1_000;

    @ParameterizedTest
    @CsvSource({"ANCHORS, true, true", "ANCHORS, true, false", "ANCHORS, false, true", "ANCHORS, false, false",
            "STATIC_REMOTE_KEY, true, true", "STATIC_REMOTE_KEY, true, false", "STATIC_REMOTE_KEY, false, true",
            "STATIC_REMOTE_KEY, false, false"})
    void partsOfOnePaymentWithOneAmount(CommitmentFormat format, boolean aliceCloses, boolean paid) {
        ChainedPair chained = ChainedPair.open(format, new SimLedger(HEIGHT));
        chained.pair.hold = true;
        int[] expiries = {HEIGHT + 70, HEIGHT + 55, HEIGHT + 65, HEIGHT + 50, HEIGHT + 60};
        for (int expiry : expiries) {
            chained.pair.pay(chained.pair.alice, 1, 100_000_000, expiry);
            chained.pair.exchange();
            chained.pair.pay(chained.pair.bob, 2, 100_000_000, expiry);
            chained.pair.exchange();
        }
        assertThat(chained.pair.bob.commitments().received().htlcs()).hasSize(5);
        assertThat(chained.pair.alice.commitments().received().htlcs()).hasSize(5);
        (aliceCloses ? chained.alice : chained.bob).tell(new Command.ForceClose("test"));
        chained.mine(2);
        if (paid) {
            for (int i = 0; i < 5; i++) {
                chained.bob.tell(new Command.Settle(i, new Settlement.Fulfilled(Onions.preimage(1)),
                        Optional.empty()));
            }
        }
        chained.mine(150);
        assertThat(chained.gainedSat(chained.bob)).as("what Bob has got; refused: %s", chained.book.refused())
                .isEqualTo(ChainedPair.CAPACITY_SAT / 2 + (paid ? 500_000 : 0));
        assertThat(chained.alice.outcomes).hasSize(5);
        assertThat(chained.bob.outcomes).hasSize(5);
    }
}
