package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.actors.acceptor.Verdict;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Strangers may all say open_channel first, and funding_created only when each has been accepted, or never: a channel
 * has its place from the beginning. Here one place is left.
 */
class PlacesForOpeningsTest extends PeerFixture {
    private int strangers;

    private record Stranger(ActorRef<PeerCommand> entity, TestProbe<ConnectionCommand> connection) {
        /** @return the channel, if it is begun */
        Optional<ChannelRef> answer() {
            return connection.receiveMessage(SOON) instanceof ConnectionCommand.Route route
                    ? Optional.of(route.ref()) : Optional.empty();
        }

        /** Until its entity has dealt with all that it was told. */
        void await(TestProbe<PeerCommand.Status> status) {
            entity.tell(new PeerCommand.Query(status.ref()));
            status.receiveMessage(SOON);
        }
    }

    @BeforeEach
    void takeAllPlacesButOne() {
        ChannelState unconfirmed = TestStates.awaitingReady(1);
        for (int i = 1; i < Openings.MAX_UNCONFIRMED; i++) {
            channels.update(new ChannelRef(Hashes.sha256(Integer.toString(i).getBytes())), unconfirmed, true, 1);
        }
    }

    private Stranger wantsAChannel() {
        PublicKey key = TestStates.key(50 + strangers++);
        TestProbe<ConnectionCommand> own = kit.createTestProbe();
        peer = spawn(key);
        connected(own);
        own.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        peer.tell(new PeerCommand.Opening(own.ref(), new OpenChannel(Bytes32.ZEROES, UNKNOWN, 100_000, 0, 354,
                100_000_000, 1_000, 1, 1_000, 144, 30, key, key, key, key, key, key, 1, TlvStream.EMPTY)));
        return new Stranger(peer, own);
    }

    @Test
    void aChannelHasItsPlaceBeforeItHasARecordAndUntilItOrItsPeersEntityEnds() {
        Stranger first = wantsAChannel();
        ChannelRef begun = first.answer().orElseThrow();
        assertThat(wantsAChannel().answer()).as("a channel beyond the last place").isEmpty();

        first.entity().tell(new PeerCommand.Ended(begun));
        first.await(kit.createTestProbe());
        Stranger next = wantsAChannel();
        assertThat(next.answer()).isPresent();

        kit.stop(next.entity(), SOON);
        assertThat(wantsAChannel().answer()).isPresent();
    }

    /** The channel answers nothing, as while the database is away: open_channel waits for it in memory. */
    @Test
    void aStrangerWhoLeavesFreesNoPlaceWhileHisChannelHasNotHeardOfIt() {
        Stranger gone = wantsAChannel();
        ChannelRef begun = gone.answer().orElseThrow();
        gone.entity().tell(new PeerCommand.Disconnected(gone.connection().ref(), "closed by the peer"));
        gone.entity().tell(new PeerCommand.Reconnect());
        gone.await(kit.createTestProbe());
        if (hasAskedToEnd(gone)) {
            kit.stop(gone.entity(), SOON);
        }

        assertThat(wantsAChannel().answer()).as("a channel beyond the last place").isEmpty();

        gone.entity().tell(new PeerCommand.Ended(begun));
        passivated.awaitAssert(SOON, () -> assertThat(hasAskedToEnd(gone)).isTrue());
    }

    private boolean hasAskedToEnd(Stranger stranger) {
        ActorRef<PeerCommand> last = kit.system().ignoreRef();
        passivated.ref().tell(last);
        return Stream.generate(() -> passivated.receiveMessage(SOON)).takeWhile(entity -> !entity.equals(last))
                .toList().contains(stranger.entity());
    }

    @Test
    void thePlaceMayBeGoneWhileTheOperatorsProgramsThink() {
        CompletableFuture<Verdict> decision = new CompletableFuture<>();
        verdict = decision;
        Stranger slow = wantsAChannel();
        slow.await(kit.createTestProbe());
        verdict = CompletableFuture.completedStage(Verdict.ACCEPTED);
        assertThat(wantsAChannel().answer()).isPresent();

        decision.complete(Verdict.ACCEPTED);

        assertThat(slow.answer()).as("a channel beyond the last place").isEmpty();
    }
}
