package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.AbandonChannelRequest;
import lnhub.ops.lnrpc.ChanInfoRequest;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.ConnectPeerRequest;
import lnhub.ops.lnrpc.CustomMessage;
import lnhub.ops.lnrpc.DisconnectPeerRequest;
import lnhub.ops.lnrpc.EstimateFeeRequest;
import lnhub.ops.lnrpc.EstimateFeeResponse;
import lnhub.ops.lnrpc.LightningGrpc.LightningBlockingStub;
import lnhub.ops.lnrpc.NodeInfo;
import lnhub.ops.lnrpc.NodeInfoRequest;
import lnhub.ops.lnrpc.SendCustomMessageRequest;
import lnhub.ops.lnrpc.SignMessageRequest;
import lnhub.ops.lnrpc.SubscribeCustomMessagesRequest;
import lnhub.ops.lnrpc.VerifyMessageRequest;
import lnhub.ops.signrpc.KeyLocator;
import lnhub.ops.signrpc.SignMessageReq;
import lnhub.ops.signrpc.VerifyMessageReq;
import lnhub.protocol.transactions.OutPoint;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The graph, peers and signed messages, asked of a real hub that has one public channel with alice. */
@Tag("ci")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class NetworkApiIT {
    private static final long CAPACITY_SAT = 1_000_000;
    /** The curve's generator. */
    private static final String UNKNOWN_NODE = "0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";
    private static final ByteString TEXT = ByteString.copyFromUtf8("text");
    private static final SignMessageReq BY_IDENTITY = SignMessageReq.newBuilder().setMsg(TEXT)
            .setKeyLoc(KeyLocator.newBuilder().setKeyFamily(6)).build();

    private TestNetwork network;
    private HubNode hub;
    private HubNode alice;
    private NodeClient client;
    private LightningBlockingStub lightning;
    private OutPoint funding;
    private String channelPoint;
    private long chanId;

    @BeforeAll
    void open(@TempDir Path folder) throws IOException {
        network = new TestNetwork(folder);
        hub = network.start("hub");
        alice = network.start("alice");
        client = hub.client();
        lightning = client.lightning();
        network.fund(hub, 1);
        network.connect(hub, alice.nodeId(), alice.lightningAddress());
        funding = network.open(hub, alice.nodeId(), CAPACITY_SAT, 0);
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub, 1);
        channelPoint = funding.txid().reversed().toHex() + ":" + funding.index();
        chanId = network.place(funding).value();
        Await.until("the announcements", () -> {
            JsonNode graph = new Cli(hub).ask("describegraph");
            return graph.findValuesAsText("alias").contains("alice") && graph.findValues("fee_base_msat").size() == 2;
        });
    }

    @AfterAll
    void close() {
        client.close();
        network.close();
    }

    private static ByteString id(HubNode node) {
        return ByteString.copyFrom(node.nodeId().toArray());
    }

    private static NodeInfoRequest.Builder node(String key) {
        return NodeInfoRequest.newBuilder().setPubKey(key);
    }

    private ChannelEdge edge(ChanInfoRequest.Builder request) {
        return lightning.getChanInfo(request.build());
    }

    private SendCustomMessageRequest.Builder message() {
        return SendCustomMessageRequest.newBuilder().setPeer(id(alice)).setType(42_069).setData(TEXT);
    }

    @Test
    void getNodeInfoListsChannelsOnlyOnRequest() {
        NodeInfo found = lightning.getNodeInfo(node(alice.nodeId().toHex()).build());
        assertThat(found.getNode().getAlias()).isEqualTo("alice");
        assertThat(found.getNumChannels()).isEqualTo(1);
        assertThat(found.getTotalCapacity()).isEqualTo(CAPACITY_SAT);
        assertThat(found.getChannelsList()).isEmpty();
        assertThat(lightning.getNodeInfo(node(alice.nodeId().toHex()).setIncludeChannels(true).build())
                .getChannelsList()).extracting(ChannelEdge::getChanPoint).containsExactly(channelPoint);
    }

    @Test
    void getChanInfoFindsAChannelByIdAndByChannelPoint() {
        assertThat(edge(ChanInfoRequest.newBuilder().setChanId(chanId)).getNode1Policy().getFeeBaseMsat())
                .isEqualTo(1_000);
        assertThat(edge(ChanInfoRequest.newBuilder().setChanPoint(channelPoint)).getChannelId()).isEqualTo(chanId);
    }

    @Test
    void aPeerIsConnectedAndDisconnected() {
        HubNode bob = network.start("bob");
        ConnectPeerRequest.Builder connect = ConnectPeerRequest.newBuilder();
        connect.getAddrBuilder().setPubkey(bob.nodeId().toHex()).setHost(NodeFile.text(bob.lightningAddress()));
        lightning.connectPeer(connect.build());
        assertThat(peers()).contains(bob.nodeId().toHex());
        assertThat(lightning.disconnectPeer(DisconnectPeerRequest.newBuilder().setPubKey(bob.nodeId().toHex()).build())
                .getStatus()).isEqualTo("disconnect initiated");
        Await.until("bob to be gone", () -> peers().noneMatch(bob.nodeId().toHex()::equals));
    }

    private Stream<String> peers() {
        return new Cli(hub).ask("listpeers").findValuesAsText("pub_key").stream();
    }

    @Test
    void aCustomMessageReachesThePeersSubscriber() {
        try (NodeClient ofAlice = alice.client()) {
            Iterator<CustomMessage> stream = ofAlice.lightning()
                    .subscribeCustomMessages(SubscribeCustomMessagesRequest.getDefaultInstance());
            var first = CompletableFuture.supplyAsync(stream::next, Thread::startVirtualThread);
            // Nothing tells when the subscription has begun.
            Await.until("a message to arrive", () -> {
                assertThat(lightning.sendCustomMessage(message().build()).getStatus())
                        .isEqualTo("message sent successfully");
                return first.isDone();
            });
            assertThat(Await.get(first))
                    .isEqualTo(CustomMessage.newBuilder().setPeer(id(hub)).setType(42_069).setData(TEXT).build());
        }
    }

    @Test
    void verifyMessageNamesTheSigner() {
        VerifyMessageRequest signed = VerifyMessageRequest.newBuilder().setMsg(TEXT).setSignature(
                lightning.signMessage(SignMessageRequest.newBuilder().setMsg(TEXT).build()).getSignature()).build();
        assertThat(lightning.verifyMessage(signed).getValid()).isTrue();
        assertThat(lightning.verifyMessage(signed).getPubkey()).isEqualTo(hub.nodeId().toHex());
        assertThat(lightning.verifyMessage(signed.toBuilder().setMsg(id(hub)).build()).getValid()).isFalse();
    }

    /** "bos send --message" proves the sender this way. */
    @Test
    void theSignerSignsWithTheIdentityKey() {
        VerifyMessageReq signed = VerifyMessageReq.newBuilder().setMsg(TEXT).setPubkey(id(hub))
                .setSignature(client.signer().signMessage(BY_IDENTITY).getSignature()).build();
        assertThat(client.signer().verifyMessage(signed).getValid()).isTrue();
        assertThat(client.signer().verifyMessage(signed.toBuilder().setMsg(id(hub)).build()).getValid()).isFalse();
    }

    @Test
    void estimateFeePricesATransactionThatSpendsTheChange() {
        String address = new Cli(alice).ask("newaddress").path("address").asText();
        Await.until("the change", () -> !new Cli(hub).ask("listunspent").path("utxos").isEmpty());
        EstimateFeeResponse cost = lightning.estimateFee(EstimateFeeRequest.newBuilder().putAddrToAmount(address, 700)
                .build());
        assertThat(cost.getSatPerVbyte()).isPositive();
        assertThat(cost.getFeeSat() / cost.getSatPerVbyte()).as("virtual bytes").isBetween(130L, 160L);
        assertThat(cost.getInputsList()).singleElement()
                .satisfies(input -> assertThat(channelPoint).startsWith(input.getTxidStr() + ":"));
    }

    private static Arguments refusal(String status, ThrowingCallable call) {
        return argumentSet(status, status, call);
    }

    /** Clients compare the texts of NOT_FOUND with lnd's. */
    Stream<Arguments> refusals() {
        AbandonChannelRequest abandon = AbandonChannelRequest.newBuilder().setChannelPoint(ChannelPoint.newBuilder()
                .setFundingTxidBytes(ByteString.copyFrom(funding.txid().toArray())).setOutputIndex(funding.index()))
                .build();
        return Stream.of(
                refusal("NOT_FOUND: unable to find node", () -> lightning.getNodeInfo(node(UNKNOWN_NODE).build())),
                refusal("INVALID_ARGUMENT: pub_key must be a", () -> lightning.getNodeInfo(node("02").build())),
                refusal("NOT_FOUND: edge not found", () -> edge(ChanInfoRequest.newBuilder().setChanId(5))),
                refusal("INVALID_ARGUMENT: specify either chan_id or chan_point",
                        () -> edge(ChanInfoRequest.newBuilder())),
                refusal("INVALID_ARGUMENT: chan_point must be TXID:INDEX",
                        () -> edge(ChanInfoRequest.newBuilder().setChanPoint("ab:-1"))),
                refusal("INVALID_ARGUMENT: include_auth_proof is not supported",
                        () -> edge(ChanInfoRequest.newBuilder().setChanId(chanId).setIncludeAuthProof(true))),
                refusal("INVALID_ARGUMENT: pub_key must be a",
                        () -> lightning.disconnectPeer(DisconnectPeerRequest.getDefaultInstance())),
                refusal("NOT_FOUND: peer is not connected",
                        () -> lightning.sendCustomMessage(message().setPeer(ByteString.fromHex(UNKNOWN_NODE)).build())),
                refusal("INVALID_ARGUMENT: type must be 32768 to 65535, got 32767",
                        () -> lightning.sendCustomMessage(message().setType(32_767).build())),
                refusal("INVALID_ARGUMENT: peer must be a compressed public key",
                        () -> lightning.sendCustomMessage(message().clearPeer().build())),
                refusal("INVALID_ARGUMENT: msg must be the text",
                        () -> lightning.signMessage(SignMessageRequest.getDefaultInstance())),
                refusal("INVALID_ARGUMENT: key_family 0 is refused",
                        () -> client.signer().signMessage(BY_IDENTITY.toBuilder().clearKeyLoc().build())),
                refusal("INVALID_ARGUMENT: double_hash is not supported",
                        () -> client.signer().signMessage(BY_IDENTITY.toBuilder().setDoubleHash(true).build())),
                refusal("INVALID_ARGUMENT: SpendUnconfirmed set to true with MinConfs > 0", () -> lightning.estimateFee(
                        EstimateFeeRequest.newBuilder().setSpendUnconfirmed(true).setMinConfs(1).build())),
                refusal("INVALID_ARGUMENT: channel_point must name a funding transaction",
                        () -> lightning.abandonChannel(AbandonChannelRequest.getDefaultInstance())),
                refusal("FAILED_PRECONDITION: AbandonChannel RPC call only available in dev builds",
                        () -> lightning.abandonChannel(abandon)),
                refusal("FAILED_PRECONDITION: channel " + channelPoint + " is not externally funded or not pending",
                        () -> lightning.abandonChannel(abandon.toBuilder().setPendingFundingShimOnly(true).build())),
                refusal("FAILED_PRECONDITION: the channel is not abandoned",
                        () -> lightning.abandonChannel(abandon.toBuilder().setIKnowWhatIAmDoing(true).build())));
    }

    @ParameterizedTest
    @MethodSource
    void refusals(String status, ThrowingCallable call) {
        assertThatThrownBy(call).hasMessageStartingWith(status);
    }
}
