package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer makes its connection pause as often as its entity answers. Its channel works nothing off meanwhile. */
class FloodOfRemindersTest extends PeerFixture {
    private static final int PAUSES = 500;

    private final BlockingQueue<Object> socket = new LinkedBlockingQueue<>();
    private ActorRef<ConnectionCommand> flooded;

    @BeforeEach
    void attached() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        channel.expectMessageClass(ChannelCommand.Registered.class, SOON);
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            peer.tell(message);
            return Behaviors.same();
        })));
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN, kit.spawn(Behaviors.ignore()),
                Duration.ofHours(1), new Connections(anybody -> true), (node, introduce) -> {
                    introduce.run();
                    return () -> { };
                });
        flooded = kit.spawn(
                ConnectionActor.create(new FakeSocket(PEER, socket, () -> 0), services, new Entities(sharding)));
        say(new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY));
        told();
    }

    @Test
    void theChannelIsNotToldSomethingForEachPause() throws InterruptedException {
        for (int i = 0; i < PAUSES; i++) {
            Collections.nCopies(64, ErrorMessage.of(Bytes32.ZEROES, "all is wrong")).forEach(this::say);
            awaitResumption();
        }

        List<ChannelCommand> told = told();
        assertThat(told.stream().filter(ChannelCommand.LastError.class::isInstance).count()).as("reminders")
                .isLessThan(PAUSES / 5);
        assertThat(told.stream().filter(ChannelCommand.Count.class::isInstance).count()).as("counts")
                .isLessThan(PAUSES / 5);
    }

    private void awaitResumption() throws InterruptedException {
        Object asked;
        do {
            asked = socket.poll(SOON.toSeconds(), TimeUnit.SECONDS);
            assertThat(asked).isNotNull();
        } while (!asked.equals("resume"));
    }

    /** What the channel was told since this was last asked. */
    private List<ChannelCommand> told() {
        say(new ChannelReestablish(CHANNEL_ID, 3, 2, UNKNOWN, PEER, TlvStream.EMPTY));
        return channel.fishForMessage(SOON, told -> told instanceof ChannelCommand.FromPeer
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndCollect());
    }

    private void say(Message message) {
        flooded.tell(new ConnectionCommand.Received(message, 0));
    }
}
