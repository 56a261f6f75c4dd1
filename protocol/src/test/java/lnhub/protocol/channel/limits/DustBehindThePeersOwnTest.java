package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Without anchors an HTLC is dust sooner for who receives it. Alice's raise makes dust of the hub's HTLCs in her
 * commitment alone, and she signs it together with more of her own that are dust in the hub's alone, at either rate.
 */
class DustBehindThePeersOwnTest {
    private static final int CALM_PER_KW = 2_500;

    private final Pair pair = Pair.open(CommitmentFormat.STATIC_REMOTE_KEY, 10_000_000, 5_000_000_000L);

    @ParameterizedTest
    @ValueSource(ints = {0, 105})
    void aRaiseIsJudgedForEachCommitment(int hers) {
        pair.checksTransactions = false;
        pair.hold = true;
        pair.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", 5_000_000_000L);
        pair.bob.node.feeratePerKw = CALM_PER_KW;
        changeFeerate(CALM_PER_KW);
        for (int payment = 1; payment <= 100; payment++) {
            pair.pay(pair.bob, payment, 2_150_000);
        }
        pair.exchange();
        assertThat(pair.bob.commitments().offered().size()).isEqualTo(100);

        for (int payment = 101; payment <= 100 + hers; payment++) {
            pair.payUnchecked(pair.alice, payment, 2_100_000);
        }
        changeFeerate(CALM_PER_KW + 100);

        assertThat(Tally.of(pair.bob.commitments(), View.REMOTE_SIGNED, List.of()).dustMsat())
                .isLessThanOrEqualTo(pair.bob.node.policy.maxDustExposureMsat());
    }

    private void changeFeerate(int feeratePerKw) {
        pair.alice.propose(new Update.Fee(feeratePerKw));
        pair.alice.sign();
        pair.exchange();
    }
}
