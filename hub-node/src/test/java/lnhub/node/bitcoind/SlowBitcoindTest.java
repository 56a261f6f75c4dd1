package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.units.Bytes;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** bitcoind answers every call, each in its time. Some things take many calls in a row. */
@Tag("ci")
class SlowBitcoindTest {
    private static final long CALL_MS = 200;
    /** Of 5,000 that may be there. */
    private static final int IN_MEMPOOL = 100;

    private final RegtestChain regtest = RegtestChain.inMemory(InstantSource.system());
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger fetched = new AtomicInteger();
    private final AtomicInteger published = new AtomicInteger();
    private volatile CompletableFuture<Void> answers = CompletableFuture.completedFuture(null);
    private RegtestServer server;
    private HttpServer between;
    private BitcoindChain chain;

    @BeforeEach
    void start() throws IOException {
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

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] request = exchange.getRequestBody().readAllBytes();
            JsonNode call = new ObjectMapper().readTree(request);
            // Without parameters it is only asked whether a call is allowed.
            String method = call.path("params").isEmpty() ? "" : call.path("method").asText();
            answers.join();
            published.addAndGet(method.equals("sendrawtransaction") ? 1 : 0);
            if (method.equals("getrawtransaction") && fetched.incrementAndGet() == 1) {
                regtest.generate(1, TestMoney.SCRIPT);
            }
            byte[] body = http.sendAsync(HttpRequest.newBuilder(server.uri())
                    .header("Authorization", exchange.getRequestHeaders().getFirst("Authorization"))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(request)).build(),
                    HttpResponse.BodyHandlers.ofByteArray()).thenApplyAsync(HttpResponse::body,
                    CompletableFuture.delayedExecutor(CALL_MS, TimeUnit.MILLISECONDS)).join();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Tag("proof")
    @Test
    void aBlockDoesNotWaitUntilTheMempoolIsRead() throws Exception {
        int tip = IN_MEMPOOL + 110;
        regtest.generate(tip, TestMoney.SCRIPT);
        for (int height = 1; height <= IN_MEMPOOL; height++) {
            Transaction reward = regtest.nodeAt(height).orElseThrow().block().tx.getFirst();
            regtest.submit(TestMoney.raw(
                    TestMoney.spend(reward, TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 1_000))));
        }
        Recording told = new Recording();
        chain.subscribe(tip + 1, told);

        assertThat(told.connected().height()).isEqualTo(tip + 1);
        assertThat(fetched.get()).as("calls that the block has waited for").isLessThan(IN_MEMPOOL);
    }

    /** Channels repeat what no block has every five seconds, and new claims wait behind that. */
    @Test
    void whatIsRepeatedWaitsOnce() {
        regtest.generate(110, TestMoney.SCRIPT);
        Transaction reward = regtest.nodeAt(1).orElseThrow().block().tx.getFirst();
        Bytes close = TestMoney.raw(
                TestMoney.spend(reward, TestMoney.pay(reward.txOut.getFirst().amount.toLong() - 1_000)));
        answers = new CompletableFuture<>();
        List<CompletableFuture<?>> copies = new ArrayList<>();
        for (int look = 0; look < 40; look++) {
            copies.add(chain.publish(close).toCompletableFuture());
        }
        answers.complete(null);
        copies.forEach(CompletableFuture::join);

        assertThat(published.getAndSet(0)).as("eight that had their turn, and one that waited").isBetween(1, 9);
        chain.publish(close).toCompletableFuture().join();
        assertThat(published.get()).as("after the answer").isOne();
    }

    /** Behind twelve full blocks fee rates take 31 calls, and a process has 30 seconds. */
    @Test
    void aProcessStarts() throws Exception {
        BitcoindStartup start = new BitcoindStartup(Duration.ofMillis(5 * CALL_MS), Duration.ofMillis(10));
        assertThat(start.await(chain::feeRates).within(6)).isPositive();
    }
}
