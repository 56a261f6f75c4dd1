package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.BitcoindChain;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.EmbeddedChainTest;
import lnhub.node.bitcoind.TestMoney;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * bitcoind takes a payment and relays it, but its answer breaks off. When it is asked again its mempool has no room for
 * that any more, while those of miners have: the second answer says nothing of the first.
 */
@Tag("ci")
class PaymentHandedOverTwiceTest extends SeedWalletFixture {
    private static final Bytes32 REQUEST = Bytes32.fromHex("b1".repeat(32));
    private static final long COIN_SAT = 1_000_000;
    private static final long PAID_SAT = 400_000;

    private final AtomicBoolean first = new AtomicBoolean(true);
    private volatile boolean breaksOff;
    private volatile Bytes relayed;
    private RegtestServer bitcoind;
    private HttpServer way;

    @BeforeEach
    void goAnotherWay() throws Exception {
        deposit(COIN_SAT, COIN_SAT);
        bitcoind = RegtestServer.start(regtest, 0, "user", "secret");
        way = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        way.setExecutor(Thread::startVirtualThread);
        way.createContext("/", this::pass);
        way.start();
        wallet.close();
        chain.close();
        chain = new BitcoindChain(EmbeddedChainTest.config(bitcoind, BitcoindConfig.Credentials.of("user", "secret"))
                .withUri(URI.create("http://127.0.0.1:" + way.getAddress().getPort())));
        wallet = open();
    }

    @AfterEach
    void closeTheWay() {
        way.stop(0);
        bitcoind.close();
    }

    private void pass(HttpExchange call) throws IOException {
        byte[] question = call.getRequestBody().readAllBytes();
        HttpURLConnection behind = (HttpURLConnection) bitcoind.uri().toURL().openConnection();
        behind.setRequestProperty("Authorization", call.getRequestHeaders().getFirst("Authorization"));
        behind.setDoOutput(true);
        behind.getOutputStream().write(question);
        int status = behind.getResponseCode();
        byte[] answer = (status == 200 ? behind.getInputStream() : behind.getErrorStream()).readAllBytes();
        boolean taken = new String(question, StandardCharsets.UTF_8).contains("sendrawtransaction")
                && status == 200 && first.getAndSet(false);
        if (taken) {
            relayed = TestMoney.raw(regtest.unconfirmed().getFirst().tx());
            regtest.mempoolMinimum(2_000);
        }
        call.sendResponseHeaders(status, answer.length);
        call.getResponseBody().write(answer, 0, taken && breaksOff ? answer.length / 2 : answer.length);
        call.getResponseBody().flush();
        call.close();
    }

    private void mine() throws Exception {
        regtest.generate(1, TestMoney.SCRIPT);
        until(() -> get(wallet.utxos()).stream().anyMatch(coin ->
                coin.output().height() + coin.output().confirmations() - 1 == regtest.tip().height()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itsRequestIsPaidOnce(boolean brokenOff) throws Exception {
        breaksOff = brokenOff;
        String told = get(wallet.send(REQUEST, FUNDING, PAID_SAT, 253)
                .handle((paid, failure) -> failure == null ? "paid" : failure.getMessage()));
        regtest.mempoolMinimum(1_000);
        regtest.submit(relayed);
        mine();

        FundedTransaction payment = get(wallet.send(REQUEST, FUNDING, PAID_SAT, 253));
        mine();

        long leftSat = get(wallet.utxos()).stream().mapToLong(coin -> coin.output().amountSat()).sum();
        assertThat(2 * COIN_SAT - leftSat).as("what it has cost who was told: %s", told)
                .isEqualTo(PAID_SAT + payment.feeSat());
    }
}
