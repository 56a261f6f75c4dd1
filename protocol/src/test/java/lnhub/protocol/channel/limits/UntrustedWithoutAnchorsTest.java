package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Without anchors no rule makes sure that an HTLC is claimed in time: fees may rise, and a peer has many ways to a
 * commitment that pays too little. So the hub, Alice, has no more at stake there than may be lost as dust.
 */
class UntrustedWithoutAnchorsTest {
    private static final long MOST_DUST_MSAT = 500_000_000;
    private static final long HTLC_MSAT = 200_000_000;
    private static final int ASKED = 5;

    private static Pair open(CommitmentFormat format, boolean trusts) {
        Pair pair = new Pair();
        pair.hold = true;
        ChannelPolicy policy = Records.with(ChannelPolicy.DEFAULT, "maxDustExposureMsat", MOST_DUST_MSAT);
        pair.alice.node.policy = Records.with(policy, "trustsWithoutAnchors", trusts);
        return pair.opened(format, 10_000_000, 5_000_000_000L);
    }

    @ParameterizedTest
    @CsvSource({"STATIC_REMOTE_KEY, false, 2", "STATIC_REMOTE_KEY, true, 5", "ANCHORS, false, 5"})
    void takesOn(CommitmentFormat format, boolean trusts, int htlcs) {
        Pair pair = open(format, trusts);
        for (int payment = 1; payment <= ASKED; payment++) {
            pair.pay(pair.bob, payment, HTLC_MSAT);
            pair.exchange();
        }
        assertThat(pair.alice.commitments().received().size()).isEqualTo(htlcs);
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
    }

    @ParameterizedTest
    @CsvSource({"STATIC_REMOTE_KEY, false, 2", "STATIC_REMOTE_KEY, true, 5", "ANCHORS, false, 5"})
    void forwards(CommitmentFormat format, boolean trusts, int htlcs) {
        Pair pair = open(format, trusts);
        int expiry = TestNode.HEIGHT + 100;
        for (int payment = 1; payment <= ASKED; payment++) {
            Origin origin = new Origin.Forwarded(pair.alice.node.ref(payment), 0);
            pair.alice.tell(new Command.OfferHtlc(new Offer(origin, 0, HTLC_MSAT, Onions.hash(payment), expiry,
                    Onions.build(payment, List.of(Onions.last(pair.bob.node, HTLC_MSAT, expiry, payment))).onion())));
            pair.exchange();
        }
        assertThat(pair.alice.commitments().offered().size()).isEqualTo(htlcs);
    }
}
