package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.channel.commitment.Tally;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.forwarding.CommitmentFeerate;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Test;

/**
 * The hub has proposed a higher rate, and taken it back since an HTLC of Bob's has crossed it. Both are in what it
 * signs, and in what it says again when the signature was lost. Core Lightning and Eclair judge each update_fee as it
 * comes: the one warns and ends the connection, each time anew (channeld.c, handle_peer_feechange: "update_fee
 * unaffordable"), the other closes on chain (Commitments.scala, receiveFee, canReceiveFee: CannotAffordFees).
 */
class TakenBackFeeTest {
    private final Pair pair = Pair.drainable();

    @Test
    void aRateThatWasTakenBackIsNotSaidAgain() {
        pair.alice.node.feeratePerKw = 316;
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        Tally all = Tally.of(pair.alice.commitments(), View.REMOTE_NEXT, List.of());
        pair.pay(pair.alice, 1, all.toOtherMsat() - all.feesMsat(2, 2) - 2_000_000
                - pair.alice.commitments().params().remote().channelReserveSat() * 1000);
        pair.exchange();
        pair.hold = true;
        int signed = pair.alice.sent(CommitmentSigned.class).size();
        // A signature is under way while a block brings new estimates, and Bob pays.
        pair.pay(pair.alice, 2, 300_000);
        pair.alice.sign();
        pair.alice.node.feeratePerKw = 2_500;
        pair.alice.node.weeklyPerKw = 2_000;
        pair.alice.tell(CommitmentFeerate.due(
                pair.alice.state(), pair.alice.node.context(pair.alice.ref)).orElseThrow());
        assertThat(pair.alice.sent(UpdateFee.class)).hasSize(1);
        for (int part = 3; part < 10; part++) {
            pair.pay(pair.bob, part, 1_000_000);
        }
        pair.bob.sign();
        while (pair.alice.sent(CommitmentSigned.class).size() < signed + 2
                || !(next() instanceof CommitmentSigned)) {
            if (next() instanceof UpdateFee fee) {
                requireAffordable(fee);
            }
            pair.step();
        }
        assertThat(pair.alice.sent(UpdateFee.class)).as("raised, and taken back").hasSize(2);
        pair.disconnect();
        pair.connect();
        while (!pair.alice.wire.isEmpty() || !pair.bob.wire.isEmpty()) {
            if (next() instanceof UpdateFee fee) {
                requireAffordable(fee);
            }
            pair.step();
        }
    }

    private Message next() {
        return pair.alice.wire.isEmpty() ? null : End.decode(pair.alice.wire.peek());
    }

    /** As Bob judges it: in his next commitment. */
    private void requireAffordable(UpdateFee fee) {
        List<Update> received = new ArrayList<>(pair.bob.entity.link.received());
        received.add(new Update.Fee(fee.feeratePerKw()));
        Tally next = Tally.of(pair.bob.commitments(), View.LOCAL_NEXT, received);
        assertThat((next.toOtherMsat() - next.feesMsat(1, 0)) / 1000)
                .as("what update_fee %d leaves to the hub with %d HTLCs", fee.feeratePerKw(), next.untrimmed())
                .isGreaterThanOrEqualTo(pair.bob.commitments().params().local().channelReserveSat());
    }
}
