package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.TestConnection;
import lnhub.actors.rpc.AliasQueries;
import lnhub.actors.rpc.TestHub;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.AbandonChannelRequest;
import lnhub.ops.lnrpc.AliasMap;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListAliasesRequest;
import lnhub.ops.lnrpc.ListPeersRequest;
import lnhub.ops.lnrpc.NodeInfoRequest;
import lnhub.ops.lnrpc.Peer;
import lnhub.ops.lnrpc.TimestampedError;
import lnhub.ops.service.channels.ChannelService;
import lnhub.ops.service.graph.GraphService;
import lnhub.ops.service.node.NodeService;
import lnhub.ops.service.peers.PeerService;
import lnhub.ops.verrpc.Version;
import lnhub.ops.verrpc.VersionRequest;
import lnhub.ops.verrpc.VersionerGrpc;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.gossip.GossipRules;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.UpdateBudget;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The graph and peers over gRPC, in states that a real node does not reach cheaply. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NetworkApiTest {
    /** We keep a kilobyte of anybody's features. Each bit takes 16 bytes of a response, and about 100 of the heap. */
    private static final Features ALL_BITS = Features.of(IntStream.range(0, 8 * 1_024).toArray());
    private static final int MAX_BYTES_PER_NODE = 2_048;
    private static final Signature SIGNED = Signature.wrap(new byte[Signature.SIZE]);
    private static final PublicKey STRANGER = TestStates.key(7);

    private TestHub hub;
    private ApiServer server;
    private ManagedChannel channel;
    private LightningGrpc.LightningBlockingStub lightning;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        hub = new TestHub(folder);
        TestConnection.of(STRANGER, 9735, true, 0).openIn(hub.connections);
        server = TestAccess.serve(Rpcs.of(
                new GraphService(hub.graphQueries, new OpenStreams()),
                new PeerService(hub.peerCalls, hub.announcement, new OpenStreams()),
                new ChannelService(hub.channelQueries, hub.closeCalls,
                        new AliasQueries(hub.services), new Feerates(hub.view), new OpenStreams()),
                new NodeService(hub.nodeQueries, null, null, TestAccess.PROCESS, null)), folder);
        channel = TestAccess.channel(server.address(), ClientAccess.of(folder));
        lightning = LightningGrpc.newBlockingStub(channel);
    }

    @AfterAll
    void stop() throws Exception {
        channel.shutdownNow();
        server.close();
        hub.close();
    }

    private Peer listed(Features features, int channels, boolean latestError) throws Exception {
        var listed = LightningGrpc.newFutureStub(channel)
                .listPeers(ListPeersRequest.newBuilder().setLatestError(latestError).build());
        var status = new PeerCommand.Status(true, Optional.empty(), true, Optional.of(features), 2, channels);
        hub.peer.expectMessageClass(PeerCommand.Describe.class, Duration.ofSeconds(60)).replyTo()
                .tell(new PeerCommand.Details(status, 9_001, List.of(
                        new PeerCommand.ReceivedError(5_999, Bytes32.ZEROES, "first"),
                        new PeerCommand.ReceivedError(7_000, TestStates.bytes32(1), "second"))));
        return listed.get().getPeers(0);
    }

    @Test
    void aPeersFeatureBitsTakeLittleOfListPeers() throws Exception {
        Peer peer = listed(ALL_BITS, 0, false);
        assertThat(peer.containsFeatures(Features.SPLICE + 1)).isTrue();
        assertThat(peer.getSerializedSize()).isLessThan(MAX_BYTES_PER_NODE);
    }

    @Test
    void flapsAreEachComingAndGoingOfAPeerWithAChannel() throws Exception {
        assertThat(listed(Features.EMPTY, 1, false)).extracting(Peer::getFlapCount, Peer::getLastFlapNs)
                .containsExactly(5, 9_001_000_000L);
        assertThat(listed(Features.EMPTY, 0, false)).extracting(Peer::getFlapCount, Peer::getLastFlapNs)
                .containsExactly(0, 0L);
    }

    @Test
    void listPeersHasAllErrorsOrTheLatest() throws Exception {
        assertThat(listed(Features.EMPTY, 1, false).getErrorsList()).extracting(TimestampedError::getTimestamp)
                .containsExactly(5L, 7L);
        assertThat(listed(Features.EMPTY, 1, true).getErrorsList()).extracting(TimestampedError::getError)
                .containsExactly("chan_id=" + TestStates.bytes32(1).toHex() + ", err=second");
    }

    @Test
    void aNodesFeatureBitsAndAddressesTakeLittleOfTheGraph() {
        Bytes addresses = Bytes.fromHex("01c000020126ff".repeat(GossipRules.MAX_FIELD_BYTES / 7));
        hub.graph.set(Graph.EMPTY.with(Channel.announced(new ChannelAnnouncement(SIGNED, SIGNED, SIGNED, SIGNED,
                Features.EMPTY, Bytes32.ZEROES, TestStates.id(9), STRANGER, TestStates.PEER, STRANGER, TestStates.PEER,
                Bytes.EMPTY), 330)).with(new Node.Announced(new NodeAnnouncement(SIGNED, ALL_BITS, 1, STRANGER,
                Bytes.fromHex("000000"), Bytes32.ZEROES, addresses, Bytes.EMPTY), UpdateBudget.full(1, 0))));

        var node = lightning.getNodeInfo(NodeInfoRequest.newBuilder().setPubKey(STRANGER.toHex()).build()).getNode();

        assertThat(node.containsFeatures(Features.SPLICE + 1)).isTrue();
        assertThat(node.getAddressesList()).hasSize(8);
        assertThat(node.getSerializedSize()).isLessThan(MAX_BYTES_PER_NODE);
    }

    @Test
    void listAliasesHasThePrivateChannels() {
        hub.show(1, TestStates.notPublic(1));
        hub.show(2, TestStates.normal(2));
        assertThat(lightning.listAliases(ListAliasesRequest.getDefaultInstance()).getAliasMapsList())
                .containsExactly(AliasMap.newBuilder().setBaseScid(TestStates.id(1).value())
                        .addAliases(TestStates.params(1).alias().value()).build());
    }

    @Test
    void abandonChannelNamesTheChannel() throws Exception {
        ChannelState unfunded = hub.show(3, TestStates.awaitingReady(3));
        var abandoned = LightningGrpc.newFutureStub(channel).abandonChannel(AbandonChannelRequest.newBuilder()
                .setChannelPoint(Messages.channelPoint(TestStates.funding(3))).setIKnowWhatIAmDoing(true).build());
        hub.channel.expectMessage(Duration.ofSeconds(60), new ChannelCommand.Tell(new Command.Abandon()));
        hub.channel.expectMessageClass(ChannelCommand.Query.class).replyTo()
                .tell(new ChannelCommand.Snapshot(unfunded.apply(new Event.FundingAbandoned("abandoned")), true));
        assertThat(abandoned.get().getStatus())
                .isEqualTo("channel " + Messages.outPoint(TestStates.funding(3)) + " abandoned");
    }

    /** lndclient wants version 0.21 or later, ln-service a commit that it knows or none. */
    @Test
    void getVersionHasLndsNumbersAndOurText() {
        Version version = VersionerGrpc.newBlockingStub(channel).getVersion(VersionRequest.getDefaultInstance());
        assertThat(version.getAppMajor()).isZero();
        assertThat(version.getAppMinor()).isEqualTo(22);
        assertThat(version.getVersion()).isEqualTo("0.1");
        assertThat(version.getBuildTagsList()).doesNotContain("lnrpc", "hubrpc", "verrpc");
    }
}
