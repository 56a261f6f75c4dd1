package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A peer says its terms once, just when another process, which hosts the channel, first tells of that. */
class TermsOfPrivateChannelsTest extends GossipFixture {
    private volatile CompletableFuture<Void> judges = CompletableFuture.completedFuture(null);
    private TestNode connected;
    private RawMember hosting;
    private RawPeer alice;

    @BeforeEach
    void connect() {
        hosting = new RawMember(kit, US);
        connected = new TestNode(kit, US, chain, clock, TestNode.LIMITS, turn -> judges.thenRun(turn));
        hosting.joins(1);
        alice = peer(connected, A);
        alice.settled();
    }

    private void hostTellsOf(List<ShortChannelId> ids) {
        List<SharedGossip.Unannounced> said = ids.stream().map(id -> new SharedGossip.Unannounced(id, A.id(),
                Optional.of(US.updates(id, A, NOW, false)), Optional.empty())).toList();
        connected.gossip.tell(new MemberMessage.Accepted(hosting.ref(), 1, 2,
                new SharedGossip(TestChain.HEIGHT, List.of(), List.of(), said, List.of())));
    }

    @Test
    void theyCountWhenTheyAreJudgedInOneTurnWithTheHostsWord() {
        judges = new CompletableFuture<>();
        alice.sends(B.announcesItself(NOW)); // any turn is under way
        hostTellsOf(List.of(ID));
        alice.sends(A.updates(ID, US, NOW, false));
        alice.settled();
        judges.complete(null);
        hosting.awaitsAsk(2);
        flushed(alice);
        flushed(alice);

        assertThat(connected.graph.ownUpdate(ID, US.id())).isPresent();
        assertThat(connected.graph.peerUpdate(ID)).contains(A.updates(ID, US, NOW, false));
    }

    /** After a start of the whole node all channels are as unknown as new ones. */
    @Test
    void thoseOfAHundredChannelsCountWhenTheyOvertakeTheHostsWord() {
        List<ShortChannelId> ids = IntStream.range(0, 100)
                .mapToObj(i -> ShortChannelId.of(ID.blockHeight(), i, 0)).toList();
        ids.forEach(id -> alice.sends(A.updates(id, US, NOW, false)));
        alice.settled();
        hostTellsOf(ids);
        hosting.awaitsAsk(2);
        flushed(alice);
        flushed(alice);

        assertThat(ids.stream().filter(id -> connected.graph.peerUpdate(id).isPresent()).count()).isEqualTo(100);
    }
}
