package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/**
 * A standby takes over under a running process, and lacks one record: a payment's second attempt. The channel was about
 * to sign when the database went, and starts again: it has lost no record, and knows nothing of the offer.
 */
class AttemptOnlyInMemoryTest extends PaymentHarness {
    private static final Duration ASKS_AGAIN = Duration.ofSeconds(30);

    @Test
    void isNotPaidBesideTheAttemptThatTakesItsNumber() {
        offeredBeforeTheFailover();
        TestRoute third = TestRoute.of(3, 3, AMOUNT);
        routes.add(third.found());

        pass(ASKS_AGAIN);
        // If it is still there, its offer was carried: it cannot record the outcome.
        settle(other, 2, new Settlement.Fulfilled(preimage));
        answers.expectTerminated(entity, Duration.ofSeconds(60));
        List<ChannelRef> carrying = askedToBegin();
        entity = spawn(3);
        nextOffer(third, 2);
        carrying.add(third.channel());

        assertThat(carrying).as("channels that pay the whole amount").containsExactly(third.channel());
    }

    /** The channel tells it every five seconds until then, also after its end. The number is not given anew. */
    @Test
    void itsRefusalIsAcknowledgedThoughNoAttemptTakesItsNumber() {
        offeredBeforeTheFailover();
        Settlement refusal = new Settlement.Rejected(BUSY.encode());
        settle(other, 2, refusal);
        answers.expectTerminated(entity, Duration.ofSeconds(60));
        clock.advance(order(1).limits().timeoutMs());
        entity = spawn(3);
        answers.awaitAssert(Duration.ofSeconds(60), () -> assertThat(now().isOver()).isTrue());

        settle(other, 2, refusal);
        now();

        assertThat(channels.isQuiet()).as("the channel is left without an answer").isFalse();
        expectAck(other, 2);
        routes.add(other.found());
        pay(order(2));
        nextOffer(other, 3);
    }

    /** A channel whose peer is away may not answer for weeks. */
    @Test
    void anOfferWhoseTimeIsOverIsRepeatedWithoutARecord() {
        payOver(route);
        int before = TestJournal.events(id());
        clock.advance(order(1).limits().timeoutMs());
        pass(ASKS_AGAIN);
        nextOffer(route, 1);
        assertThat(TestJournal.events(id())).isEqualTo(before);
    }

    private void offeredBeforeTheFailover() {
        payOver(route);
        searchesHang = true;
        refuse(1);
        now();
        searchesHang = false;
        TestJournal.loseNextRecordFor(id());
        searching.complete(other.found());
        nextOffer(other, 2);
        now();
    }

    private List<ChannelRef> askedToBegin() {
        List<ChannelRef> asked = new ArrayList<>();
        while (!channels.isQuiet()) {
            Fixtures.Channels.Sent sent = channels.next();
            if (sent.command() instanceof Command.OfferHtlc made && made.offer().untilMs() > clock.millis()) {
                asked.add(sent.channel());
            }
        }
        return asked;
    }

    private void pass(Duration duration) {
        clock.advance(duration.toMillis());
        time.timePasses(duration);
    }

    private String id() {
        return "payment|" + paymentHash.toHex();
    }
}
