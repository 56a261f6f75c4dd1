package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer is connected to one process, another hosts its channel, and one message between the two is lost. */
@Tag("ci")
class TermsLostBetweenProcessesTest extends GossipFixture {
    private static final RelayPolicy DEARER = new RelayPolicy(2_000, 200, 80, 1_000, 900_000_000);
    /** For so long payers may go by the former terms. */
    private static final int MINUTES = 10;

    private final AtomicBoolean losesNext = new AtomicBoolean();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePeerHearsOurNewTermsAllTheSame(boolean isPublic) {
        TestNode connected = node(US);
        TestNode hosting = node(US);
        RawPeer alice = peer(connected, A);
        RawPeer idle = peer(hosting, B);
        Optional<ActorRef<ConnectionCommand>> way = Optional.of(wayTo(alice));
        hosting.has(ID, A, isPublic, true, Party.POLICY, way);
        if (isPublic) {
            hosting.announces(ID, A);
        }
        eventually(() -> assertThat(connected.graph.ownUpdate(ID, US.id())).isPresent());
        alice.awaits(ChannelUpdate.class);

        losesNext.set(true);
        hosting.has(ID, A, isPublic, true, DEARER, way);
        eventually(() -> assertThat(connected.graph.ownUpdate(ID, US.id()).map(RelayPolicy::of)).contains(DEARER));
        List<ChannelUpdate> heard = new ArrayList<>();
        for (int minute = 0; minute < MINUTES; minute++) {
            passes(TestNode.LIMITS.syncTimeout());
            idle.settled();
            heard.addAll(updates(alice.settled()));
        }

        assertThat(heard.stream().map(RelayPolicy::of).toList()).as("for her invoices").contains(DEARER);
    }

    private ActorRef<ConnectionCommand> wayTo(RawPeer peer) {
        return kit.spawn(Behaviors.<ConnectionCommand>receiveMessage(message -> {
            if (!losesNext.getAndSet(false)) {
                peer.connection().tell(message);
            }
            return Behaviors.same();
        }));
    }
}
