package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.UUID;
import lnhub.actors.chain.Published;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bitcoin Core 31, by a stand-in that answers as its sources and release notes say. */
class BitcoinCore31Test {
    private static final String GENESIS = "0f9188f13cb7b2c71f2a335e3a4fc328bf5beb436012afca590b1a11466e2206";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        replacement-failed, insufficient feerate: does not improve feerate diagram | FEE_TOO_LOW
        too-large-cluster                                                          | MEMPOOL_LIMIT
        too many potential replacements, rejecting replacement                     | MEMPOOL_LIMIT
        mempool-script-verify-flag-failed (Witness program hash mismatch)          | INVALID
        """)
    void itsRefusalsAreUnderstood(String reason, Published.Cause cause) {
        Published.Rejected rejected = new Published.Rejected(cause, reason);
        assertThat(PublishError.outcome(new RpcError(RpcError.REJECTED, reason))).isEqualTo(rejected);
        assertThat(PublishError.ofPackage(reason)).isEqualTo(rejected);
        assertThat(PublishError.refusal(reason.split(",")[0])).map(Published.Rejected::cause).contains(cause);
    }

    /** Older ones refuse a second parameter; 31 fails without it while its index of spends is built. */
    @ParameterizedTest
    @ValueSource(ints = {300_000, 310_000})
    void onlyTheMempoolIsAskedForSpends(int version) throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> answer(exchange, version));
        server.start();
        try (BitcoindNode node = new BitcoindNode(BitcoindConfig.of(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                BitcoindConfig.Credentials.of("user", UUID.randomUUID().toString()), BitcoinNetwork.REGTEST))) {
            assertThat(node.unconfirmedSpends(Set.of(new OutPoint(Bytes32.ZEROES, 0)))).isEmpty();
        } finally {
            server.stop(0);
        }
    }

    private static void answer(HttpExchange exchange, int version) throws IOException {
        try (exchange) {
            JsonNode call = new ObjectMapper().readTree(exchange.getRequestBody());
            JsonNode options = call.path("params").path(1);
            boolean right = version < 310_000 ? options.isMissingNode() : options.path("mempool_only").asBoolean();
            String answer = switch (call.path("method").asText()) {
                case "getblockchaininfo" -> "\"result\":{\"chain\":\"regtest\"}";
                case "getnetworkinfo" -> "\"result\":{\"version\":" + version + "}";
                case "getblockhash" -> "\"result\":\"" + GENESIS + "\"";
                case "gettxspendingprevout" -> right ? "\"result\":[{}]"
                        : "\"error\":{\"code\":-1,\"message\":\"txospenderindex is unavailable\"}";
                default -> "\"result\":{}";
            };
            byte[] body = ("{" + answer + "}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
