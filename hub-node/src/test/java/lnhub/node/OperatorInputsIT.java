package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import lnhub.node.command.Hub;
import lnhub.node.config.LogLevels;
import lnhub.node.config.Networks;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.AddInvoiceResponse;
import lnhub.ops.lnrpc.HopHint;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.PaymentHash;
import lnhub.ops.lnrpc.RouteHint;
import lnhub.ops.routerrpc.FailureDetail;
import lnhub.ops.routerrpc.HtlcEvent;
import lnhub.ops.routerrpc.SubscribeHtlcEventsRequest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** What operators ask of real nodes: alice has two private channels with the hub, and the hub a public one with bob. */
@Tag("ci")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Isolated("it reads the log, which all tests share")
class OperatorInputsIT {
    private static final String ELSEWHERE = "bcrt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqdku202";

    private final Queue<String> lines = new ConcurrentLinkedQueue<>();
    private final Logger log = (Logger) LoggerFactory.getLogger("lnhub");
    private final AppenderBase<ILoggingEvent> reader = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent line) {
            lines.add(line.getFormattedMessage());
        }
    };
    private TestNetwork network;
    private Cli alice;
    private Cli hub;
    private Cli bob;

    @BeforeAll
    void open(@TempDir Path folder) throws IOException {
        reader.start();
        log.addAppender(reader);
        new LogLevels().set("info");
        network = new TestNetwork(folder);
        alice = new Cli(network.start("alice"));
        hub = new Cli(network.start("hub"));
        bob = new Cli(network.start("bob"));
        network.fund(hub.node(), 3);
        // The second opening finds alice connected already.
        for (Cli peer : List.of(alice, alice, bob)) {
            hub.ask("openchannel " + peer.node().nodeId() + " --connect " + peer.uri()
                    + (peer == bob ? " 2000000 1000000" : " 320000 --private"));
        }
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(hub.node(), 3);
        network.awaitUsable(alice.node(), 2);
        network.awaitUsable(bob.node(), 1);
        Await.until("alice to know the hub's fees", () -> hints(alice.invoice("450000 --private")).size() == 2);
    }

    @AfterAll
    void close() {
        network.close();
        log.detachAppender(reader);
        new LogLevels().set("warn");
    }

    private JsonNode hints(String invoice) {
        return hub.ask("decodepayreq " + invoice).path("route_hints");
    }

    private List<JsonNode> channels(Cli peer) {
        return hub.ask("listchannels --peer " + peer.node().nodeId()).path("channels").valueStream().toList();
    }

    private void awaitLine(String... parts) {
        Await.until("a line with " + List.of(parts),
                () -> lines.stream().anyMatch(line -> Arrays.stream(parts).allMatch(line::contains)));
    }

    @Test
    @Order(1)
    void aPrivateInvoiceLargerThanAnyChannelIsPaidInSmallParts() {
        JsonNode added = alice.ask("addinvoice 450000 --private");
        JsonNode paid = bob.ask("payinvoice --max_shard_size_sat 120000 lightning:"
                + added.path("payment_request").asText() + "\r\n");
        assertThat(paid.path("payment_index").asLong()).isEqualTo(1);
        assertThat(paid.path("payment_request")).isEqualTo(added.path("payment_request"));
        assertThat(paid.path("htlcs").findValuesAsText("payment_addr")).contains(added.path("payment_addr").asText());
        JsonNode invoice = alice.ask("lookupinvoice " + added.path("r_hash").asText());
        assertThat(invoice.path("private").asBoolean()).isTrue();
        assertThat(invoice.path("route_hints")).hasSize(2);
        assertThat(invoice.path("htlcs")).hasSizeGreaterThanOrEqualTo(4)
                .allSatisfy(part -> assertThat(part.path("amt_msat").asLong()).isLessThanOrEqualTo(120_000_000));
        assertThat(bob.run("payinvoice --max_shard_size_sat 1 " + hub.invoice("17")).err()).contains("makes 17 parts");
    }

    @Test
    @Order(2)
    void forwardsAreListedByChannel() {
        String in = channels(bob).getFirst().path("scid_str").asText();
        String out = channels(alice).getFirst().path("chan_id").asText();
        Await.until("the forwards", () -> forwards("--incoming_chan_ids " + in).stream()
                .mapToLong(each -> each.path("amt_out_msat").asLong()).sum() == 450_000_000);
        List<JsonNode> expected = forwards("--index_offset 0").stream()
                .filter(each -> each.path("chan_id_out").asText().equals(out)).toList();
        assertThat(forwards("--incoming_chan_ids " + in + " --outgoing_chan_ids 1x1x1," + out)).isNotEmpty()
                .isEqualTo(expected);
        assertThat(forwards("--index_offset 1 --outgoing_chan_ids " + out))
                .isEqualTo(expected.subList(1, expected.size()));
        assertThat(forwards("--outgoing_chan_ids " + in)).isEmpty();
        assertThat(forwards("--incoming_chan_ids 1x1x1")).isEmpty();
        Await.until("bob's alias", () -> channels(bob).getFirst().path("peer_alias").asText().equals("bob"));
    }

    private List<JsonNode> forwards(String options) {
        return hub.ask("fwdinghistory --skip_peer_alias_lookup " + options).path("forwarding_events").valueStream()
                .toList();
    }

    @Test
    @Order(3)
    void anInvoiceKeepsWhatItsCallerGave() {
        Invoice wanted = Invoice.newBuilder().setMemo("ours").setDescriptionHash(ByteString.copyFrom(new byte[32]))
                .setFallbackAddr(ELSEWHERE).addRouteHints(RouteHint.newBuilder().addHopHints(HopHint.newBuilder()
                        .setNodeId(bob.node().nodeId().toHex()).setChanId(5).setCltvExpiryDelta(40))).build();
        try (NodeClient client = hub.node().client()) {
            AddInvoiceResponse added = client.lightning().addInvoice(wanted);
            Invoice stored = client.lightning().lookupInvoice(PaymentHash.newBuilder().setRHash(added.getRHash())
                    .build());
            assertThat(Invoice.newBuilder().setMemo(stored.getMemo()).setDescriptionHash(stored.getDescriptionHash())
                    .setFallbackAddr(stored.getFallbackAddr()).addAllRouteHints(stored.getRouteHintsList()).build())
                    .isEqualTo(wanted);
            assertThat(hub.ask("decodepayreq " + added.getPaymentRequest()).path("description").asText()).isEmpty();
        }
    }

    /** In a JVM of its own, under a pseudo-terminal. */
    @ParameterizedTest
    @Order(4)
    @CsvSource({"no, '', true, OPEN", "yes, '', true, SETTLED", "no, -f, false, SETTLED"})
    void atATerminalAPaymentIsConfirmed(String answer, String flag, boolean asked, String state) throws Exception {
        Assumptions.assumeTrue(Files.isExecutable(Path.of("/usr/bin/script")), "script of util-linux is needed");
        JsonNode invoice = hub.ask("addinvoice 12");
        ProcessBuilder terminal = new ProcessBuilder("/usr/bin/script", "-qec", "\"$JAVA\" -XX:TieredStopAtLevel=1 "
                + Hub.class.getName() + " --data-folder=\"$DATA\" --rpcserver="
                + NodeFile.text(bob.node().grpcAddress()) + " payinvoice " + flag + " "
                + invoice.path("payment_request").asText(), "/dev/null").redirectErrorStream(true);
        terminal.environment().putAll(Map.of("CLASSPATH", System.getProperty("java.class.path"), "DATA",
                bob.node().dataFolder().toString(), "JAVA", System.getProperty("java.home") + "/bin/java"));
        Process paying = terminal.start();
        paying.getOutputStream().write((answer + "\n").getBytes(StandardCharsets.UTF_8));
        paying.getOutputStream().flush();
        String screen = new String(paying.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(paying.waitFor()).as(screen).isEqualTo(state.equals("OPEN") ? 1 : 0);
        assertThat(screen.contains("\"amount_sat\": 12") && screen.contains("Confirm payment")).isEqualTo(asked);
        assertThat(Cli.finalInvoice(hub::ask, invoice.path("r_hash").asText()).path("state").asText())
                .isEqualTo(state);
    }

    @Test
    @Order(5)
    void refusalsAreLogged() throws IOException {
        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), hub.node().grpcAddress().getPort())) {
            plain.getOutputStream().write("PRI * HTTP/2.0".getBytes(StandardCharsets.US_ASCII));
            awaitLine("gRPC client", plain.getLocalPort() + ": it does not use TLS");
        }
        Cli choosy = new Cli(network.start(network.configure("choosy", "channel.min-capacity-sat = 99000")));
        assertThat(hub.run("openchannel " + choosy.node().nodeId() + " 50000 --connect " + choosy.uri()).status())
                .isEqualTo(1);
        awaitLine("refused or failed channel", hub.node().nodeId().toHex(), "99000");
        awaitLine("refuses or fails channel", choosy.node().nodeId().toHex(), "99000");
        network.stop(choosy.node());
    }

    @Test
    @Order(6)
    void aPeerHearsOfAForceCloseBeforeAnyBlock() {
        String point = channels(alice).getFirst().path("channel_point").asText();
        awaitLine(point, alice.node().nodeId().toHex(), "is open");
        hub.ask("closechannel --force --chan_point " + point);
        network.awaitUsable(alice.node(), 1);
        awaitLine(point, "is force closed: the operator asked for it");
        hub.ask("payinvoice " + alice.invoice("5"));
    }

    @Test
    @Order(7)
    void aForwardToAPeerThatIsOfflineIsNoLackOfBalance() {
        String invoice = alice.invoice("5 --private");
        network.stop(alice.node());
        network.awaitUsable(hub.node(), 1);
        try (NodeClient client = hub.node().client()) {
            Iterator<HtlcEvent> events = client.router()
                    .subscribeHtlcEvents(SubscribeHtlcEventsRequest.getDefaultInstance());
            assertThat(events.next().hasSubscribedEvent()).isTrue();
            assertThat(bob.run("payinvoice " + invoice).status()).isEqualTo(1);
            assertThat(Stream.generate(events::next).filter(HtlcEvent::hasLinkFailEvent).findFirst().orElseThrow()
                    .getLinkFailEvent().getFailureDetail()).isEqualTo(FailureDetail.LINK_NOT_ELIGIBLE);
        }
    }

    @Test
    @Order(8)
    void sendingAllLeavesTheWholeReserve() {
        String address = bob.ask("newaddress").path("address").asText();
        hub.ask("sendcoins " + address + " 4400997");
        network.mine(1);
        Await.until("bob's coin", () -> bob.ask("walletbalance").path("confirmed_balance").asLong() == 4_400_997);
        bob.ask("sendcoins --sweepall --sat_per_vbyte 10 " + ELSEWHERE);
        network.mine(1);
        Await.until("bob's change", () -> bob.ask("listunspent").path("utxos").size() > 1);
        assertThat(bob.ask("walletbalance").path("confirmed_balance").asLong()).isBetween(2_160_000L, 2_160_500L);
    }

    @Test
    @Order(9)
    void aCooperativeClosePaysWhereItIsTold() {
        String point = channels(bob).getFirst().path("channel_point").asText();
        long walletSat = bob.ask("walletbalance").path("total_balance").asLong();
        long shareSat = bob.ask("listchannels").at("/channels/0/local_balance").asLong();
        bob.ask("closechannel --chan_point " + point + " --delivery_addr " + ELSEWHERE);
        network.mine(7);
        Map.of(bob, "INITIATOR_LOCAL", hub, "INITIATOR_REMOTE").forEach((node, initiator) -> {
            Await.until("the close", () -> !node.ask("closedchannels --cooperative").path("channels").isEmpty());
            JsonNode closed = node.ask("closedchannels --cooperative").at("/channels/0");
            assertThat(closed.path("close_initiator").asText()).isEqualTo(initiator);
            assertThat(closed.path("chain_hash").asText()).isEqualTo(Networks.REGTEST.chainHash().reversed().toHex());
        });
        // With option_simple_close the side that asks pays: 169 virtual bytes at 10 sat.
        assertThat(bob.ask("closedchannels").at("/channels/0/settled_balance").asLong()).isEqualTo(shareSat - 1_690);
        assertThat(bob.ask("walletbalance").path("total_balance").asLong()).isEqualTo(walletSat);
        awaitLine(point, "is closed: closed together");
        assertThat(lines).noneMatch(line -> line.contains("the database does not know"));
    }
}
