package lnhub.protocol.channel.forwarding;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.HtlcRoom;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** A failure is owed from the last record of its HTLC on, so no other follows that would take its acknowledgement. */
class OutcomesThatKeepTheirRoomTest {
    private static final long AMOUNT = 1_000;
    private static final long SLOW_MS = 4_000;
    private static final long MINUTE_MS = 60_000;

    /** Alice has opened it, Bob is the hub. */
    private final Pair pair = Pair.open(CommitmentFormat.ANCHORS, 20_000, 5_000_000);
    private long payments;

    private void offerWhatAliceFails(int htlcs) {
        for (int i = 0; i < htlcs; i++) {
            pair.failures.put(++payments, Relay.BUSY);
            pair.pay(pair.bob, payments, AMOUNT);
        }
    }

    /** Bob signs at once, and is acknowledged all that he has told before she says another word. */
    private void aliceTakesHerTime() {
        do {
            if (pair.bob.signRequested) {
                pair.bob.sign();
            }
            pair.settle(pair.bob);
            pair.bob.node.nowMs += pair.alice.wire.isEmpty() ? 0 : SLOW_MS;
        } while (pair.step());
    }

    @Test
    void aChannelWithoutHtlcsCountsForNoMoreThanItsSlots() {
        for (int round = 0; round < 25; round++) {
            pair.bob.node.nowMs += SLOW_MS;
            offerWhatAliceFails(10);
            aliceTakesHerTime();
        }
        assertThat(pair.outcomes.size()).isEqualTo(250);
        assertThat(pair.bob.commitments().isQuiet()).isTrue();
        assertThat(HtlcRoom.held((Live) pair.bob.state(), pair.bob.entity.link))
                .isLessThanOrEqualTo(pair.bob.commitments().params().local().maxAcceptedHtlcs());
    }

    @Test
    void oneWithLittleRoomThatIsSeldomUsedGetsItBack() {
        offerWhatAliceFails(3);
        pair.exchange();
        pair.bob.node.room = new HtlcRoom(3, 12);
        int carried = 0;
        for (int minute = 0; minute < 10; minute++) {
            pair.bob.node.nowMs += MINUTE_MS;
            pair.bob.tell(new Command.PayDebts());
            pair.forward(pair.bob, ++payments, AMOUNT, TestNode.HEIGHT + 200);
            carried += pair.bob.entity.link.proposed().size();
            pair.exchange();
        }
        assertThat(carried).as("forwards taken of ten").isPositive();
    }

    /** A sender who owes his revocation holds acknowledgements up for two looks, and ends that when he likes. */
    @Test
    void acknowledgementsBehindAnOldOneDoNotPileUp() {
        for (int round = 0; round < 20; round++) {
            for (int i = 0; i < 5; i++) {
                pair.failures.put(++payments, Relay.BUSY);
                pair.forward(pair.bob, payments, AMOUNT, TestNode.HEIGHT + 200);
            }
            pair.exchange();
        }
        List<Effect.SettleUpstream> told = takeWhatBobHasTold();
        assertThat(pair.bob.debts().upstream()).hasSize(100);
        acknowledge(told.subList(0, 1));
        pair.bob.node.nowMs += SLOW_MS;
        acknowledge(told.subList(1, told.size()));
        for (int minute = 0; minute < 10; minute++) {
            acknowledge(takeWhatBobHasTold());
            pair.bob.node.nowMs += MINUTE_MS;
            pair.bob.tell(new Command.PayDebts());
        }
        assertThat(pair.bob.commitments().isQuiet()).isTrue();
        assertThat(HtlcRoom.held((Live) pair.bob.state(), pair.bob.entity.link))
                .isLessThanOrEqualTo(pair.bob.commitments().params().local().maxAcceptedHtlcs());
    }

    private List<Effect.SettleUpstream> takeWhatBobHasTold() {
        List<Effect.SettleUpstream> told = pair.bob.effects(Effect.SettleUpstream.class);
        pair.bob.effects.clear();
        return told;
    }

    private void acknowledge(List<Effect.SettleUpstream> told) {
        told.forEach(outcome -> pair.bob.tell(new Command.SettleAcked(outcome.origin())));
    }
}
