package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ErrorMessage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Alice, the hub, has opened the channel. A stranger routes all that she can spend to Bob, and at the same moment many
 * small HTLCs the other way, so that the signatures cross. Bob keeps every rule, and LDK would go on.
 */
class CrossedByAStrangerTest {
    private static final long CAPACITY_SAT = 500_000;
    /** LDK lets a tenth of a channel be in flight to it. */
    private static final long OWN_SAT = CAPACITY_SAT / 10;
    private static final int CALM_PER_KW = 316;
    /** hub.channel.max-accepted-htlcs of reference.conf. */
    private static final int SLOTS = 240;

    private final Pair pair = new Pair();

    @Test
    void asManyAsHerReservePaysFor() {
        requireThatTheChannelStays(100);
    }

    @Test
    @Tag("found")
    void moreThanThat() {
        requireThatTheChannelStays(150);
    }

    private void requireThatTheChannelStays(int small) {
        pair.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxAcceptedHtlcs", SLOTS);
        pair.alice.node.feeratePerKw = CALM_PER_KW;
        pair.opened(CommitmentFormat.ANCHORS, CAPACITY_SAT, (CAPACITY_SAT - OWN_SAT) * 1000);
        Tally next = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        long reserveMsat = pair.alice.commitments().params().remote().channelReserveSat() * 1000;
        pair.forward(pair.alice, 1, next.toOtherMsat() - next.feesMsat(2, 2) - reserveMsat, TestNode.HEIGHT + 200);
        for (int i = 0; i < small; i++) {
            pair.pay(pair.bob, 100 + i, 400_000);
        }
        pair.alice.sign();
        pair.bob.sign();
        List.of(pair.alice, pair.bob, pair.alice).forEach(this::deliverAll);

        pair.bob.sign();
        deliverAll(pair.bob);

        assertThat(pair.alice.sent(ErrorMessage.class)).map(error -> new String(error.data().toArray())).isEmpty();
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
    }

    private void deliverAll(End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }
}
