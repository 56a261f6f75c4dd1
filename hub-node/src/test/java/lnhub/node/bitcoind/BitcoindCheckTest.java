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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.ChainException.Kind;
import lnhub.actors.chain.Tip;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.bitcoinj.base.BitcoinNetwork;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a bitcoind on signet must be like; this one says whatever the test wants. */
class BitcoindCheckTest {
    private static final String GENESIS = "00000008819873e925422c1ff0f99f7cc9bbb232af63a077a480a3633bee1ef6";
    private static final String SYNCED = info("signet", Duration.ZERO);
    /** Answers that stand for the error "method not found", and for a call that rpcwhitelist lacks. */
    private static final String UNKNOWN = "unknown";
    private static final String FORBIDDEN = "forbidden";

    private final Map<String, String> answers = new ConcurrentHashMap<>();
    /** Of the last call of each method. */
    private final Map<String, String> params = new ConcurrentHashMap<>();
    private volatile String busyFor = "";
    private final Semaphore headersAsked = new Semaphore(0);
    private HttpServer server;
    private BitcoindChain chain;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        answers.put("getblockhash", '"' + GENESIS + '"');
        answers.put("getnetworkinfo", "{\"version\":260000,\"subversion\":\"/Satoshi:26.0.0/\"}");
        answers.put("getblockchaininfo", SYNCED);
        chain = new BitcoindChain(BitcoindConfig.of(URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                BitcoindConfig.Credentials.of("user", "secret"), BitcoinNetwork.SIGNET));
    }

    @AfterEach
    void stop() {
        chain.close();
        server.stop(0);
    }

    /** @param age of the last block; only after a day bitcoind itself speaks of catching up */
    private static String info(String name, Duration age) {
        return "{\"chain\":\"" + name + "\",\"blocks\":1000,\"headers\":" + (age.isZero() ? 1_001 : 4_000)
                + ",\"bestblockhash\":\"" + GENESIS
                + "\",\"verificationprogress\":0.25,\"initialblockdownload\":" + (age.toHours() >= 24) + ",\"time\":"
                + Instant.now().minus(age).getEpochSecond() + "}";
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            JsonNode call = new ObjectMapper().readTree(exchange.getRequestBody());
            String method = call.path("method").asText();
            params.put(method, call.path("params").toString());
            if (method.equals(busyFor) || FORBIDDEN.equals(answers.get(method))) {
                exchange.sendResponseHeaders(method.equals(busyFor) ? 503 : 403, -1);
                return;
            }
            byte[] body = (UNKNOWN.equals(answers.get(method)) ? "{\"error\":{\"code\":-32601,\"message\":\"no\"}}"
                    : "{\"result\":" + answers.get(method) + ",\"error\":null}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            headersAsked.release(method.equals("getblockheader") ? 1 : 0);
        }
    }

    private void failsWith(Kind kind, String text) {
        failsWith(chain.tip(), kind, text);
    }

    private static void failsWith(CompletionStage<?> answer, Kind kind, String text) {
        Throwable failure = answer.toCompletableFuture().handle((value, failed) ->
                failed instanceof CompletionException wrapped ? wrapped.getCause() : failed).join();
        assertThat(failure).isInstanceOfSatisfying(ChainException.class,
                failed -> assertThat(failed.kind()).isEqualTo(kind)).hasMessageContaining(text);
    }

    /** Fee rates that are answered hold until the next block; after a failure they are asked for again. */
    @Test
    void oneThatIsBusyForAMomentDoesNotSayThatBlocksHaveRoom() {
        answers.put("getmempoolinfo", "{\"loaded\":true,\"mempoolminfee\":0.00001,\"minrelaytxfee\":0.00001}");
        answers.put("estimatesmartfee", "{\"feerate\":0.0001}");
        answers.put("getblockcount", "1000");
        answers.put("getblockstats", "{\"total_weight\":3990000,\"feerate_percentiles\":[80,90,100,110,120]}");
        int before = chain.feeRates().toCompletableFuture().join().within(1);
        assertThat(before).isEqualTo(80 * 250);

        answers.put("getblockhash", '"' + "11".repeat(32) + '"');
        busyFor = "getblockstats";
        int after = chain.feeRates().handle((rates, failure) -> failure == null ? rates.within(1) : before)
                .toCompletableFuture().join();

        assertThat(after).as("what claims go by in the next block").isEqualTo(before);
    }

    /** Bitcoin Core shows no TRUC policy. */
    @ParameterizedTest
    @CsvSource({"260000, is version 26.0", "280100, is version 28.1", "290000,", "310000,"})
    void zeroFeeCommitmentsNeedVersion29(int version, String refusal) {
        answers.put("getnetworkinfo", "{\"version\":" + version + "}");
        answers.put("getmempoolinfo", "{}");
        answers.put("testmempoolaccept", "[{\"allowed\":false,\"reject-reason\":\"missing-inputs\"}]");
        if (refusal == null) {
            assertThat(chain.requireZeroFeeRelay()).succeedsWithin(Duration.ofMinutes(1));
        } else {
            List.of(refusal, "hub.channel.zero-fee-commitments", "upgrade it to version 29")
                    .forEach(text -> failsWith(chain.requireZeroFeeRelay(), Kind.REFUSED, text));
        }
    }

    /** As Knots shows a zero-fee commitment with an empty anchor, under its default -subdustfeepenalty. */
    @Test
    void aFeeThatIsCountedAsNegativeIsZero() {
        answers.put("getmempoolentry", """
                {"weight":492,"ancestorsize":123,"fees":{"base":0,"ancestor":-0.0000024,"descendant":0.0002976}}""");
        assertThat(chain.unmined(Bytes32.ZEROES).toCompletableFuture().join().orElseThrow().withAncestors().feeSat())
                .isZero();
    }

    @Test
    void aGoodOneIsAskedOnlyOnce() {
        assertThat(chain.tip().toCompletableFuture().join().height()).isEqualTo(1_000);
        answers.put("getnetworkinfo", "{\"version\":1}");
        assertThat(chain.tip().toCompletableFuture().join().height()).isEqualTo(1_000);
    }

    @Test
    void oneThatIsCatchingUpIsWaitedFor() {
        answers.put("getblockchaininfo", info("signet", Duration.ofDays(2)));
        failsWith(Kind.BUSY, "block 1000 of at least 4000, about 25.00 %");
        answers.put("getblockchaininfo", SYNCED);
        assertThat(chain.tip().toCompletableFuture().join().height()).isEqualTo(1_000);
    }

    /**
     * After a power cut of hours peers are back at once, and HTLCs that bitcoind's height makes look good have expired.
     * Only after a day bitcoind itself speaks of catching up. What is to be published is, all the same.
     */
    @Test
    void aChainWithoutNewBlocksForHoursHasNotBeenHeardOf() throws Exception {
        Instant now = Instant.now();
        answers.put("getblockheader", header(now.minus(Duration.ofHours(4))));
        answers.put("getmempoolinfo", "{\"size\":0}");
        answers.put("getrawmempool", "[]");
        Recording heard = new Recording();
        chain.resume(new Tip(1_000, Bytes32.fromHex(GENESIS).reversed()), heard);
        headersAsked.acquire(3);
        assertThat(Recording.next(heard.outdated)).as("told all the same: claims wait for nothing").isZero();
        assertThat(heard.upToDate).isEmpty();
        assertThat(chain.tip().toCompletableFuture().join().height()).isEqualTo(1_000);
        answers.put("getblockheader", header(now));
        assertThat(Recording.next(heard.upToDate)).isZero();
    }

    /** It has all headers at once after an outage of its own, and then one block after the other. */
    @Test
    void aChainThatStillFetchesWhatItMissedHasNotBeenHeardOf() throws Exception {
        answers.put("getblockheader", header(Instant.now()));
        answers.put("getmempoolinfo", "{\"size\":0}");
        answers.put("getrawmempool", "[]");
        answers.put("getblockchaininfo", info("signet", Duration.ofHours(3)));
        Recording heard = new Recording();
        chain.resume(new Tip(1_000, Bytes32.fromHex(GENESIS).reversed()), heard);
        assertThat(Recording.next(heard.outdated)).isZero();
        assertThat(heard.upToDate).isEmpty();
        answers.put("getblockchaininfo", SYNCED);
        assertThat(Recording.next(heard.upToDate)).isZero();
    }

    private static String header(Instant time) {
        return "{\"height\":1000,\"confirmations\":1,\"time\":" + time.getEpochSecond() + "}";
    }

    /**
     * It has its estimates at once, and until then its mempool's minimum is that of an empty one. LDK closes a channel
     * whose fee rate we then lower below what full mempools ask for.
     */
    @Test
    void feeRatesOfOneThatStillLoadsItsMempoolAreWaitedFor() {
        answers.put("estimatesmartfee", "{\"feerate\":0.0004}");
        answers.put("getmempoolinfo", "{\"loaded\":false,\"mempoolminfee\":0.00001,\"minrelaytxfee\":0.00001}");
        failsWith(chain.feeRates(), Kind.BUSY, "mempool");
        answers.put("getmempoolinfo", "{\"loaded\":true,\"mempoolminfee\":0.0002,\"minrelaytxfee\":0.00001}");
        assertThat(chain.feeRates().toCompletableFuture().join().minimumPerKw()).isEqualTo(5_000);
    }

    /** A channel whose funding waits there for a block would be taken for one that nobody has funded. */
    @Test
    void ofAMempoolThatIsStillLoadedNobodySaysWhatItDoesNotHave() {
        Set<OutPoint> funding = Set.of(new OutPoint(Bytes32.ZEROES, 0));
        answers.put("gettxspendingprevout", "[{}]");
        answers.put("getmempoolinfo", "{\"loaded\":false}");
        failsWith(chain.unconfirmedSpends(funding), Kind.BUSY, "still loads its mempool");
        answers.put("getmempoolinfo", "{\"loaded\":true}");
        assertThat(chain.unconfirmedSpends(funding).toCompletableFuture().join()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        310100 | [1008]
        320000 | [1008,"economical",{"fee_rate_estimator":"block_policy"}]
        330000 | [1008,"economical",{"fee_rate_estimator":"block_policy"}]
        """)
    void estimatesAreThoseOfTheBlockPolicy(int version, String asked) {
        answers.put("getnetworkinfo", "{\"version\":" + version + "}");
        answers.put("getprivatebroadcastinfo", UNKNOWN);
        answers.put("getmempoolinfo", "{\"mempoolminfee\":0.00001,\"minrelaytxfee\":0.00001}");
        answers.put("estimatesmartfee", "{\"feerate\":0.0004}");
        assertThat(chain.feeRates().toCompletableFuture().join().within(1008)).isEqualTo(10_000);
        assertThat(params).containsEntry("estimatesmartfee", asked);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        320000 | {"transactions":[]}   | true
        320000 | unknown               | false
        320000 | forbidden             | false
        310000 | {"transactions":[{}]} | true
        310000 | {"transactions":[]}   | false
        """)
    void privateBroadcastIsRefusedAtTheStart(int version, String info, boolean refused) {
        answers.put("getnetworkinfo", "{\"version\":" + version + "}");
        answers.put("getprivatebroadcastinfo", info);
        if (refused) {
            failsWith(Kind.REFUSED, "runs with -privatebroadcast");
        } else {
            assertThat(chain.tip()).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    @Test
    void aRestartWithPrivateBroadcastStopsForwardsButNotBlocks() throws Exception {
        answers.put("getnetworkinfo", "{\"version\":320000,\"connections\":8}");
        answers.put("getprivatebroadcastinfo", UNKNOWN);
        Recording heard = followed();
        Recording.next(heard.upToDate);
        assertThat(chain.forbidsClaims()).isFalse();

        busyFor = "getblockheader";
        Recording.next(heard.interruptions);
        answers.put("getprivatebroadcastinfo", "{\"transactions\":[]}");
        heard.upToDate.clear();
        busyFor = "";

        Recording.next(heard.upToDate);
        assertThat(chain.forbidsClaims()).isTrue();
    }

    @Test
    void oneWithoutPeersIsNotHeardOfThoughItsLastBlockIsNew() throws Exception {
        answers.put("getnetworkinfo", "{\"version\":290000,\"connections\":0}");
        Recording heard = followed();
        Recording.next(heard.outdated);
        assertThat(heard.upToDate).isEmpty();
        assertThat(chain.lacksPeers()).isTrue();

        answers.put("getnetworkinfo", "{\"version\":290000,\"connections\":1}");
        Recording.next(heard.upToDate);
        assertThat(chain.lacksPeers()).isFalse();
    }

    /** At a tip that has just been mined. */
    private Recording followed() {
        answers.put("getblockheader", header(Instant.now()));
        answers.put("getmempoolinfo", "{\"size\":0}");
        answers.put("getrawmempool", "[]");
        Recording heard = new Recording();
        chain.resume(new Tip(1_000, Bytes32.fromHex(GENESIS).reversed()), heard);
        return heard;
    }

    @Test
    void anOldOneIsRefused() {
        answers.put("getnetworkinfo", "{\"version\":250200,\"subversion\":\"/Satoshi:25.2.0/\"}");
        failsWith(Kind.REFUSED, "/Satoshi:25.2.0/ has version number 250200, at least 260000 (26.0) is needed");
    }

    @Test
    void anotherChainIsRefused() {
        answers.put("getblockchaininfo", info("test", Duration.ZERO));
        failsWith(Kind.WRONG_CHAIN, "is on the chain test");
        answers.put("getblockchaininfo", SYNCED);
        answers.put("getblockhash", '"' + "11".repeat(32) + '"');
        failsWith(Kind.WRONG_CHAIN, "begins with 1111");
    }

    /**
     * A virtual machine that was paused for five hours goes on with the time of then. Its bitcoind refuses what is more
     * than two hours ahead of that, and stays 18 blocks behind without a word.
     */
    @Test
    void aChainWhoseLastBlockIsOfTheFutureHasNotBeenHeardOf() throws Exception {
        answers.put("getblockheader", header(Instant.now().plus(Duration.ofMinutes(115))));
        answers.put("getmempoolinfo", "{\"size\":0}");
        answers.put("getrawmempool", "[]");
        Recording heard = new Recording();
        chain.resume(new Tip(1_000, Bytes32.fromHex(GENESIS).reversed()), heard);
        assertThat(Recording.next(heard.outdated)).isZero();
        assertThat(heard.upToDate).isEmpty();
        answers.put("getblockheader", header(Instant.now().plus(Duration.ofMinutes(20))));
        assertThat(Recording.next(heard.upToDate)).as("miners' clocks differ too").isZero();
    }

    @Test
    void onTestnetTheLastBlockIsOftenOfTheFuture() {
        Instant ahead = Instant.now().plus(Duration.ofMinutes(115));
        assertThat(BitcoindCheck.isCurrent(BitcoinNetwork.TESTNET, ahead)).isTrue();
        assertThat(BitcoindCheck.isCurrent(BitcoinNetwork.MAINNET, ahead)).isFalse();
    }
}
