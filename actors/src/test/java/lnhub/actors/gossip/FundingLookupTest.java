package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.QueryChannelRange;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No channel is believed in before the chain has shown its funding output, nor after that is spent. */
@Tag("ci")
class FundingLookupTest extends GossipFixture {
    private static final ShortChannelId OTHER = ShortChannelId.of(ID.blockHeight(), 8, 1);

    /** The forger signs with keys of his own: until the chain has answered nobody can tell who speaks the truth. */
    @Test
    void aForgerWhoAnnouncesAChannelOfOthersFirstCostsThemNoConnection() {
        TestNode node = node(US);
        RawPeer forger = peer(node, C);
        RawPeer honest = peer(node, A);
        honest.settled();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        forger.sends(C.announces(ID, Party.of(5)));
        forger.settled();
        tellsOfAb(honest);
        honest.settled();
        gate.complete(null);
        honest.settled();
        assertThat(honest.closed()).isEmpty();
        tellsOfAb(honest);
        honest.settled();
        assertKnown(node, ID);
    }

    /** To make the twin of a signature, with n - s in place of s, needs no key. */
    @Test
    void aTwinWithAHighSignatureDoesNotCrowdOutANodeWhoseChannelWaits() {
        TestNode node = node(US);
        RawPeer forger = peer(node, C);
        RawPeer honest = peer(node, A);
        honest.settled();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        NodeAnnouncement m = B.announcesItself(NOW);
        tellsOfAb(forger);
        forger.sends(new NodeAnnouncement(twin(m.signature()), m.features(), m.timestamp(), m.nodeId(), m.rgbColor(),
                m.alias(), m.addresses(), m.extra()));
        forger.settled();
        tellsOfAb(honest);
        honest.sends(m);
        honest.settled();
        gate.complete(null);
        flushed(honest);
        assertKnown(node, ID);
        assertThat(node.graph().node(B.id()).orElseThrow().announcement()).contains(m);
    }

    /** The node's clock was once a year ahead, and a stranger has kept what it signed then. */
    @Test
    void aReplayFromTheFutureDoesNotCrowdOutANodeWhoseChannelWaits() {
        TestNode node = node(US);
        RawPeer stranger = peer(node, C);
        RawPeer honest = peer(node, A);
        honest.settled();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        tellsOfAb(stranger);
        stranger.sends(B.announcesItself(NOW + 365 * 86_400));
        stranger.settled();
        tellsOfAb(honest);
        honest.sends(B.announcesItself(NOW));
        honest.settled();
        gate.complete(null);
        flushed(honest);
        assertKnown(node, ID);
        assertThat(node.graph().node(B.id()).orElseThrow().announcement()).contains(B.announcesItself(NOW));
    }

