package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import fr.acinq.bitcoin.Transaction;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.claims.ChainTransaction;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** bitcoind names a transaction of its mempool, which may show a preimage, and has it no more when it is asked for. */
@Tag("ci")
class ReplacedBetweenTwoCallsTest {
    private static final byte[] GONE = "{\"error\":{\"code\":-5,\"message\":\"No such mempool transaction\"}}"
            .getBytes(StandardCharsets.US_ASCII);

    private final RegtestChain regtest = RegtestChain.inMemory(InstantSource.system());
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** Each is run instead of one fetch, which comes back empty. */
    private final Queue<Runnable> meanwhile = new ConcurrentLinkedQueue<>();
    private final Semaphore listed = new Semaphore(0);
    private RegtestServer server;
    private HttpServer between;
    private BitcoindChain chain;
    private Transaction reward;

    @BeforeEach
    void start() throws IOException {
        regtest.generate(110, TestMoney.SCRIPT);
        reward = regtest.nodeAt(1).orElseThrow().block().tx.getFirst();
        regtest.submit(TestMoney.raw(spend(1)));
        server = RegtestServer.start(regtest, 0, "user", "secret");
        between = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        between.createContext("/", this::answer);
        between.start();
        chain = new BitcoindChain(BitcoindConfig.of(URI.create("http://127.0.0.1:" + between.getAddress().getPort()),
                BitcoindConfig.Credentials.of("user", "secret"), BitcoinNetwork.REGTEST));
    }

    @AfterEach
    void stop() {
        chain.close();
        http.shutdownNow();
        between.stop(0);
        server.close();
    }

    private Transaction spend(int round) {
        return TestMoney.spend(reward, TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 1_000L * round));
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            String method = new ObjectMapper().readTree(request).path("method").asText();
            boolean gone = method.equals("getrawtransaction") && !meanwhile.isEmpty()
                    && !new ObjectMapper().readTree(request).path("params").isEmpty();
            if (gone) {
                meanwhile.remove().run();
            }
            byte[] body = gone ? GONE : http.sendAsync(HttpRequest.newBuilder(server.uri())
                    .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(request)).build(),
                    HttpResponse.BodyHandlers.ofByteArray()).join().body();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            listed.release(method.equals("getrawmempool") ? 1 : 0);
        }
    }

    private List<ChainTransaction> spends() {
        return chain.unconfirmedSpends(Set.of(TestMoney.outPoint(reward, 0))).toCompletableFuture().join();
    }

    @Test
    void itIsToldWhenItIsBack() throws Exception {
        meanwhile.add(() -> { });
        Recording told = new Recording();
        chain.subscribe(111, told);
        assertThat(listed.tryAcquire(3, 60, TimeUnit.SECONDS)).isTrue();
        assertThat(told.transactions).extracting(ChainTransaction::txid).containsExactly(TestMoney.txid(spend(1)));
    }

    @Test
    void whatHasReplacedItIsFound() {
        meanwhile.add(() -> regtest.submit(TestMoney.raw(spend(2))));
        assertThat(spends()).extracting(ChainTransaction::txid).containsExactly(TestMoney.txid(spend(2)));
    }

    /** Channels on chain wait for the answer. */
    @Test
    void whoReplacesWithoutEndHoldsNoAnswerUp() {
        for (int round = 2; round < 20; round++) {
            Transaction next = spend(round);
            meanwhile.add(() -> regtest.submit(TestMoney.raw(next)));
        }
        assertThat(spends()).isEmpty();
        assertThat(meanwhile).isNotEmpty();
    }
}
