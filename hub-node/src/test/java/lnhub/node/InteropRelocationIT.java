package lnhub.node;

import static lnhub.node.ImportNetwork.requirePaid;
import static lnhub.node.InteropNetwork.await;
import static lnhub.node.PaymentFlow.pays;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MembersRequest;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real lnd and a real Core Lightning dial the process of a cluster that does not host their channel. It takes the
 * properties of {@link InteropImportIT}, and {@code interop.stay.seconds}: how long they then pay each other.
 */
@Tag("interop")
@Timeout(1800)
class InteropRelocationIT {
    private static final Duration MOVED_WITHIN = Duration.ofSeconds(5);
    private static final Duration STAY = Duration.ofSeconds(Long.getLong("interop.stay.seconds", 600));
    private static final long AMOUNT_MSAT = 1_000_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private ImportNetwork network;
    private ImportedHub hub;
    private final Map<PeerProcess, String> fundings = new LinkedHashMap<>();

    @BeforeEach
    void start() throws Exception {
        System.out.println("the nodes are in " + folder);
        network = new ImportNetwork(folder);
        network.start();
        hub = network.hub(2);
        hub.start();
        hub.awaitSettled();
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    @Test
    void peersEndUpOnTheirHostAndStay() throws Exception {
        PeerProcess lnd = withChannel(network.lndWithoutAliases("lnd"));
        PeerProcess cln = withChannel(network.cln("cln"));
        await("both to find a route through the hub", () -> pays(lnd, cln) && pays(cln, lnd));

        for (PeerProcess peer : fundings.keySet()) {
            assertThat(dialTheWrongProcess(peer)).as("%s is on its host after", peer).isLessThan(MOVED_WITHIN);
        }

        List<String> connections = connections();
        int payments = 0;
        for (Instant end = Instant.now().plus(STAY); Instant.now().isBefore(end); payments += 2) {
            requirePaid(lnd, lnd.api().pay(cln.api().invoice(AMOUNT_MSAT)));
            requirePaid(cln, cln.api().pay(lnd.api().invoice(AMOUNT_MSAT)));
            assertThat(connections()).isEqualTo(connections);
            Thread.sleep(Duration.ofSeconds(2));
        }
        System.out.println(payments + " payments over the same connections in " + STAY);

        // A peer that restarts dials where it last reached the hub, while the host dials it.
        for (PeerProcess peer : fundings.keySet()) {
            peer.stop();
            peer.start();
        }
        await("both to be on their hosts again", () -> fundings.keySet().stream().allMatch(this::isActive)
                && hub.running().stream().allMatch(process -> connectionsOf(process) == hostedBy(process)));
        await("both to pay again", () -> pays(lnd, cln) && pays(cln, lnd));
    }

    private PublicKey hubId() {
        return hub.running().getFirst().nodeId();
    }

    private PeerProcess withChannel(PeerProcess peer) {
        network.mine(1);
        peer.api().connect(hubId(), hub.running().getFirst().lightning());
        await(peer + " to be connected", () -> peer.api().isConnected(hubId()) && !atHub(peer).isMissingNode());
        fundings.put(peer, peer.open(hubId(), CommitmentType.ANCHORS));
        network.confirm(fundings.get(peer), () -> isActive(peer));
        await("the hub to learn the address of " + peer, () -> hub.running().stream().allMatch(process ->
                Cli.run(process.grpc(), process.folder(), "getnodeinfo " + peer.nodeId().toHex()).out()
                        .contains(NodeFile.text(peer.address))));
        return peer;
    }

    /** @return how long it takes from the dial until its channel is usable over a connection of its host */
    private Duration dialTheWrongProcess(PeerProcess peer) {
        NodeFile wrong = hub.running().stream().filter(process -> !hosts(process, peer)).findFirst().orElseThrow();
        // After that the hub does not dial by itself for a minute.
        hub.ask("disconnect " + peer.nodeId().toHex());
        await(peer + " to notice", () -> !peer.api().isConnected(hubId()));
        Instant dialled = Instant.now();
        peer.api().connect(hubId(), wrong.lightning());
        await(peer + " to be dialled", () -> isActive(peer) && !atHub(peer).path("inbound").asBoolean(true));
        Duration taken = Duration.between(dialled, Instant.now());
        System.out.println(peer + " is on its host after " + taken);
        return taken;
    }

    private boolean isActive(PeerProcess peer) {
        return hub.channel(fundings.get(peer)).path("active").asBoolean()
                && peer.api().channel(hubId(), fundings.get(peer)).filter(LivePeer.PeerChannel::usable).isPresent();
    }

    private JsonNode atHub(PeerProcess peer) {
        return hub.awaitAnswer("listpeers").path("peers").valueStream()
                .filter(listed -> listed.path("pub_key").asText().equals(peer.nodeId().toHex())).findFirst()
                .orElse(MissingNode.getInstance());
    }

    /** The flap count changes with each new connection. */
    private List<String> connections() {
        hub.running().forEach(process -> assertThat(connectionsOf(process)).isEqualTo(hostedBy(process)));
        return fundings.keySet().stream().map(this::atHub)
                .map(peer -> peer.required("inbound") + " " + peer.required("flap_count")).toList();
    }

    private long hostedBy(NodeFile process) {
        return fundings.keySet().stream().filter(peer -> hosts(process, peer)).count();
    }

    private boolean hosts(NodeFile process, PeerProcess peer) {
        return hub.host(peer.nodeId()).equals(Optional.of(process));
    }

    private static long connectionsOf(NodeFile process) {
        try (var client = process.client()) {
            return client.hub().members(MembersRequest.getDefaultInstance()).getMembersList().stream()
                    .filter(Member::getAnswers).findFirst().orElseThrow().getLoad().getConnections();
        }
    }
}
