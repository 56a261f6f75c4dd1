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
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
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
    private static final ChannelRef ON_CHAIN = new ChannelRef(UNKNOWN);

    private final BlockingQueue<Object> socket = new LinkedBlockingQueue<>();
    private ActorRef<ConnectionCommand> flooded;
    private volatile boolean hasOpenChannel;

    @BeforeEach
    void attached() {
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.ignore()));
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN, kit.spawn(Behaviors.ignore()),
                Duration.ofHours(1), new Connections(anybody -> hasOpenChannel), (node, introduce) -> () -> { });
        flooded = kit.spawn(
                ConnectionActor.create(new FakeSocket(PEER, socket, () -> 0), services, new Entities(sharding)));
        say(new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY));
        entityAnswers();
        told();
    }

    @Test
    void theChannelIsNotToldSomethingForEachPause() throws InterruptedException {
        hasOpenChannel = true;
        for (int i = 0; i < PAUSES; i++) {
            Collections.nCopies(64, ErrorMessage.of(Bytes32.ZEROES, "all is wrong")).forEach(this::say);
            entityAnswers();
            awaitResumption();
        }

        expectFewWords();
    }

    /** One that has ended on chain needs no database to pass over what it hears, and to say so. */
    @Test
    void norForEachPauseThatAnotherChannelEnds() throws InterruptedException {
        say(ErrorMessage.of(CHANNEL_ID, "all is wrong"));
        for (int i = 1; i <= PAUSES; i++) {
            Collections.nCopies(31, new ChannelReestablish(UNKNOWN, 3, 2, UNKNOWN, PEER, TlvStream.EMPTY))
                    .forEach(this::say);
            flooded.tell(new ConnectionCommand.Counted(ON_CHAIN, 0, 31L * i));
            awaitResumption();
        }

        expectFewWords();
    }

    private void entityAnswers() {
        flooded.tell(new ConnectionCommand.Attach(Map.of(CHANNEL_ID, CHANNEL, UNKNOWN, ON_CHAIN), peer));
    }

    /** The probe hears both channels: only the one that works nothing off was sent a single message. */
    private void expectFewWords() {
        List<ChannelCommand> told = told();
        assertThat(told.stream().filter(ChannelCommand.LastError.class::isInstance).count()).as("reminders")
                .isLessThan(PAUSES / 5);
        assertThat(told.stream().filter(new ChannelCommand.Count(flooded, 1)::equals).count()).as("counts")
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
        return channel.fishForMessage(SOON, told -> told instanceof ChannelCommand.FromPeer from
                && from.message().channelId().equals(CHANNEL_ID)
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndCollect());
    }

    private void say(Message message) {
        flooded.tell(new ConnectionCommand.Received(message, 0));
    }
}
