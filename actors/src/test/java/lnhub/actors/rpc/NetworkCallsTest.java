package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.TestConnection;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.UpdateBudget;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A network of one public channel, between strangers, and one of ours that only its two ends know of. */
class NetworkCallsTest {
    private static final PublicKey STRANGER = TestStates.key(8);
    private static final ShortChannelId PUBLIC = ShortChannelId.of(400, 1, 1);
    private static final OutPoint FUNDING = new OutPoint(TestStates.bytes32(66), 1);

    @TempDir
    private Path folder;
    private TestHub hub;
    private GraphQueries network;

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
        network = hub.graphQueries;
        hub.graph.set(Graph.EMPTY.with(announced(PUBLIC, TestStates.key(9))));
        hub.fundings.watch(FUNDING, PUBLIC);
        hub.show(1, TestStates.normal(1));
    }

    private static Channel announced(ShortChannelId id, PublicKey other) {
        Signature none = Signature.wrap(new byte[Signature.SIZE]);
        boolean first = STRANGER.compareTo(other) < 0;
        return Channel.announced(new ChannelAnnouncement(none, none, none, none, Features.EMPTY, Bytes32.ZEROES, id,
                first ? STRANGER : other, first ? other : STRANGER, STRANGER, other, Bytes.EMPTY), 70_000);
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    @Test
    void aNodeOfTheGraphHasItsChannels() {
        assertThat(network.node(STRANGER).channels()).extracting(Channel::shortChannelId).containsExactly(PUBLIC);
        assertThat(network.node(STRANGER).unannounced()).isEmpty();
        assertThatThrownBy(() -> network.node(TestStates.key(7))).isInstanceOf(Refused.class)
                .hasMessage("unable to find node");
    }

    /** Before its first public channel nobody else knows it. */
    @Test
    void theNodeItselfIsAlwaysKnownWithItsHiddenChannels() {
        GraphQueries.NodeEntry own = network.node(TestStates.NODE);
        assertThat(own.self().orElseThrow().alias()).isEqualTo("hub");
        assertThat(own.self().orElseThrow().addresses()).containsExactly("127.0.0.1:9735");
        assertThat(own.unannounced()).extracting(NodeChannel::ref).containsExactly(TestStates.ref(1));
        assertThat(own.channels()).isEmpty();
    }

    @Test
    void channelsAreFoundByIdAndByFundingOursToo() {
        assertThat(network.channel(PUBLIC).orElseThrow().funding()).contains(FUNDING);
        assertThat(network.channel(FUNDING)).isEqualTo(network.channel(PUBLIC));
        assertThat(network.channel(TestStates.id(1)).orElseThrow().funding()).contains(TestStates.funding(1));
        var ours = network.channel(TestStates.funding(1)).orElseThrow();
        assertThat(ours.id()).isEqualTo(TestStates.id(1));
        assertThat(ours.nodes()).containsExactlyInAnyOrder(TestStates.NODE, TestStates.PEER).isSorted();
        assertThat(network.channel(TestStates.id(2))).isEmpty();
        assertThat(network.channel(TestStates.funding(2))).isEmpty();
    }

    @Test
    void peersAreNamedByTheirChannels() {
        assertThat(new AliasQueries(hub.services).peerAliases(Set.of(TestStates.id(1), PUBLIC))).isEmpty();
        byte[] alias = Arrays.copyOf("peer".getBytes(StandardCharsets.UTF_8), Bytes32.SIZE);
        NodeAnnouncement told = new NodeAnnouncement(Signature.wrap(new byte[Signature.SIZE]), Features.EMPTY, 1,
                TestStates.PEER, Bytes.fromHex("000000"), Bytes32.wrap(alias), Bytes.EMPTY, Bytes.EMPTY);
        hub.graph.set(hub.graph.get().with(announced(ShortChannelId.of(400, 2, 1), TestStates.PEER))
                .with(new Node.Announced(told, UpdateBudget.full(1, 0))));
        assertThat(new AliasQueries(hub.services).peerAliases(Set.of(TestStates.id(1),
                PUBLIC))).isEqualTo(Map.of(TestStates.id(1), "peer"));
    }

    @Test
    void besideThePreviousReleasePeersAreListedTheOldWayAndRejectHtlcIsRefused() throws Exception {
        ActorTestKit kit = ActorTestKit.create(TestClusters.ofOne(ConfigFactory.empty(), new ClusterVersion(2)));
        try (TestHub upgrading = new TestHub(folder.resolve("upgrading"), kit, AllMembers::alone)) {
            TestConnection.of(STRANGER, 9735, true, 0).openIn(upgrading.connections);
            var peers = upgrading.peerCalls.peers();
            upgrading.peer.expectMessageClass(PeerCommand.Query.class, Duration.ofSeconds(60)).replyTo()
                    .tell(new PeerCommand.Status(true, Optional.empty(), true, Optional.empty(), 0, 1));
            assertThat(TestHub.get(peers)).hasSize(1);
            assertThatThrownBy(() -> upgrading.policies.rejectHtlc(true)).hasMessageContaining("commit-version");
        }
    }

    @Test
    void thePeersEntityEndsTheConnection() throws Exception {
        CompletableFuture<Void> ended = hub.peerCalls.disconnect(TestStates.PEER).toCompletableFuture();
        hub.peer.expectMessageClass(PeerCommand.Disconnect.class).replyTo().tell(new PeerCommand.Answer.Done());
        TestHub.get(ended);
        CompletableFuture<Void> again = hub.peerCalls.disconnect(TestStates.PEER).toCompletableFuture();
        hub.peer.expectMessageClass(PeerCommand.Disconnect.class).replyTo()
                .tell(new PeerCommand.Answer.Failure("it is not connected"));
        assertThatThrownBy(() -> TestHub.get(again)).isInstanceOf(ExecutionException.class)
                .hasMessageContaining("it is not connected");
    }

    private void answers(int n, ChannelState state) {
        hub.others.put(TestStates.ref(n), hub.kit.spawn(Behaviors.<ChannelCommand>receiveMessage(message -> {
            if (message instanceof ChannelCommand.Query query) {
                query.replyTo().tell(new ChannelCommand.Snapshot(state, true));
            }
            return Behaviors.same();
        })));
    }

    @Test
    void aChannelIsAbandonedWhenItSaysSo() throws Exception {
        answers(1, TestStates.normal(1));
        assertThatThrownBy(() -> TestHub.get(hub.closeCalls.abandon(TestStates.funding(1))))
                .hasMessageContaining("the channel is not abandoned");
        ChannelState unfunded = hub.show(2, TestStates.awaitingReady(2));
        answers(2, unfunded.apply(new Event.FundingAbandoned("the operator has given it up")));
        TestHub.get(hub.closeCalls.abandon(TestStates.funding(2)));
        assertThatThrownBy(() -> TestHub.get(hub.closeCalls.abandon(TestStates.funding(3))))
                .hasMessageContaining("channel not found");
    }

    private void assertNotAbandoned(int n, String why) {
        assertThatThrownBy(() -> TestHub.get(hub.closeCalls.abandon(TestStates.funding(n)))).hasMessageContaining(why);
    }

    /** Nobody could get back what such a transaction pays to the channel. */
    @Test
    void aChannelIsNotAbandonedWhenSomebodyHasPublishedItsFunding() throws Exception {
        ChannelState waiting = hub.show(4, TestStates.awaitingPublication(4));
        answers(4, waiting.apply(new Event.FundingAbandoned("the operator has given it up")));
        OutPoint funding = TestStates.funding(4);
        hub.chain.spendable.put(funding, new Unspent(funding, 1_000_000, Bytes.EMPTY, 0, 0));
        assertNotAbandoned(4, "its funding transaction is published");
        hub.chain.spendable.clear();
        hub.chain.unconfirmed.add(TestStates.spender(4));
        assertNotAbandoned(4, "its funding transaction is published");
        hub.chain.unconfirmed.clear();
        hub.wallet.unseen.add(new Wallet.FundedTransaction(Bytes.EMPTY, funding.txid(), 0, 0));
        assertNotAbandoned(4, "other channels that the same transaction pays for are being opened");
        hub.wallet.unseen.clear();
        TestHub.get(hub.closeCalls.abandon(funding));
    }

    /** After a stop bitcoind needs some minutes for what it has missed: the funding may be in one of those blocks. */
    @Test
    void aChannelIsNotAbandonedWhileBitcoindCatchesUp() throws Exception {
        ChannelState waiting = hub.show(4, TestStates.awaitingPublication(4));
        answers(4, waiting.apply(new Event.FundingAbandoned("the operator has given it up")));
        hub.view.unheard();
        assertNotAbandoned(4, "has not caught up");
    }

    /** A full mempool has thrown out what pays for both, and the node has just started: the other will publish it. */
    @Test
    void aChannelIsNotAbandonedWhileTheOneThatHasItsTransactionSleeps() throws Exception {
        ChannelState waiting = hub.show(4, TestStates.awaitingPublication(4));
        answers(4, waiting.apply(new Event.FundingAbandoned("the operator has given it up")));
        OutPoint other = new OutPoint(TestStates.funding(4).txid(), TestStates.funding(4).index() + 1);
        hub.tables.directory().put(new ChannelDirectory.Listing(TestStates.ref(5).toHex(), 1,
                ChannelParams.channelId(other), TestStates.PEER, Optional.empty(), 5, "AwaitingReady", false));
        hub.awake = false;
        assertNotAbandoned(4, "still waking up");

        Event.FundingCreatedSent sent = (Event.FundingCreatedSent) TestStates.normalEvents(5).getFirst();
        ChannelParams p = sent.params();
        hub.show(5, ChannelState.NEW.apply(new Event.FundingCreatedSent(new ChannelParams(p.ref(),
                ChannelParams.channelId(other), p.localNodeId(), p.remoteNodeId(), true, p.announced(), p.format(),
                p.local(), p.remote(), p.minimumDepth(), p.anySegwit(), p.closeScript()),
                TestStates.output(other, TestStates.CAPACITY_SAT),
                sent.opened(), Bytes.fromHex("02"))).apply(TestStates.normalEvents(5).get(1)));
        assertNotAbandoned(4, "another channel of this node publishes the transaction");
    }

    /** This process has all of its own; another one has thousands to wake up, or a shard is on its way there. */
    @Test
    void aChannelIsNotAbandonedWhileTheOneThatHasItsTransactionSleepsInAnotherProcess() throws Exception {
        ChannelState waiting = hub.show(4, TestStates.awaitingPublication(4));
        answers(4, waiting.apply(new Event.FundingAbandoned("the operator has given it up")));
        OutPoint other = new OutPoint(TestStates.funding(4).txid(), TestStates.funding(4).index() + 1);
        hub.tables.directory().put(new ChannelDirectory.Listing(TestStates.ref(5).toHex(), 1,
                ChannelParams.channelId(other), TestStates.PEER, Optional.empty(), 5, "AwaitingReady", false));
        assertNotAbandoned(4, "still waking up");
    }
}
