package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.protocol.wire.Message;
import org.junit.jupiter.api.Test;

/**
 * A hostile peer announces a channel of others with keys of its own. Until the chain has answered nobody can tell, and
 * what these keys have signed waits.
 */
class ForgedGossipTest extends GossipFixture {
    private static final Party FORGER = Party.of(5);
    private static final Party ACCOMPLICE = Party.of(6);

    private final CompletableFuture<Void> answer = new CompletableFuture<>();

    private RawPeer forges(TestNode node) {
        RawPeer forger = peer(node, FORGER);
        forger.settled();
        chain.slow = Optional.of(answer);
        forger.sends(FORGER.announces(ID, ACCOMPLICE));
        forger.sends(FORGER.updates(ID, ACCOMPLICE, NOW + 1_000));
        forger.sends(ACCOMPLICE.updates(ID, FORGER, NOW + 1_000));
        forger.sends(FORGER.announcesItself(NOW));
        forger.sends(ACCOMPLICE.announcesItself(NOW));
        forger.settled();
        chain.slow = Optional.empty();
        return forger;
    }

    @Test
    void whatWaitsUnderAFalseAnnouncementDoesNotEnterWithTheTrueOneOfAnotherProcess() {
        TestNode attacked = node(US);
        TestNode other = node(US);
        RawPeer asking = peer(attacked, C);
        asking.wants(0);
        asking.settled();
        RawPeer forger = forges(attacked);
        RawPeer honest = peer(other, A);
        tellsOfAb(honest);
        honest.sends(A.announcesItself(NOW));
        List<Message> told = new ArrayList<>();
        eventually(() -> {
            assertKnown(attacked, ID);
            told.addAll(gossip(asking.settled()));
            assertThat(told).hasSizeGreaterThanOrEqualTo(4);
        });
        answer.complete(null);
        forger.settled();
        told.addAll(flushed(asking));
        told.addAll(flushed(asking));
        assertThat(told).containsExactlyInAnyOrder(A.announces(ID, B), A.updates(ID, B, NOW), B.updates(ID, A, NOW),
                A.announcesItself(NOW));
        for (TestNode node : List.of(attacked, other)) {
            assertThat(node.graph().node(FORGER.id())).isEmpty();
            assertThat(node.graph().node(ACCOMPLICE.id())).isEmpty();
        }
    }

    /** Else the invoices of all processes would name fees that nobody asks for. */
    @Test
    void whatWaitsUnderAFalseAnnouncementIsNotTakenForTheWordOfOurPeer() {
        TestNode attacked = node(US);
        TestNode other = node(US);
        RawPeer alice = peer(attacked, A);
        attacked.has(ID, A, false, true, Party.POLICY, Optional.of(alice.connection()));
        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).isPresent());
        forges(attacked).settled();
        assertThat(attacked.graph.peerUpdate(ID)).isEmpty();
        alice.sends(A.updates(ID, US, NOW, false));
        eventually(() -> assertThat(other.graph.peerUpdate(ID)).contains(A.updates(ID, US, NOW, false)));
        assertThat(attacked.graph.peerUpdate(ID)).contains(A.updates(ID, US, NOW, false));
        assertThat(updates(alice.settled())).as("ours is not outdone").hasSize(1);
    }

    /** The peer says it once, as soon as both have signed the announcement. */
    @Test
    void whatWaitsUnderAFalseAnnouncementDoesNotOutdateTheWordOfOurPeer() {
        TestNode attacked = node(US);
        TestNode hosting = node(US);
        RawPeer alice = peer(attacked, A);
        hosting.has(ID, A, false, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(attacked.graph.ownUpdate(ID, US.id())).isPresent());
        forges(attacked);
        alice.sends(A.updates(ID, US, NOW));
        alice.settled();
        hosting.announces(ID, A);
        answer.complete(null);
        eventually(() -> assertThat(attacked.graph().channel(ID)).isPresent());
        alice.settled();
        assertThat(attacked.graph.peerUpdate(ID)).contains(A.updates(ID, US, NOW));
        eventually(() -> assertKnown(hosting, ID));
        eventually(() -> assertKnown(attacked, ID));
    }

    /** Peers say it once, and for the updates of a channel that is known nobody is ever asked. */
    @Test
    void theTrueUpdatesAreNotLostWhenTheForgerThenTellsTheTrueAnnouncementAlone() {
        TestNode attacked = node(US);
        TestNode other = node(US);
        onChain(ID, A, B);
        RawPeer forger = forges(attacked);
        RawPeer honest = peer(attacked, A);
        tellsOfAb(honest);
        honest.settled();
        answer.complete(null);
        forger.settled();
        forger.sends(A.announces(ID, B));
        forger.settled();
        forger.leaves();
        flushed(honest);
        assertKnown(attacked, ID);
        eventually(() -> assertKnown(other, ID));
    }
}
