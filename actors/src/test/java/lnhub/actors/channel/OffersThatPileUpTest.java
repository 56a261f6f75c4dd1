package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * An offer is repeated at each look until it is answered, also while it only waits for its turn. If each repetition
 * waits too, and costs a record, a channel that is asked for more than it can refuse between two looks never catches
 * up: its peer and the chain wait behind ever more of them, until the heap is full.
 */
@Timeout(60)
class OffersThatPileUpTest extends ChannelEntityFixture {
    private static final int HTLCS = 5;
    private static final int LOOKS = 12;
    private static final long TOO_MUCH_MSAT = 2_000_000_000L;

    private ActorRef<ChannelCommand> channel;

    @Test
    void whatIsRepeatedWhileItWaitsIsNotRefusedEachTime() {
        openAndConnect();
        AtomicInteger records = new AtomicInteger();
        directory.records().listen(step -> records.incrementAndGet());

        CompletableFuture<Void> hasTime = new CompletableFuture<>();
        readingTheClock = hasTime::join;
        for (int look = 0; look < LOOKS; look++) {
            for (int id = 0; id < HTLCS; id++) {
                offer(id);
            }
        }
        hasTime.complete(null);
        afterAllThatWaits();

        assertThat(records.get()).as("writes for %d HTLCs", HTLCS).isBetween(1, 2 * HTLCS);
    }

    private void openAndConnect() {
        entities.sharding().init(Entity.of(Entities.CHANNEL, incoming -> Behaviors.<ChannelCommand>ignore()));
        channel = recovered(TestStates.normalEvents(1));
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(600)));
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        connect(channel, connection);
        channel.tell(new ChannelCommand.FromPeer(connection.ref(), 1, new ChannelReestablish(
                TestStates.params(1).channelId(), 1, 0, Bytes32.ZEROES, TestStates.key(3), TlvStream.EMPTY)));
        assertThat(afterAllThatWaits().connected()).isTrue();
    }

    private void offer(long id) {
        channel.tell(new ChannelCommand.Tell(new Command.OfferHtlc(new Offer(
                new Origin.Forwarded(TestStates.ref(2), id), 0, TOO_MUCH_MSAT, TestStates.bytes32(9), 700,
                Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE])))));
    }

    private ChannelCommand.Snapshot afterAllThatWaits() {
        TestProbe<ChannelCommand.Snapshot> answers = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(answers.ref()));
        return answers.receiveMessage(SOON);
    }
}
