package lnhub.load.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import lnhub.load.report.FloodReport;
import lnhub.node.NodeFile;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.node.sandbox.demo.RpcChain;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.ListChannelsRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Short floods through hubs in processes of their own. */
@Tag("proof")
@Timeout(900)
class FloodIT {
    @TempDir
    private Path folder;

    @Test
    void everyPaymentEndsAsItShould() throws Exception {
        FloodSettings settings = FloodSettings.read(Optional.empty(), List.of("payments=400", "warm-up=100",
                "in-flight=40", "channels-each=2", "spread=2", "popularity=1", "fail-at-payee=0.1", "fail-at-hub=0.1",
                "held=0.05", "held-seconds=1", "leaving-per-minute=60", "away-seconds=0", "block-seconds=1",
                "check-every=1"));
        FloodReport report = new FloodRun(settings, System.out::println).run();
        System.out.println(report.text());
        assertThat(report.wrong()).isEmpty();
        assertThat(report.conserved()).isTrue();
        assertThat(report.settled() + report.failed()).isEqualTo(400);
        assertThat(report.failedAsExpected()).isPositive();
        assertThat(report.settled()).isGreaterThan(200);
        assertThat(report.hubCpuMsPerForward()).isGreaterThan(report.cryptoFloorMs());
    }

    /** With dust, so that the full channels cost no signatures. */
    @ParameterizedTest
    @CsvSource({"JAM_IN, jammers=8", "JAM_OUT, holders=2"})
    void peersWithAHistoryPayThroughAJamAndAKill(Scene scene, String attackers) throws Exception {
        FloodReport report = new FloodRun(FloodSettings.read(Optional.of(scene), Optional.empty(), List.of(attackers,
                "senders=1", "receivers=1", "warm-up=50", "payments=30", "jam-sat=10", "kill-hub=true")),
                System.out::println).run();
        assertThat(report.wrong()).isEmpty();
        assertThat(report.jammingHtlcs()).as("the common part of two channels").isEqualTo(2 * 144);
        assertThat(report.settledPercent()).isEqualTo(100);
    }

    /** Ten steps of the commitment dance; a look at the channel may come between the two of a write. */
    @Test
    void aForwardThatSharesNoCommitmentTakesEightWrites() throws Exception {
        FloodReport report = new FloodRun(FloodSettings.read(Optional.of(Scene.CALM), Optional.empty(),
                List.of("payments=20", "warm-up=0", "rate=2", "in-turn=true")), System.out::println).run();
        assertThat(report.held()).isTrue();
        assertThat(report.journal().events()).isLessThan(9);
        assertThat(report.databaseCpuMsPerForward()).isPositive();
    }

    /** @param foreign whether it is asked only what lnd answers too */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aHubThatRunsKeepsNoChannel(boolean foreign) throws Exception {
        Path cookie = folder.resolve(".cookie");
        try (RegtestServer server = RegtestServer.start(RegtestChain.inMemory(Clock.systemUTC()), 0, cookie);
                RpcChain chain = new RpcChain(server.uri(), cookie, Optional.empty(), () -> { });
                HubProcess hub = HubProcess.start(Hub.class,
                        HubProcess.configure("hub", folder, chain.settings()), folder, List.of())) {
            NodeFile file = hub.await();
            FloodSettings settings = FloodSettings.read(Optional.empty(), List.of("payments=50", "warm-up=50",
                    "senders=1", "receivers=1", "hub.pid=" + (foreign ? file.pid() : 0),
                    // More are held than are in flight: the warm-up must send others for them.
                    "rate=50", "in-flight=5", "held=0.2", "held-seconds=1",
                    "hub.address=\"" + file.nodeId() + "@" + NodeFile.text(file.lightning()) + "\"",
                    "hub.rpc=\"" + NodeFile.text(file.grpc()) + "\"", "hub.data-folder=\"" + folder + "\"",
                    "hub.chain-url=\"" + server.uri() + "\"",
                    "hub.cookie-file=\"" + cookie + "\""));
            FloodReport report = new FloodRun(settings, System.out::println).run();
            assertThat(report.wrong()).isEmpty();
            assertThat(report.hubCpuMsPerForward()).isPositive();
            try (NodeClient client = file.client()) {
                new Await(60).until("the channels to be gone", () -> client.lightning()
                        .listChannels(ListChannelsRequest.getDefaultInstance()).getChannelsCount() == 0);
            }
        }
    }
}
