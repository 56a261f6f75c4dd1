package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.ExplainFeesRequest;
import lnhub.ops.hubrpc.FeeDecision;
import lnhub.ops.hubrpc.FeeRebalance;
import lnhub.ops.hubrpc.FeeRule;
import lnhub.ops.hubrpc.ListFeesRequest;
import lnhub.ops.hubrpc.ListFeesResponse;
import lnhub.ops.hubrpc.PinFeesRequest;
import lnhub.ops.lnrpc.AddInvoiceResponse;
import lnhub.ops.lnrpc.ChanInfoRequest;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.Failure;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.HTLCAttempt;
import lnhub.ops.lnrpc.Hop;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.MPPRecord;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.ops.lnrpc.Route;
import lnhub.ops.lnrpc.RoutingPolicy;
import lnhub.ops.routerrpc.SendToRouteRequest;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** The fee engine on two processes. Alice pays Bob through the hub; a channel between them closes the circle. */
@Tag("cluster")
@Tag("proof")
@Timeout(900)
@Isolated("a process that starves beside another test is taken for dead")
class FeeEngineIT {
    private static final long CAPACITY_SAT = 5_000_000;
    private static final int PAYMENTS = 200;
    private static final long PAYMENT_MSAT = 10_000_000;
    private static final int FIRST_PPM = 400;
    private static final Duration WITHIN = Duration.ofSeconds(180);

    @TempDir
    private Path folder;
    private TestNetwork network;
    private PublicKey hub;
    private HubNode alice;
    private HubNode bob;
    private NodeClient payer;
    private NodeClient payee;
    private ShortChannelId toAlice;
    private ShortChannelId toBob;

    @Test
    void aDrainingChannelGetsDearerAndNoDecisionIsLostWithAProcess() throws Exception {
        try (TestNetwork started = new TestNetwork(folder); LocalCluster cluster = LocalCluster.start(Hub.class, 2,
                folder, new LocalCluster.Settings(started.chainSettings() + "\nfees { mode = auto, rebalance = true,"
                        + " clock-file = " + HubProcess.quoted(folder.resolve("hours").toString()) + " }",
                        LocalCluster.Settings.PATIENT, NodeProcess.SMALL), Optional.empty());
                NodeClient younger = cluster.running().getLast().client()) {
            network = started;
            open(cluster, younger);
            try (NodeClient ofAlice = client(alice, "alice"); NodeClient ofBob = client(bob, "bob")) {
                payer = ofAlice;
                payee = ofBob;
                List<FeeDecision> decided = drain(younger);
                failOver(cluster, younger, decided);
            }
        }
    }

    private List<FeeDecision> drain(NodeClient node) throws Exception {
        node.lightning().updateChannelPolicy(PolicyUpdateRequest.newBuilder().setGlobal(true).setBaseFeeMsat(1_000)
                .setFeeRatePpm(FIRST_PPM).setTimeLockDelta(80).build());
        node.fees().unpinFees(PinFeesRequest.newBuilder().setAll(true).build());
        moveClock(2);
        await("the first decision", () -> decisions(node).size() == 1);
        awaitGossip(FIRST_PPM);
        flood(PAYMENTS);
        await("the history", () -> node.lightning().forwardingHistory(ForwardingHistoryRequest.newBuilder()
                .setNumMaxEvents(2 * PAYMENTS).build()).getForwardingEventsCount() == PAYMENTS);

        moveClock(15);
        await("a second decision", () -> decisions(node).size() == 2);
        FeeDecision raised = decisions(node).getLast();
        assertThat(raised.getRulesList()).extracting(FeeRule::getName).containsExactly("SCARCE", "VALVE");
        assertThat(raised.getAfter().getFeeRatePpm()).isGreaterThan(FIRST_PPM);
        assertThat(raised.getInputs().getRefillPpm()).as("Alice's fee towards Bob, and Bob's").isEqualTo(200);
        assertThat(decisions(node).getFirst().getResult().getForwards()).isEqualTo(PAYMENTS);
        awaitGossip(raised.getAfter().getFeeRatePpm());
        assertThat(heardBy(payer).getInboundFeeRateMilliMsat()).isEqualTo(-raised.getPremiumPpm());
        assertThat(heardBy(payer).getMaxHtlcMsat()).isEqualTo(CAPACITY_SAT * 1000 / 4);
        assertThat(pay(PAYMENT_MSAT, FIRST_PPM).getStatus()).isEqualTo(HTLCAttempt.HTLCStatus.SUCCEEDED);
        assertThat(pay(PAYMENT_MSAT, 50).getFailure().getCode()).isEqualTo(Failure.FailureCode.FEE_INSUFFICIENT);

        await("the rebalancing", () -> fees(node).getRebalances(0).getStatus() != FeeRebalance.Status.OPEN);
        FeeRebalance refill = fees(node).getRebalances(0);
        assertThat(refill.getStatus()).isEqualTo(FeeRebalance.Status.SUCCEEDED);
        assertThat(refill.getPubKey()).isEqualTo(bob.nodeId().toHex());
        assertThat(fees(node).getRebalanceSpentMsat()).isEqualTo(refill.getFeeMsat()).isPositive()
                .isLessThanOrEqualTo(refill.getFeeLimitMsat());
        return decisions(node);
    }

