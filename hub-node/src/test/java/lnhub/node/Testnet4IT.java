package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import lnhub.actors.chain.Chain;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.transport.Knock;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.PayReqString;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Init;
import org.bitcoinj.base.Sha256Hash;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node on testnet4. Its bitcoind is the embedded chain behind a relay that gives it another name and genesis. */
@Tag("ci")
@Timeout(300)
class Testnet4IT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TESTNET3 = "000000000933ea01ad0ee984209779baaec3ced90fa3f408719526f8d77f4943";
    /** The hash of the header in BIP 94, in internal byte order. */
    private static final byte[] CHAIN_HASH = Sha256Hash.hashTwice(ByteBuffer.allocate(80)
            .order(ByteOrder.LITTLE_ENDIAN).putInt(1).put(new byte[32])
            .put(Sha256Hash.wrap("7aa0a7ae1e223414cb807e40cd57e667b718e42aaf9306db9102fe28912b7b4e").serialize())
            .putInt(1_714_777_860).putInt(0x1d00ffff).putInt(393_743_547).array());

    private final HttpClient http = HttpClient.newHttpClient();
    private TestNetwork network;
    private HttpServer relay;
    private volatile Duration blockAge = Duration.ofDays(30);
    private volatile String chainName = "testnet4";
    private volatile String genesis = Sha256Hash.wrapReversed(CHAIN_HASH).toString();

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        // Blocks from before the seed's birthday keep the wallet from reading the genesis, which is regtest's.
        InstantSource clock = () -> Instant.now().minus(blockAge);
        network = new TestNetwork(folder, RegtestChain.inMemory(clock.withZone(ZoneOffset.UTC)));
        network.mine(3);
        blockAge = Duration.ZERO;
        network.mine(1);
        URI embedded = NodeConfig.of(NodeConfig.read(network.configure("regtest", ""))).chain().rpcUrl();
        relay = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        relay.createContext("/", exchange -> answer(exchange, embedded));
        relay.start();
    }

    @AfterEach
    void stop() {
        network.close();
        relay.stop(0);
        http.close();
    }

    private void answer(HttpExchange exchange, URI embedded) throws IOException {
        try (exchange) {
            JsonNode request = JSON.readTree(exchange.getRequestBody());
            HttpResponse<String> response = Await.get(http.sendAsync(HttpRequest.newBuilder(embedded)
                    .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"))
                    .POST(HttpRequest.BodyPublishers.ofString(request.toString())).build(),
                    HttpResponse.BodyHandlers.ofString()));
            JsonNode answer = JSON.readTree(response.body());
            String method = request.path("method").asText();
            if (method.equals("getblockchaininfo")) {
                ((ObjectNode) answer.get("result")).put("chain", chainName);
            } else if (method.equals("getblockhash") && request.path("params").path(0).asInt() == 0) {
                ((ObjectNode) answer).put("result", genesis);
            } else if (method.equals("estimatesmartfee")) {
                ((ObjectNode) answer).putObject("result").put("feerate", 0.0001);
            }
            byte[] body = JSON.writeValueAsBytes(answer);
            exchange.sendResponseHeaders(response.statusCode(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private Path settings(String name) {
        return network.configure("hub", "network = %s, chain.rpc-url = \"http://127.0.0.1:%d\""
                .formatted(name, relay.getAddress().getPort()));
    }

    @Test
    void itsChainHashAddressesAndInvoicesAreThoseOfTestnet4() {
        HubNode hub = network.start(settings("testnet4"));

        assertThat(Await.get(Knock.at(hub.nodeId(), hub.lightningAddress(), new SecureRandom())))
                .isInstanceOfSatisfying(Init.class,
                        init -> assertThat(init.networks()).containsExactly(Bytes32.wrap(CHAIN_HASH)));
        assertThat(hub.dataFolder().resolve("data/chain/bitcoin/testnet4/admin.macaroon")).exists();
        try (NodeClient client = NodeClient.of(hub.grpcAddress(), hub.dataFolder())) {
            GetInfoResponse info = client.lightning().getInfo(GetInfoRequest.getDefaultInstance());
            assertThat(info.getChains(0).getNetwork()).isEqualTo("testnet4");
            assertThat(info.getTestnet()).isTrue();
            assertThat(client.lightning().newAddress(NewAddressRequest.getDefaultInstance()).getAddress())
                    .startsWith("tb1q");
            String invoice = client.lightning().addInvoice(Invoice.newBuilder().setValue(1_000).build())
                    .getPaymentRequest();
            assertThat(invoice).startsWith("lntb10u1");
            assertThat(client.lightning().decodePayReq(PayReqString.newBuilder().setPayReq(invoice).build())
                    .getNumSatoshis()).isEqualTo(1_000);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "testnet4, test, true, we are configured for testnet4 that begins with 00000000da84f2ba",
        "testnet4, testnet4, true, is on the chain testnet4 that begins with 000000000933ea01",
        "testnet, testnet4, false, we are configured for test that begins with 000000000933ea01"})
    void aBitcoindOfTheOtherTestnetIsRefused(String ours, String itsName, boolean genesisOfTestnet3, String message) {
        chainName = itsName;
        genesis = genesisOfTestnet3 ? TESTNET3 : genesis;
        NodeConfig config = NodeConfig.of(NodeConfig.read(settings(ours)));
        try (Chain chain = new BitcoindChain(Networks.of(config.network()).chainConfig(config.chain()))) {
            assertThatThrownBy(() -> chain.tip().toCompletableFuture().join()).hasMessageContaining(message);
        }
    }
}
