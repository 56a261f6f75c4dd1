package lnhub.node.bitcoind;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.actors.chain.Chain;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** One call to bitcoind goes wrong, and all is well afterwards. Without the next blocks nobody sees a cheater. */
@Tag("ci")
@Isolated("its calls have three seconds")
class BrokenOffCallsTest {
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private enum Half { SENT, HUNG_UP, NEVER_COMES }

    private final RegtestChain regtest = RegtestChain.inMemory(InstantSource.system());
    private final Recording told = new Recording();
    /** What becomes of the second half of the next block. */
    private final AtomicReference<Half> next = new AtomicReference<>(Half.SENT);
    private RegtestServer server;
    private HttpServer way;
    private BitcoindConfig config;

    @BeforeEach
    void start() throws IOException {
        server = RegtestServer.start(regtest, 0, "user", "secret");
        way = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        way.setExecutor(Thread::startVirtualThread);
        way.createContext("/", this::pass);
        way.start();
        config = new BitcoindConfig(URI.create("http://127.0.0.1:" + way.getAddress().getPort()),
                BitcoindConfig.Credentials.of("user", "secret"), BitcoinNetwork.REGTEST, SHORT, Duration.ofSeconds(3),
                SHORT, BitcoindConfig.Fees.STANDARD.withFallback(2_500, 2_500), BitcoindConfig.Zmq.NONE);
    }

    @AfterEach
    void stop() {
        way.stop(0);
        server.close();
    }

    private void pass(HttpExchange call) throws IOException {
        byte[] question = call.getRequestBody().readAllBytes();
        HttpURLConnection behind = (HttpURLConnection) server.uri().toURL().openConnection();
        behind.setRequestProperty("Authorization", call.getRequestHeaders().getFirst("Authorization"));
        behind.setDoOutput(true);
        behind.getOutputStream().write(question);
        int status = behind.getResponseCode();
        byte[] answer = (status == 200 ? behind.getInputStream() : behind.getErrorStream()).readAllBytes();
        Half half = status == 200 && new String(question, StandardCharsets.UTF_8).contains("\"getblock\"")
                ? next.getAndSet(Half.SENT) : Half.SENT;
        call.sendResponseHeaders(status, answer.length);
        call.getResponseBody().write(answer, 0, half == Half.SENT ? answer.length : answer.length / 2);
        call.getResponseBody().flush();
        if (half != Half.NEVER_COMES) {
            call.close();
        }
    }

    private void followsAfter(Half half) throws Exception {
        try (Chain chain = new BitcoindChain(config)) {
            chain.subscribe(1, told);
            told.connectedUpTo(regtest.generate(1, TestMoney.SCRIPT).getLast());
            next.set(half);
            told.connectedUpTo(regtest.generate(2, TestMoney.SCRIPT).getLast());
            assertThat(next).hasValue(Half.SENT);
        }
    }

    @Test
    void followsOnWhenBitcoindHangsUpWithinABlock() throws Exception {
        followsAfter(Half.HUNG_UP);
    }

    /** Its machine has lost power, or a firewall the connection: who only reads is never told. */
    @Test
    void followsOnWhenTheRestOfABlockNeverComes() throws Exception {
        followsAfter(Half.NEVER_COMES);
    }

    /** A channel asks again what has failed, but never what is still being looked up. */
    private void failsOnceWith(Runnable mishap) {
        AtomicBoolean first = new AtomicBoolean(true);
        try (Chain chain = new BitcoindChain(config, rates -> {
            if (first.getAndSet(false)) {
                mishap.run();
            }
        })) {
            assertThat(chain.feeRates().handle((rates, failure) -> failure)).succeedsWithin(PATIENCE).isNotNull();
            assertThat(chain.feeRates()).succeedsWithin(PATIENCE);
        }
    }

    @Test
    void aQuestionFailsThatMeetsAMistake() {
        failsOnceWith(() -> {
            throw new IllegalStateException("deliberate");
        });
    }

    @Test
    void aQuestionFailsThatMeetsAMomentWithoutMemory() {
        failsOnceWith(() -> {
            throw new OutOfMemoryError("deliberate");
        });
    }
}
