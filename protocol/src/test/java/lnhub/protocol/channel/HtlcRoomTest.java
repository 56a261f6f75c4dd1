package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A channel whose process is short of memory for HTLCs. */
class HtlcRoomTest {
    private static final long AMOUNT = 1_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final Pair pair = Pair.open();

    private void sendThroughBob(long payment) {
        pair.offer(pair.alice, payment, AMOUNT, EXPIRY, Onions.build(payment, List.of(
                Onions.between(pair.bob.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(new TestNode(5), AMOUNT - 1_000, EXPIRY - 40, payment))).onion());
    }

    @Test
    void whatComesBeyondItsRoomIsFailedBackAndNotPaidOn() {
        pair.bob.node.relay = TestNode.always(pair.bob.node.ref(7));
        pair.bob.node.room = new HtlcRoom(2, 8);
        for (long payment = 1; payment <= 4; payment++) {
            sendThroughBob(payment);
            pair.exchange();
        }
        assertThat(pair.bob.effects(Effect.OfferTo.class)).hasSize(2);
        assertThat(pair.outcomes).containsOnlyKeys(3L, 4L);
        assertThat(pair.bob.effects(Effect.Disconnect.class)).isEmpty();
    }

    @Test
    void offersBeyondItAreRefusedWhetherTheOthersAreSignedOrNot() {
        pair.hold = true;
        pair.alice.node.room = new HtlcRoom(3, 8);
        pair.forward(pair.alice, 1, AMOUNT, EXPIRY);
        pair.exchange();
        for (long payment = 2; payment <= 5; payment++) {
            pair.forward(pair.alice, payment, AMOUNT, EXPIRY);
        }
        assertThat(pair.alice.sent(UpdateAddHtlc.class)).hasSize(3);
        assertThat(pair.alice.effects(Effect.TellRefused.class)).hasSize(2);
    }

    @Test
    void outcomesThatNobodyAcknowledgesTakeRoomToo() {
        pair.alice.node.room = new HtlcRoom(3, 8);
        for (long payment = 1; payment <= 5; payment++) {
            pair.forward(pair.alice, payment, AMOUNT, EXPIRY);
            pair.exchange();
        }
        assertThat(pair.alice.commitments().offered().size()).isZero();
        assertThat(pair.alice.debts().upstream()).hasSize(3);
    }

    @Test
    void whoAddsMoreThanCanBeHeardIsHungUpOnAndKeepsHisChannel() {
        pair.bob.node.room = new HtlcRoom(2, 4);
        for (long payment = 1; payment <= 5; payment++) {
            sendThroughBob(payment);
        }
        pair.alice.sign();
        for (int add = 1; add <= 4; add++) {
            pair.deliver(pair.alice);
        }
        assertThat(pair.bob.effects(Effect.Disconnect.class)).isEmpty();
        pair.deliver(pair.alice);
        assertThat(pair.bob.effects(Effect.Disconnect.class)).hasSize(1);
        assertThat(pair.bob.commitments().received().size()).isZero();

        pair.bob.node.room = HtlcRoom.AMPLE;
        pair.reconnect();
        assertThat(pair.bob.state()).isInstanceOf(Normal.class);
        assertThat(pair.outcomes).hasSize(5);
    }

    @Test
    void heKeepsItHoweverOftenHeComesBack() {
        pair.bob.node.room = new HtlcRoom(2, 4);
        for (long payment = 1; payment <= 5; payment++) {
            sendThroughBob(payment);
        }
        pair.alice.sign();
        pair.exchange();
        for (int connection = 2; connection <= 10; connection++) {
            pair.reconnect();
            assertThat(pair.bob.state().getClass()).as("at connection %d", connection).isEqualTo(Normal.class);
        }

        pair.bob.node.room = HtlcRoom.AMPLE;
        pair.reconnect();
        assertThat(pair.outcomes).hasSize(5);
    }

    @ParameterizedTest
    @CsvSource({"20000, 10", "100000, 50", "965999, 482", "5000000, 483"})
    void aPeerGetsSlotsForWhatHeLocksUp(long capacitySat, int slots) {
        Pair small = Pair.open(CommitmentFormat.ANCHORS, capacitySat, 0);
        assertThat(small.bob.sent(AcceptChannel.class).getFirst().maxAcceptedHtlcs()).isEqualTo(slots);
    }
}
