package lnhub.node;

import static lnhub.node.InteropNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.Invoice;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two lnds and a Core Lightning pay a cluster of three, with the default timeouts, while its processes fail in turn.
 * It prints the longest time in which each settled no payment, and takes the properties of {@link InteropImportIT}.
 */
@Tag("interop")
@Timeout(1800)
class InteropFailoverIT {
    private static final Duration BEFORE = Duration.ofSeconds(2);
    private static final Duration AFTER = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final long INVOICES = BEFORE.plus(AFTER).dividedBy(PAUSE) + 2;
    private static final long AMOUNT_MSAT = 1_000_000;

    private enum Action { KILL, FREEZE, STOP }

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private ImportNetwork network;
    private ImportedHub hub;
    private PublicKey hubId;
    private final Map<PeerProcess, String> fundings = new LinkedHashMap<>();
    private final Map<PeerProcess, Long> paidMsat = new ConcurrentHashMap<>();

    @BeforeEach
    void start() throws Exception {
        System.out.println("the nodes are in " + folder);
        network = new ImportNetwork(folder);
        network.start();
        hub = network.hub(null, 3, Optional.empty(), "");
        hub.start();
        hub.awaitSettled();
        hubId = hub.running().getFirst().nodeId();
    }

    @AfterEach
    void stop() throws Exception {
        network.close();
    }

    @Test
    void paymentsGoOnAfterEachFailure() throws Exception {
        for (PeerProcess peer : List.of(network.lnd("lnd1"), network.lnd("lnd2"), network.cln("cln"))) {
            openChannel(peer);
        }
        for (Action action : List.of(Action.KILL, Action.FREEZE, Action.KILL, Action.STOP)) {
            NodeFile busiest = hub.running().stream().max(Comparator.comparingLong(this::channelsOn)).orElseThrow();
            payDuring(action, busiest);
            hub.kill(busiest);
            hub.restart(busiest);
            hub.awaitSettled();
            await("all channels to be active", () -> fundings.keySet().stream().allMatch(this::isActive));
        }
        fundings.forEach((peer, funding) -> assertThat(hub.channel(funding).path("local_balance").asLong())
                .as("what %s has paid", peer).isEqualTo(PeerProcess.PUSH_SAT + paidMsat.get(peer) / 1000));
    }

    private void openChannel(PeerProcess peer) {
        network.mine(1);
        peer.api().connect(hubId, hub.running().getFirst().lightning());
        await(peer + " to be connected", () -> peer.api().isConnected(hubId));
        fundings.put(peer, peer.open(hubId, CommitmentType.ANCHORS));
        network.confirm(fundings.get(peer), () -> isActive(peer));
        if (peer instanceof LndProcess lnd) {
            await(lnd + " to take our first channel_update", () -> lnd.knowsBothPolicies(fundings.get(lnd)));
        }
        await("the hub to learn the address of " + peer, () -> hub.running().stream().allMatch(process ->
                Cli.run(process.grpc(), process.folder(), "getnodeinfo " + peer.nodeId().toHex()).out()
                        .contains(NodeFile.text(peer.address))));
    }

    private void payDuring(Action action, NodeFile process) throws Exception {
        Map<PeerProcess, List<String>> invoices = new LinkedHashMap<>();
        fundings.keySet().forEach(peer -> invoices.put(peer, invoices()));
        Instant end = Instant.now().plus(BEFORE).plus(AFTER);
        Map<PeerProcess, Future<Duration>> gaps = new LinkedHashMap<>();
        try (ExecutorService payers = Executors.newVirtualThreadPerTaskExecutor()) {
            invoices.forEach((peer, own) -> gaps.put(peer, payers.submit(() -> longestGap(peer, own, end))));
            Thread.sleep(BEFORE);
            switch (action) {
                case KILL -> hub.process(process).kill();
                case FREEZE -> hub.process(process).freeze();
                case STOP -> hub.process(process).close();
            }
        }
        for (Map.Entry<PeerProcess, Future<Duration>> gap : gaps.entrySet()) {
            System.out.printf("gap: %s, %s, %.1f s%n", action, gap.getKey(), gap.getValue().get().toMillis() / 1e3);
        }
    }

    private List<String> invoices() {
        try (var client = hub.running().getFirst().client()) {
            Invoice wanted = Invoice.newBuilder().setValueMsat(AMOUNT_MSAT).build();
            return Stream.generate(() -> client.lightning().addInvoice(wanted).getPaymentRequest()).limit(INVOICES)
                    .toList();
        }
    }

    /** Pays one invoice after the other, until one has settled after the end. */
    private Duration longestGap(PeerProcess peer, List<String> invoices, Instant end) throws InterruptedException {
        Duration longest = Duration.ZERO;
        Instant last = Instant.now();
        for (int next = 0; last.isBefore(end); next++) {
            String invoice = invoices.get(next);
            await("a payment of " + peer, () -> settles(peer, invoice));
            paidMsat.merge(peer, AMOUNT_MSAT, Long::sum);
            Instant now = Instant.now();
            longest = Stream.of(longest, Duration.between(last, now)).max(Comparator.naturalOrder()).orElseThrow();
            last = now;
            Thread.sleep(PAUSE);
        }
        return longest;
    }

    private boolean settles(PeerProcess peer, String invoice) {
        try {
            return isUsable(peer)
                    && peer.outcome(peer.payOver(hubId, fundings.get(peer), invoice)) == Purse.PaymentState.SUCCEEDED;
        } catch (AssertionError refused) {
            return false; // its connection has ended just now
        }
    }

    private long channelsOn(NodeFile process) {
        return fundings.keySet().stream().filter(peer -> hub.host(peer.nodeId()).equals(Optional.of(process))).count();
    }

    private boolean isActive(PeerProcess peer) {
        return hub.channel(fundings.get(peer)).path("active").asBoolean() && isUsable(peer);
    }

    private boolean isUsable(PeerProcess peer) {
        return peer.api().channel(hubId, fundings.get(peer)).filter(LivePeer.PeerChannel::usable).isPresent();
    }
}
