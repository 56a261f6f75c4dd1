package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Without anchors Alice signs a raise together with HTLCs of her own, whose claims cost more at it than may be dust.
 * The hub has nothing in flight: as where they come after the raise, it fails them if the day asks for far less.
 */
class RaiseBesideNewHtlcsTest {
    private static final int RAISED_PER_KW = 25_000;

    private final Pair pair = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, 10_000_000, 5_000_000_000L);

    @ParameterizedTest
    @CsvSource({"25000, false, 30", "25000, true, 30", "253, false, 0", "253, true, 0"})
    void theChannelStaysOpen(int estimatePerKw, boolean together, int takenOn) {
        pair.checksTransactions = false;
        pair.hold = true;
        pair.bob.node.feeratePerKw = estimatePerKw;
        pair.bob.node.policy = FeeExposureTest.USUAL;

        pair.alice.propose(new Update.Fee(RAISED_PER_KW));
        if (!together) {
            signs();
        }
        for (int payment = 1; payment <= 30; payment++) {
            pair.payUnchecked(pair.alice, payment, 100_000_000);
        }
        signs();

        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
        assertThat(pair.bob.commitments().received().size()).isEqualTo(takenOn);
    }

    private void signs() {
        pair.alice.sign();
        pair.exchange();
    }
}