    private static Signature twin(Signature low) {
        BigInteger order = new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);
        BigInteger high = order.subtract(new BigInteger(low.toHex().substring(64), 16));
        return Signature.fromHex(low.toHex().substring(0, 64) + high.toString(16));
    }

    @Test
    void aFundingOutputOfOthersMakesNoChannel() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        chain.put(ID, A.funds(ID, C));
        sender.sends(A.announces(ID, B));
        sender.sends(A.updates(ID, B, NOW));
        sender.settled();
        assertThat(node.graph().channelCount()).isZero();
        assertThat(chain.lookups).hasValue(1);
        assertThat(sender.closed()).as("the chain we see may be the one behind").isEmpty();
    }

    @Test
    void aChainThatDoesNotAnswerIsAskedAgain() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        sender.settled();
        chain.down = true;
        tellsOfAb(sender);
        sender.settled();
        assertThat(node.graph().channelCount()).isZero();
        chain.down = false;
        passes(TestNode.LIMITS.retry());
        sender.settled();
        assertKnown(node, ID);
        assertThat(chain.lookups).hasValue(2);
    }

    /** Peers tell of the oldest channels first, so on a pruned bitcoind nothing else would ever be looked up. */
    @Test
    void channelsWhoseBlocksArePrunedKeepNobodyWaiting() {
        chain.oldestBlock = ID.blockHeight();
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        for (int i = 0; i < 2 * TestNode.LIMITS.lookupsAtOnce(); i++) {
            sender.sends(A.announces(ShortChannelId.of(ID.blockHeight() - 1, i, 0), B));
        }
        tellsOfAb(sender);
        eventually(() -> assertKnown(node, ID));
    }

    /** The peer's bitcoind may be blocks ahead of ours, and the peer says everything only once. */
    @Test
    void aChannelThatIsAnnouncedBeforeWeSawItsBlocksIsKept() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        ShortChannelId next = ShortChannelId.of(TestChain.HEIGHT + 1, 3, 0);
        onChain(next, A, B);
        sender.sends(A.announces(next, B));
        sender.sends(A.updates(next, B, NOW));
        sender.sends(B.updates(next, A, NOW));
        sender.sends(B.announcesItself(NOW));
        flushed(sender);
        assertThat(node.graph().channelCount()).isZero();
        for (int i = 0; i < 6; i++) {
            chain.block();
        }
        flushed(sender);
        assertKnown(node, next);
        assertThat(node.graph().node(B.id()).orElseThrow().announcement()).contains(B.announcesItself(NOW));
        assertThat(chain.lookups).hasValue(1);
    }

    @Test
    void gossipWaitsUntilTheHeightIsKnown() {
        chain.down = true;
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        tellsOfAb(sender);
        assertThat(sender.settled()).noneMatch(QueryChannelRange.class::isInstance);
        assertThat(node.graph().channelCount()).isZero();
        chain.down = false;
        passes(TestNode.LIMITS.retry());
        assertThat(sender.settled()).anyMatch(QueryChannelRange.class::isInstance);
        assertKnown(node, ID);
    }

    @Test
    void anOutputSpentWhileTheChainAnsweredIsNotTakenForUnspent() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        sender.settled();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        tellsOfAb(sender);
        sender.settled();
        chain.block(A.funds(ID, B).outPoint());
        chain.remove(ID);
        chain.slow = Optional.empty();
        gate.complete(null);
        sender.settled();
        assertThat(chain.lookups).hasValue(2);
        assertThat(node.graph().channelCount()).isZero();
    }

    /** Who announced the channel has not said all of it. */
    @Test
    void whatIsHeardWhileTheChainsAnswerIsJudgedGoesToTheOneWhoAnnouncedTheChannel() {
        BlockingQueue<Runnable> turns = new LinkedBlockingQueue<>();
        TestNode node = new TestNode(kit, US, chain, clock, TestNode.LIMITS, turns::add);
        RawPeer first = peer(node, A);
        RawPeer second = peer(node, B);
        first.wants(0);
        judged(turns, first);
        flushed(first);
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        onChain(ID, A, B);
        first.sends(A.announces(ID, B));
        first.sends(A.updates(ID, B, NOW));
        judged(turns, first);
        second.sends(A.updates(ID, B, NOW + 1));
        second.settled();
        gate.complete(null);
        second.settled();
        judged(turns, first);
        assertThat(flushed(first)).contains(A.updates(ID, B, NOW + 1));
    }

    /** Any output of the chain can be announced for nothing, and so fast that no block finds the node at rest. */
    @Test
    void theOutputsThatAForgerNamesAreNotRemembered() throws InterruptedException {
        BlockingQueue<Runnable> turns = new LinkedBlockingQueue<>();
        TestNode node = new TestNode(kit, US, chain, clock, TestNode.LIMITS, turns::add);
        RawPeer forger = peer(node, C);
        onChain(ID, A, B);
        onChain(OTHER, A, B);
        forger.sends(C.announces(ID, Party.of(5)));
        judged(turns, forger);
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        forger.sends(C.announces(OTHER, Party.of(5)));
        judged(turns, forger);
        CompletableFuture<Void> block = CompletableFuture.runAsync(chain::block);
        Runnable ofBlock = turns.take();
        chain.slow = Optional.empty();
        gate.complete(null);
        forger.settled();
        ofBlock.run();
        block.join();
        judged(turns, forger);
        assertThat(chain.lookups).hasValue(3);
        assertThat(node.graph.fundings().funding(ID)).isEmpty();
        assertThat(node.graph.fundings().funding(OTHER)).isEmpty();
    }

    /** Lets the node judge, turn by turn, until there is nothing left. */
    private static void judged(BlockingQueue<Runnable> turns, RawPeer peer) {
        peer.settled();
        for (Runnable turn = turns.poll(); turn != null; turn = turns.poll()) {
            turn.run();
            peer.settled();
        }
    }

    /** Whoever funds an output can announce it again and again, with any keys, while he spends it. */
    @Test
    void aChannelThatIsAnnouncedAgainWhileTheChainIsAskedEndsNoGossip() {
        TestNode node = node(US);
        RawPeer sender = peer(node, C);
        onChain(ID, A, B);
        ChannelAnnouncement forged = C.announces(ID, Party.of(5));
        sender.sends(forged);
        sender.settled();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        sender.sends(forged);
        sender.settled();
        chain.block(A.funds(ID, B).outPoint());
        sender.sends(forged);
        sender.settled();
        chain.slow = Optional.empty();
        gate.complete(null);
        sender.settled();
        onChain(OTHER, A, B);
        sender.sends(A.announces(OTHER, B));
        sender.sends(A.updates(OTHER, B, NOW));
        sender.settled();
        assertThat(node.graph().channel(OTHER)).isPresent();
    }

    @Test
    void aNodeThatAnnouncesItselfBeforeTheChainHasAnsweredIsKept() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        sender.settled();
        CompletableFuture<Void> gate = new CompletableFuture<>();
        chain.slow = Optional.of(gate);
        tellsOfAb(sender);
        sender.sends(A.announcesItself(NOW));
        sender.sends(C.announcesItself(NOW));
        RawPeer forger = peer(node, B);
        NodeAnnouncement m = B.announcesItself(NOW);
        forger.sends(new NodeAnnouncement(m.signature(), m.features(), NOW + 1, m.nodeId(), m.rgbColor(), m.alias(),
                m.addresses(), m.extra()));
        forger.awaitsClose();
        sender.sends(m);
        sender.settled();
        gate.complete(null);
        sender.settled();
        assertThat(node.graph().node(A.id()).orElseThrow().announcement()).contains(A.announcesItself(NOW));
        assertThat(node.graph().node(B.id()).orElseThrow().announcement()).contains(m);
        assertThat(node.graph().node(C.id())).isEmpty();
    }

    @Test
    void aSpentChannelIsNotOfferedAnyMoreAndForgottenAfter72Blocks() {
        TestNode node = node(US);
        RawPeer sender = peer(node, A);
        tellsOfAb(sender);
        sender.settled();
        chain.block(A.funds(ID, B).outPoint());
        sender.settled();
        assertThat(node.graph().channel(ID).orElseThrow().isSpent()).isTrue();
        chain.disconnect();
        sender.settled();
        assertThat(node.graph().channel(ID).orElseThrow().isSpent()).isFalse();
        chain.block(A.funds(ID, B).outPoint());
        RawPeer asking = peer(node, B);
        asking.wants(0);
        assertThat(flushed(asking)).as("nor is what waited for the flush").isEmpty();
        for (int i = 0; i < 71; i++) {
            chain.block();
        }
        assertThat(node.graph().channelCount()).isOne();
        chain.block();
        sender.settled();
        assertThat(node.graph().channelCount()).isZero();
    }
}
