package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Alice allows as much dust as lnd does, and signs a raise together with small HTLCs of her own. The hub has nothing in
 * flight, and can fail those beyond its limit, as it does where they come after the raise.
 */
class RaiseBesideDustThatIsRefusedTest {
    private static final int CALM_PER_KW = 2_500;

    private final Pair pair = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, 10_000_000, 5_000_000_000L);

    /** At the old rate 2,100 sat are dust in the hub's commitment alone, and 2,200 in neither. */
    @ParameterizedTest
    @CsvSource({"2100, false", "2100, true", "2200, false", "2200, true"})
    void theChannelStaysOpen(long htlcSat, boolean together) {
        pair.checksTransactions = false;
        pair.hold = true;
        pair.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 500_000_000L);
        pair.bob.node.feeratePerKw = CALM_PER_KW;
        pair.alice.propose(new Update.Fee(CALM_PER_KW));
        signs();

        pair.alice.propose(new Update.Fee(CALM_PER_KW * 6 / 5));
        if (!together) {
            signs();
        }
        for (int payment = 1; payment <= 30; payment++) {
            pair.payUnchecked(pair.alice, payment, htlcSat * 1000);
        }
        signs();

        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
        assertThat(Tally.of(pair.bob.commitments(), View.LOCAL, List.of()).dustMsat())
                .isLessThanOrEqualTo(pair.bob.node.policy.maxDustExposureMsat());
    }

    private void signs() {
        pair.alice.sign();
        pair.exchange();
    }
}
