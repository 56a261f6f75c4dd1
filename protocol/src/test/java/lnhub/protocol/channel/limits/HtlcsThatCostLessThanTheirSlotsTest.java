package lnhub.protocol.channel.limits;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.HtlcRoom;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Alice wants room in Bob's process, and to lock up little for it. */
@Tag("proof")
class HtlcsThatCostLessThanTheirSlotsTest {
    private static final int HEIGHT = 1_000;
    private static final long NEVER = 499_999_999;
    private static final int HTLCS = 240;
    private static final int FOUR_WEEKS = 4_032;

    private static int held(End end) {
        return end.state() instanceof Live live ? HtlcRoom.held(live, end.entity.link) : 0;
    }

    private static void deliverAll(Pair pair, End from) {
        while (!from.wire.isEmpty()) {
            pair.deliver(from);
        }
    }

    /** She revokes nothing for them, so none is failed. One has an output, and never expires. */
    @Test
    void theyTakeNoRoomForEverOnceSheHasHerMoneyBack() {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(HEIGHT), TestWallet.AMPLE,
                TestNode.shortDelay(), 0);
        Pair pair = chained.pair;
        pair.pay(pair.alice, 1, 400_000, NEVER);
        for (int payment = 2; payment <= HTLCS; payment++) {
            pair.pay(pair.alice, payment, 1);
        }
        pair.alice.sign();
        deliverAll(pair, pair.alice);
        chained.bob.tell(new Command.PeerError("close"));
        pair.disconnect();
        chained.mine(3);
        assertThat(chained.gainedSat(chained.alice)).isGreaterThan(ChainedPair.CAPACITY_SAT - 3_000);

        assertThat(held(pair.bob)).isZero();

        chained.mine(FOUR_WEEKS);
        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
    }

    /** Those that Bob has failed stay until she signs, and their slots are free as soon as she has revoked. */
    @Test
    void aSlotHoldsTwoAndBothAreCounted() {
        Pair pair = Pair.open(CommitmentFormat.ANCHORS, 20_000, 0);
        int slots = pair.bob.commitments().params().local().maxAcceptedHtlcs();
        pair.bob.node.room = new HtlcRoom(0, Integer.MAX_VALUE);
        for (int payment = 1; payment <= slots; payment++) {
            pair.pay(pair.alice, payment, 1);
        }
        pair.alice.sign();
        for (int round = 1; round <= 2; round++) {
            deliverAll(pair, pair.alice);
            pair.bob.sign();
            deliverAll(pair, pair.bob);
        }
        for (int payment = 1; payment <= slots; payment++) {
            pair.pay(pair.alice, slots + payment, 1);
        }
        deliverAll(pair, pair.alice);
        assertThat(pair.bob.wantsDisconnect).isFalse();
        assertThat(held(pair.bob)).isEqualTo(2 * slots);
    }
}
