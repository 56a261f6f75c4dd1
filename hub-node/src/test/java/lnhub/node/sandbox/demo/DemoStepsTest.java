package lnhub.node.sandbox.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import lnhub.actors.api.Refused;
import lnhub.node.sandbox.demo.SimulatedNetwork.Fault;
import lnhub.node.sandbox.processes.Await;
import lnhub.ops.access.KeyIds;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.access.ServerNames;
import lnhub.ops.api.ApiServer;
import lnhub.ops.command.NodeClient;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The whole story over real gRPC, told of nodes that are mere books; and of books that somebody has cooked. */
@Tag("ci")
class DemoStepsTest {
    @TempDir
    private Path folder;
    private final StringWriter told = new StringWriter();
    /** With which each node fails the first call of each kind. */
    private Optional<Exception> slowness = Optional.empty();
    private final Set<String> failedOnce = ConcurrentHashMap.newKeySet();

    /** Nobody makes macaroons here: those of the data folder need none. */
    private static final class NoKeyIds implements KeyIds {
        @Override
        public Map<Long, Integer> inUse() {
            return Map.of();
        }

        @Override
        public void use(long id) {
            throw new IllegalStateException("a macaroon is made with root key " + id);
        }

        @Override
        public void raise(long id, int generation) {
            throw new IllegalStateException("root key " + id + " is rotated");
        }

        @Override
        public boolean delete(long id) {
            return false;
        }

        @Override
        public boolean areShared() {
            return false;
        }
    }

    /** A payment is left alone: no timeout of the node fails its call. */
    private void failOnceIfSlow(String alias, String rpc) {
        if (slowness.isPresent() && !rpc.equals("SendPaymentV2") && failedOnce.add(alias + " " + rpc)) {
            throw new CompletionException(slowness.get());
        }
    }

    private Report tell(Fault fault, int payments) throws Exception {
        List<ApiServer> servers = new ArrayList<>();
        List<DemoNode> nodes = new ArrayList<>();
        InetSocketAddress anyPort = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        InetSocketAddress lightning = new InetSocketAddress("127.0.0.1", 9_735);
        try (SimulatedNetwork simulated = new SimulatedNetwork(fault)) {
            for (String alias : List.of("alice", "hub", "bob", "carol")) {
                PublicKey id = PublicKey.fromHex("02" + String.format("%064x", alias.hashCode() & 0xFFFF));
                Path data = Files.createDirectories(folder.resolve(alias));
                ServerAccess access = ServerAccess.open(data, "regtest", ServerNames.of(List.of(), false),
                        purpose -> Hashes.sha256(id.toArray()), new NoKeyIds());
                SimulatedNode node = new SimulatedNode(simulated, alias, id, rpc -> failOnceIfSlow(alias, rpc));
                ApiServer server = ApiServer.start(anyPort, anyPort, node.services(), access);
                servers.add(server);
                // Without retries, a death shows whether the story itself takes its step up again.
                nodes.add(fault.isDeath()
                        ? new DemoNode(alias, id, lightning, server.address(), data,
                                NodeClient.of(server.address(), data))
                        : DemoNode.retrying(alias, id, lightning, server.address(), data));
            }
            DemoOptions options = new DemoOptions(payments, 30, 1_000, 3, true, false, false);
            Story story = new Story(new PrintWriter(told, true), false);
            DemoNetwork network = DemoNetwork.of(nodes, () -> simulated.lostProcess);
            return new DemoSteps(story, network, simulated, options, new Await(fault.isDeath() ? 60 : 1)).tell();
        } finally {
            nodes.forEach(node -> node.client().close());
            servers.forEach(ApiServer::close);
        }
    }

    @Test
    void soundNodesPassAndTheFiguresAreThoseOfTheFlood() throws Exception {
        Report report = tell(Fault.NONE, 400);
        assertThat(report.wrong()).as(told.toString()).isEmpty();
        assertThat(report.held()).isTrue();
        assertThat(report.settled() + report.failed()).isEqualTo(400);
        assertThat(report.failed()).isEqualTo(report.failedAsExpected()).isPositive();
        assertThat(report.forwards()).isEqualTo(report.settled());
        assertThat(report.feesEarnedMsat()).isEqualTo(report.settled() * 1_100L);
        assertThat(report.totalFeesEarnedMsat()).isGreaterThan(report.feesEarnedMsat());
        JsonNode json = new ObjectMapper().readTree(report.json());
        assertThat(json.fieldNames()).toIterable().contains("settled", "failed", "failedAsExpected", "forwards",
                "feesEarnedMsat", "conserved", "elapsedMs", "forwardsPerSecond", "p50Ms", "p99Ms",
                "hubCpuMsPerForward");
        assertThat(json.path("conserved").asBoolean()).isTrue();
        assertThat(told.toString()).contains("payments: 400 of 400 (100 %)", "gossip has spread").doesNotContain("\r");
    }

    @Test
    void withoutAFloodTheRestIsTold() throws Exception {
        Report report = tell(Fault.NONE, 0);
        assertThat(report.held()).as(told + "" + report.wrong()).isTrue();
        assertThat(report.forwards()).isZero();
        assertThat(report.totalFeesEarnedMsat()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({
        "HUB_LOSES_A_MILLISATOSHI, hub should have",
        "FORWARD_IS_NOT_RECORDED, history has",
        "WALLET_LOSES_A_SATOSHI, are left"})
    void aFaultInTheBooksIsCaughtToTheMillisatoshi(Fault fault, String says) throws Exception {
        Report report = tell(fault, 40);
        assertThat(report.conserved()).isFalse();
        assertThat(report.held()).isFalse();
        assertThat(report.wrong()).as(told.toString()).anyMatch(wrong -> wrong.contains(says));
    }

    /** A channel too many, or too few, ends the story: the nodes must list exactly those that it tells of. */
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "DIES_.*")
    void theStoryGoesOnWhenTheProcessDiesThatItAsks(Fault death) throws Exception {
        Report report = tell(death, 0);
        assertThat(report.held()).as(told + "" + report.wrong()).isTrue();
        assertThat(told.toString()).containsOnlyOnce("taken up again").doesNotContain(Bytes32.ZEROES.toHex());
    }

    static List<Exception> slowness() {
        return List.of(new Refused(Refused.Code.UNAVAILABLE, "still catching up"),
                new Refused(Refused.Code.DEADLINE_EXCEEDED, "no answer yet"), new TimeoutException());
    }

    @ParameterizedTest
    @MethodSource("slowness")
    void everyStepWaitsForANodeThatIsSlow(Exception failure) throws Exception {
        slowness = Optional.of(failure);

        Report report = tell(Fault.NONE, 10);

        assertThat(report.held()).as(told + "" + report.wrong()).isTrue();
        assertThat(failedOnce).contains("hub CheckBooks", "hub ConnectPeer", "hub OpenChannelSync", "hub CloseChannel",
                "bob AddInvoice");
    }

    @Test
    void aRefusalIsNotRepeated() {
        assertThatThrownBy(() -> tell(Fault.HUB_REFUSES_TO_OPEN, 0)).hasMessageContaining("the peer refuses");
    }

    @Test
    void aPaymentThatSettlesThoughItMustNotIsCaught() throws Exception {
        Report report = tell(Fault.PAYS_WITHOUT_INVOICE, 100);
        assertThat(report.settled() + report.failedAsExpected()).isEqualTo(100);
        assertThat(told.toString()).contains("UNEXPECTED").contains("UNKNOWN_HASH: settled");
        assertThat(report.held()).isFalse();
    }
}