    /** The oldest process has run the rounds so far. */
    private void failOver(LocalCluster cluster, NodeClient survivor, List<FeeDecision> decided) throws Exception {
        assertThat(Files.readString(cluster.folder(0).resolve("hub.log"))).contains("fee round: ");
        assertThat(Files.readString(cluster.folder(1).resolve("hub.log"))).doesNotContain("fee round: ");
        cluster.kill(0);
        await("the other process to answer", () -> decisions(survivor).equals(decided));
        await("the former fee to pass", () ->
                pay(PAYMENT_MSAT, FIRST_PPM).getStatus() == HTLCAttempt.HTLCStatus.SUCCEEDED);

        flood(PAYMENTS / 4);
        moveClock(28);
        await("a decision of the other process", () -> decisions(survivor).size() == 3);
        FeeDecision next = decisions(survivor).getLast();
        assertThat(next.getBefore()).isEqualTo(decided.getLast().getAfter());
        assertThat(next.getInputs().getLasting().getOutMsat()).as("the flood, remembered")
                .isGreaterThan(decided.getLast().getInputs().getLasting().getOutMsat() / 2);
        awaitGossip(next.getAfter().getFeeRatePpm());
    }

    private void open(LocalCluster cluster, NodeClient client) {
        hub = cluster.running().getFirst().nodeId();
        Await.until("both processes to have settled", () -> cluster.isSettled(client));
        alice = network.start("alice");
        bob = network.start("bob");
        network.fund(List.of(alice, bob), 2);
        network.connect(alice, hub, cluster.address());
        network.connect(bob, hub, cluster.address());
        network.connect(alice, bob.nodeId(), bob.lightningAddress());
        OutPoint ofAlice = network.open(alice, hub, 2 * CAPACITY_SAT, CAPACITY_SAT * 1000);
        OutPoint ofBob = network.open(bob, hub, CAPACITY_SAT, CAPACITY_SAT * 1000 / 2);
        network.open(alice, bob.nodeId(), CAPACITY_SAT, 0);
        network.mine(TestNetwork.DEPTH);
        List.of(alice, bob).forEach(peer -> network.awaitUsable(peer, 2));
        toAlice = network.place(ofAlice);
        toBob = network.place(ofBob);
        await("the hub to use both channels", () -> fees(client).getChannelsCount() == 2);
    }

    private NodeClient client(HubNode node, String alias) {
        return NodeClient.of(node.grpcAddress(), network.folder(alias));
    }

    private void moveClock(int hours) throws IOException {
        Files.move(Files.writeString(folder.resolve("next"), hours + "\n"), folder.resolve("hours"),
                StandardCopyOption.ATOMIC_MOVE);
    }

    private void flood(int payments) throws Exception {
        Callable<HTLCAttempt> one = () -> pay(PAYMENT_MSAT, FIRST_PPM);
        try (ExecutorService inFlight = Executors.newFixedThreadPool(10)) {
            for (Future<HTLCAttempt> paid : inFlight.invokeAll(Stream.generate(() -> one).limit(payments).toList())) {
                assertThat(paid.get().getStatus()).as("%s", paid.get()).isEqualTo(HTLCAttempt.HTLCStatus.SUCCEEDED);
            }
        }
    }

    /** At this fee, whatever gossip says. */
    private HTLCAttempt pay(long amountMsat, long ppm) {
        AddInvoiceResponse invoice =
                payee.lightning().addInvoice(Invoice.newBuilder().setValueMsat(amountMsat).build());
        long feeMsat = RelayPolicy.feeMsat(1_000, ppm, amountMsat);
        int expiry = network.height() + 200;
        return payer.router().sendToRouteV2(SendToRouteRequest.newBuilder().setPaymentHash(invoice.getRHash())
                .setRoute(Route.newBuilder().setTotalAmtMsat(amountMsat + feeMsat).setTotalTimeLock(expiry + 80)
                        .addHops(Hop.newBuilder().setPubKey(hub.toHex()).setChanId(toAlice.value())
                                .setAmtToForwardMsat(amountMsat).setFeeMsat(feeMsat).setExpiry(expiry))
                        .addHops(Hop.newBuilder().setPubKey(bob.nodeId().toHex()).setChanId(toBob.value())
                                .setAmtToForwardMsat(amountMsat).setExpiry(expiry).setMppRecord(MPPRecord.newBuilder()
                                        .setPaymentAddr(invoice.getPaymentAddr()).setTotalAmtMsat(amountMsat))))
                .build());
    }

    private void awaitGossip(long ppm) {
        List.of(payer, payee).forEach(peer -> await("a channel_update with " + ppm + " ppm",
                () -> heardBy(peer).getFeeRateMilliMsat() == ppm));
    }

    private RoutingPolicy heardBy(NodeClient peer) {
        ChannelEdge edge = peer.lightning().getChanInfo(ChanInfoRequest.newBuilder().setChanId(toBob.value()).build());
        return edge.getNode1Pub().equals(hub.toHex()) ? edge.getNode1Policy() : edge.getNode2Policy();
    }

    private List<FeeDecision> decisions(NodeClient node) {
        return node.fees().explainFees(ExplainFeesRequest.newBuilder().setChanId(toBob.value()).build())
                .getDecisionsList();
    }

    private static ListFeesResponse fees(NodeClient node) {
        return node.fees().listFees(ListFeesRequest.getDefaultInstance());
    }

    /** While a process is missing, calls are refused. */
    private static void await(String what, BooleanSupplier condition) {
        Await.until(what, WITHIN, () -> {
            try {
                return condition.getAsBoolean();
            } catch (StatusRuntimeException notNow) {
                return false;
            }
        });
    }
}
