package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.command.NodeClient;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A hub on two processes between lnd, Core Lightning and Carol, who is a hub too. Core Lightning's only channel is a
 * private zero-conf one. It needs {@code interop.dialect=lnd,cln}, and lnd {@code --protocol.option-scid-alias
 * --protocol.zero-conf}; see {@link InteropIT} for the rest.
 */
@Tag("interop")
@Timeout(1800)
class InteropBlindedIT {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration WITHIN = Duration.ofSeconds(120);
    private static final long CAPACITY_SAT = 2_000_000;
    private static final long AMOUNT_MSAT = 20_000_000;

    @TempDir
    private Path folder;
    private LiveChain chain;
    private LocalCluster cluster;
    private PublicKey hub;
    private LndPeer lnd;
    private ClnPeer cln;
    private OwnNode carol;

    @Test
    void blindedPathsOffersAndZeroConf() throws Exception {
        List<InteropSettings> all = InteropSettings.readAll();
        InteropSettings any = all.getFirst();
        lnd = new LndPeer(any.nodeId(), any.lightning(), URI.create(System.getProperty("interop.lnd.api")));
        cln = new ClnPeer(all.getLast().nodeId(), all.getLast().lightning(),
                UnixDomainSocketAddress.of(System.getProperty("interop.cln.api")));
        String settings = """
                chain { rpc-url = "%s", user = "%s", password = "%s" }
                peers.zero-conf = ["%s", "%s"]
                """.formatted(any.rpc(), any.rpcUser(), any.rpcPassword(), lnd.nodeId(), cln.nodeId());
        try (LiveChain live = new LiveChain(any); OwnNode own = OwnNode.start("carol", folder, any);
                LocalCluster started = LocalCluster.start(Hub.class, 2, folder, new LocalCluster.Settings(settings,
                        LocalCluster.Settings.PATIENT, NodeProcess.SMALL), Optional.empty())) {
            chain = live;
            carol = own;
            cluster = started;
            openPublicChannels();
            zeroConfOfCoreLightning();
            mine(6);
            offers();
            blindedInvoices();
            zeroConfOfLnd();
            cluster.kill(0);
            eventually("the other process to relay", this::offers);
        }
    }

    private static ObjectNode json(String text, Object... values) {
        try {
            return (ObjectNode) JSON.readTree(text.formatted(values).replace('\'', '"'));
        } catch (IOException malformed) {
            throw new IllegalArgumentException(malformed);
        }
    }

    /** For steps that wait for gossip, or for a process to take over. */
    private static void eventually(String what, Runnable step) {
        Await.until(what, WITHIN, () -> {
            try {
                step.run();
                return true;
            } catch (AssertionError notYet) {
                System.out.println(what + ": " + notYet.getMessage());
                LockSupport.parkNanos(Duration.ofSeconds(3).toNanos());
                return false;
            }
        });
    }

    private void mine(int blocks) {
        chain.mine(blocks);
        Await.until("all to have the blocks", WITHIN, () -> IntStream.of(lnd.height(), cln.height(), carol.height(),
                Cli.ask(cluster, "getinfo").path("block_height").asInt()).allMatch(at -> at == chain.height()));
    }

    private JsonNode channelsOfTheHub() {
        return Cli.ask(cluster, "listchannels --active_only").path("channels");
    }

    private void openPublicChannels() {
        hub = cluster.running().getFirst().nodeId();
        try (NodeClient client = cluster.running().getFirst().client()) {
            Await.until("both processes to have settled", () -> cluster.isSettled(client));
        }
        Stream.of(lnd.newAddress(), cln.newAddress(), carol.newAddress(),
                Cli.ask(cluster, "newaddress p2wkh").path("address").asText())
                .forEach(address -> chain.pay(address, 3, 5 * CAPACITY_SAT));
        mine(1);
        carol.connect(hub, cluster.address());
        lnd.connect(hub, cluster.address());
        cln.connect(hub, cluster.address());
        eventually("lnd to open", () -> lnd.open(hub, cluster.address(), CAPACITY_SAT, CAPACITY_SAT * 500));
        // lnd begins no blinded path at a node with one channel.
        carol.open(hub, CAPACITY_SAT, CAPACITY_SAT / 2);
        carol.open(hub, CAPACITY_SAT, CAPACITY_SAT / 2);
        mine(TestNetwork.DEPTH);
        Await.until("the channels to open", WITHIN, () -> channelsOfTheHub().size() == 3
                && lnd.get("/v1/graph?include_unannounced=true").findValues("time_lock_delta").size() >= 2);
    }

