package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MembersRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A process has ended since its bitcoind answers and gets no blocks, and its supervisor starts it again. If it takes
 * its channels back they hear of no block for twelve minutes, time after time, and keep no deadline.
 */
@Tag("cluster")
@Tag("proof")
@Timeout(500)
@Isolated("a process that starves beside another test is taken for dead")
class StartedAgainWithAStuckBitcoindIT {
    private static final Duration MOVES_WITHIN = Duration.ofSeconds(40);

    private volatile boolean stuck = true;

    @Test
    void itsChannelsStayWithWhoHearsTheChain(@TempDir Path folder) throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder)) {
            HubNode one = network.start(network.configure("one", settings(postgres)));
            Path config = network.configure("two", settings(postgres));
            Files.copy(network.folder("one").resolve("seed.txt"), network.folder("two").resolve("seed.txt"));
            HubNode two = network.start(config);
            try (NodeClient client = one.client()) {
                Await.until("both processes to have settled", () -> LocalCluster.isSettled(client, 2));
            }
            int channels = 0;
            // Two peers do, unless they share a shard.
            while (hosted(one) == 0 || hosted(two) == 0) {
                open(network, network.start("peer" + ++channels), one);
            }
            int all = channels;
            network.stop(two);
            Await.until("the other one to have all channels", () -> hosted(one) == all);

            assertThat(takesItBack(network, config))
                    .as("whether a process that has never heard the chain takes a channel from one that does")
                    .isFalse();
        }
    }

    /** One without peers knows of no block that it lacks. */
    @Test
    void whoIsBehindTheOthersStaysOut(@TempDir Path folder, @TempDir Path elsewhere) throws Exception {
        try (EmbeddedPostgres postgres = DurablePostgres.start(folder.resolve("postgres"));
                TestNetwork network = new TestNetwork(folder); TestNetwork cutOff = new TestNetwork(elsewhere)) {
            network.mine(4);
            cutOff.mine(1);
            HubNode one = network.start(network.configure("one", settings(postgres)));
            Path config = cutOff.configure("two", settings(postgres));
            Files.copy(network.folder("one").resolve("seed.txt"), cutOff.folder("two").resolve("seed.txt"));
            cutOff.start(config);
            try (NodeClient client = one.client()) {
                assertThat(Await.holds("it to settle", MOVES_WITHIN, () -> LocalCluster.isSettled(client, 2)))
                        .as("whether a process that lacks three blocks gets channels").isFalse();
                cutOff.mine(3);
                Await.until("it to settle once it is as high", () -> LocalCluster.isSettled(client, 2));
            }
        }
    }

    private static void open(TestNetwork network, HubNode peer, HubNode hub) {
        network.fund(peer, 1);
        network.connect(peer, hub.nodeId(), hub.lightningAddress());
        network.open(peer, hub.nodeId(), 2_000_000, 0);
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(peer, 1);
    }

    private static String settings(EmbeddedPostgres postgres) throws IOException {
        return "cluster { enabled = true, port = " + FreePort.find() + " }\n" + DurablePostgres.journal(postgres);
    }

    /** While its bitcoind is stuck; afterwards it must. */
    private boolean takesItBack(TestNetwork network, Path config) throws IOException {
        URI chain = URI.create(ConfigFactory.parseString(network.chainSettings()).getString("chain.rpc-url"));
        HttpServer bitcoind = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            bitcoind.setExecutor(Thread::startVirtualThread);
            bitcoind.createContext("/", call -> answer(call, http, chain));
            bitcoind.start();
            Files.writeString(config, "hub.chain.rpc-url = \"http://127.0.0.1:" + bitcoind.getAddress().getPort()
                    + "\"\n", StandardOpenOption.APPEND);
            CompletableFuture<HubNode> again = HubNode.start(NodeConfig.read(config)).toCompletableFuture();
            try {
                HubNode back = Await.get(again);
                boolean early = Await.holds("the channel to move", MOVES_WITHIN, () -> hosted(back) > 0);
                stuck = false;
                Await.until("the channel to move once the chain is heard", () -> hosted(back) > 0);
                return early;
            } finally {
                stuck = false;
                Await.get(again.thenCompose(HubNode::stop));
            }
        } finally {
            bitcoind.stop(0);
        }
    }

    /** On regtest no block is too old: it has headers whose blocks it does not get. */
    private void answer(HttpExchange call, HttpClient http, URI chain) throws IOException {
        try (call) {
            HttpResponse<String> real = http.sendAsync(HttpRequest.newBuilder(chain)
                    .header("Authorization", call.getRequestHeaders().getFirst("Authorization"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(call.getRequestBody().readAllBytes())).build(),
                    HttpResponse.BodyHandlers.ofString()).join();
            byte[] body = (stuck ? real.body().replaceAll("\"headers\"\\s*:\\s*\\d+", "\"headers\":999") : real.body())
                    .getBytes(StandardCharsets.UTF_8);
            call.sendResponseHeaders(real.statusCode(), body.length);
            call.getResponseBody().write(body);
        }
    }

    private static int hosted(HubNode node) {
        try (NodeClient client = node.client()) {
            return client.hub().members(MembersRequest.getDefaultInstance()).getMembersList().stream()
                    .filter(Member::getAnswers).mapToInt(member -> member.getHosted().getChannels()).sum();
        }
    }
}
