package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Capacity;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Alice has opened the channel. A stranger routes all that she can spend to Bob, and at the same moment many small
 * HTLCs the other way, so that the signatures cross. One is the hub; the other keeps BOLT 2, and no buffer beyond it.
 */
@Tag("ci")
class CrossedByAStrangerTest {
    private static final long CAPACITY_SAT = 500_000;
    /** LDK lets a tenth of a channel be in flight to it. */
    private static final long OWN_SAT = CAPACITY_SAT / 10;
    private static final int CALM_PER_KW = 316;
    /** hub.channel.max-accepted-htlcs of reference.conf. */
    private static final int SLOTS = 240;
    private static final long SMALL_MSAT = 400_000;

    private final Pair pair = new Pair();

    @BeforeEach
    void open() {
        pair.alice.node.policy = Records.with(ChannelPolicy.DEFAULT, "maxAcceptedHtlcs", SLOTS);
        pair.alice.node.feeratePerKw = CALM_PER_KW;
        pair.opened(CommitmentFormat.ANCHORS, CAPACITY_SAT, (CAPACITY_SAT - OWN_SAT) * 1000);
    }

    @Test
    void asFunderTheHubKeepsWhatPaysForAllSlotsOfThePeer() {
        long sendableMsat = Capacity.of((Normal) pair.alice.state()).sendableMsat();
        for (long amountMsat : List.of(aboveReserveMsat(2, 2), sendableMsat + 1, sendableMsat)) {
            pair.forward(pair.alice, 1, amountMsat, TestNode.HEIGHT + 200);
        }
        assertThat(pair.alice.sent(UpdateAddHtlc.class)).map(UpdateAddHtlc::amountMsat).containsExactly(sendableMsat);
        for (int i = 0; i < SLOTS; i++) {
            pair.payUnchecked(pair.bob, 100 + i, SMALL_MSAT);
        }

        requireThatTheChannelStays(pair.alice);
    }

    @Test
    void asFundeeItOffersAtOnceWhatTheFundersReservePaysFor() {
        pair.payUnchecked(pair.alice, 1, aboveReserveMsat(1, 1));
        for (int i = 0; i < SLOTS; i++) {
            pair.pay(pair.bob, 100 + i, SMALL_MSAT);
        }

        requireThatTheChannelStays(pair.bob);
        assertThat(pair.bob.sent(UpdateAddHtlc.class)).hasSize(116);
    }

    @Test
    void andMoreOnceTheFunderHasSignedForThose() {
        pair.hold = true;
        for (int i = 0; i < 120; i++) {
            pair.pay(pair.bob, 100 + i, SMALL_MSAT);
        }
        pair.checksTransactions = false;
        pair.exchange();

        pair.pay(pair.bob, 1, SMALL_MSAT);

        assertThat(pair.bob.sent(UpdateAddHtlc.class)).hasSize(117);
    }

    private long aboveReserveMsat(int feerateFactor, int htlcs) {
        Tally next = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        return next.toOtherMsat() - next.feesMsat(feerateFactor, htlcs)
                - pair.alice.commitments().params().remote().channelReserveSat() * 1000;
    }

    private void requireThatTheChannelStays(End hub) {
        pair.alice.sign();
        pair.bob.sign();
        List.of(pair.alice, pair.bob, pair.alice).forEach(this::deliverAll);

        pair.peerOf(hub).sign();
        deliverAll(pair.peerOf(hub));

        assertThat(hub.sent(ErrorMessage.class)).map(error -> new String(error.data().toArray())).isEmpty();
        assertThat(hub.state()).isInstanceOf(Normal.class);
        Tally local = Tally.of(hub.commitments(), View.LOCAL, List.of());
        assertThat(local.untrimmed()).isEqualTo(1 + pair.bob.sent(UpdateAddHtlc.class).size());
        assertThat(Limits.paidFeerate(hub.commitments().params(), local)).isGreaterThanOrEqualTo(253);
    }

    private void deliverAll(End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }
}