    private void zeroConfOfCoreLightning() {
        int height = chain.height();
        cln.call("fundchannel", json("{'id':'%s','amount':%d,'push_msat':%d,'announce':false,'mindepth':0,"
                + "'channel_type':[12,22,46,50]}", hub, CAPACITY_SAT, CAPACITY_SAT * 500));
        Await.until("the channel to open", WITHIN, () -> channelsOfTheHub().size() == 4);

        eventually("Core Lightning to pay", () -> cln.call("xpay",
                json("{'invstring':'%s'}", carol.invoice(AMOUNT_MSAT))));
        eventually("lnd to pay", () -> {
            String invoice = cln.invoiceWithHint(AMOUNT_MSAT, hub, "");
            String id = lnd.pay(invoice);
            Await.until("its end", () -> lnd.payment(id) != LivePeer.PaymentState.PENDING);
            assertThat(cln.isPaid(invoice)).isTrue();
        });

        assertThat(chain.height()).isEqualTo(height);
    }

    private void offers() {
        eventually("Carol to pay an offer through the hub", () -> {
            String offer = offerOfCoreLightning();
            assertThat(carol.ask("decodeoffer " + offer).at("/paths/0/introduction_node").asText())
                    .isEqualTo(hub.toHex());
            assertThat(carol.ask("payoffer " + offer).path("fee_msat").asLong()).isPositive();
        });
        assertThat(Cli.ask(cluster, "payoffer " + offerOfCoreLightning()).path("fee_msat").asLong()).isLessThan(3);

        for (Function<String, JsonNode> payee : List.<Function<String, JsonNode>>of(
                line -> Cli.ask(cluster, line), carol::ask)) {
            String offer = payee.apply("addoffer --amt 20000 --description tea").path("offer").asText();
            String invoice = cln.call("fetchinvoice", json("{'offer':'%s'}", offer)).path("invoice").asText();
            cln.call("xpay", json("{'invstring':'%s'}", invoice));
            assertThat(Cli.finalInvoice(payee, cln.call("decode", json("{'string':'%s'}", invoice))
                    .path("invoice_payment_hash").asText()).path("state").asText()).isEqualTo("SETTLED");
        }
    }

    private String offerOfCoreLightning() {
        return cln.call("offer", json("{'amount':'%d','description':'%s'}", AMOUNT_MSAT, UUID.randomUUID()))
                .path("bolt12").asText();
    }

    /** With two real hops the path begins at Carol, and the hub is inside. */
    private void blindedInvoices() {
        eventually("Carol to pay through the hub", () -> carol.ask("payinvoice " + blinded(1, hub)));
        Cli.ask(cluster, "payinvoice " + blinded(1, hub));
        eventually("the hub to be inside a path", () -> Cli.ask(cluster, "payinvoice " + blinded(2, carol.nodeId())));
    }

    private String blinded(int realHops, PublicKey introduction) {
        String invoice = lnd.post("/v1/invoices", json("{'value_msat':%d,'is_blinded':true,'blinded_path_config':"
                + "{'min_num_real_hops':%d,'num_hops':%d}}", AMOUNT_MSAT, realHops, realHops))
                .path("payment_request").asText();
        assertThat(lnd.get("/v1/payreq/" + invoice).findValuesAsText("introduction_node"))
                .containsOnly(Base64.getEncoder().encodeToString(introduction.toArray()));
        System.out.println("blinded: " + invoice);
        return invoice;
    }

    private void zeroConfOfLnd() {
        int height = chain.height();
        lnd.post("/v1/channels", json("{'node_pubkey':'%s','local_funding_amount':%d,'commitment_type':'ANCHORS',"
                + "'private':true,'zero_conf':true,'scid_alias':true,'sat_per_vbyte':2}",
                Base64.getEncoder().encodeToString(hub.toArray()), 4 * CAPACITY_SAT));
        Await.until("the channel to open", WITHIN, () -> channelsOfTheHub().size() == 5);

        // More than its other channel holds.
        eventually("lnd to pay", () -> {
            String id = lnd.pay(Cli.ask(cluster, "addinvoice --amt " + 2 * CAPACITY_SAT).path("payment_request")
                    .asText());
            Await.until("its end", () -> lnd.payment(id) != LivePeer.PaymentState.PENDING);
            assertThat(lnd.payment(id)).isEqualTo(LivePeer.PaymentState.SUCCEEDED);
        });

        assertThat(chain.height()).isEqualTo(height);
    }
}
