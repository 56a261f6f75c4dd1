package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When {@code synced_to_graph} becomes true. */
@Tag("ci")
class SyncedToGraphTest extends GossipFixture {
    private final TestNode node = node(US);

    private boolean isSynced(RawPeer peer) {
        peer.settled();
        return node.graph.isSynced();
    }

    @Test
    void notBeforeThePeerAndTheChainHaveAnswered() {
        RawPeer peer = peer(node, A);
        peer.lists(ID);
        peer.isAskedFor();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        tellsOfAb(peer);
        assertThat(isSynced(peer)).isFalse();
        peer.endsAnswer();
        assertThat(isSynced(peer)).isFalse();
        gate.complete(null);
        assertThat(isSynced(peer)).isTrue();
        assertKnown(node, ID);
    }

    @Test
    void notWhileAnotherPeerStillAnswers() {
        RawPeer router = peer(node, A);
        RawPeer wallet = peer(node, C);
        router.lists(ID);
        router.isAskedFor();
        wallet.lists();
        assertThat(isSynced(wallet)).isFalse();
        tellsOfAb(router);
        router.endsAnswer();
        assertThat(isSynced(router)).isTrue();
    }

    @Test
    void notByAPeerThatLeavesHalfwayAndOneThatKnowsNothing() {
        RawPeer router = peer(node, A);
        router.lists(ID);
        router.isAskedFor();
        tellsOfAb(router);
        router.settled();
        router.leaves();
        RawPeer wallet = peer(node, C);
        wallet.lists();
        assertThat(isSynced(wallet)).isFalse();
        RawPeer next = peer(node, B);
        next.lists(ID);
        assertThat(isSynced(next)).isTrue();
    }

    @Test
    void notByWalletsThatKnowNothingWhileARouterWaitsForItsTurn() {
        List<RawPeer> wallets = IntStream.range(0, TestNode.LIMITS.syncsAtOnce())
                .mapToObj(i -> peer(node, Party.of(50 + i))).toList();
        RawPeer router = peer(node, A);

        wallets.forEach(RawPeer::lists);
        assertThat(isSynced(wallets.getLast())).isFalse();

        router.lists();
        assertThat(isSynced(router)).isTrue();
    }

    @Test
    void aMemberWithoutPeersIsSyncedByOneThatIs() {
        RawPeer peer = peer(node, A);
        peer.lists(ID);
        peer.isAskedFor();
        tellsOfAb(peer);
        TestNode member = node(US);
        eventually(() -> assertKnown(member, ID));
        assertThat(member.graph.isSynced()).isFalse();
        peer.endsAnswer();
        eventually(() -> assertThat(member.graph.isSynced()).isTrue());
    }
}
