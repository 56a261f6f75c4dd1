package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.command.Hub;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.FetchInvoiceRequest;
import lnhub.ops.hubrpc.FetchInvoiceResponse;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Alice, a hub on two processes, and Bob, in a line: they make offers and pay them, as typed. */
@Tag("cluster")
@Tag("proof")
@Timeout(900)
@Isolated("a process that starves beside another test is taken for dead")
class OffersIT {
    private static final Duration WITHIN = Duration.ofSeconds(180);

    @TempDir
    private Path folder;
    private LocalCluster cluster;
    private Cli alice;
    private Cli bob;

    @Test
    void offersArePaidThroughTheHubByItAndToItAlsoAfterAKill() throws Exception {
        try (TestNetwork network = new TestNetwork(folder); LocalCluster started = LocalCluster.start(Hub.class, 2,
                folder, new LocalCluster.Settings(network.chainSettings(), LocalCluster.Settings.PATIENT,
                        NodeProcess.SMALL), Optional.empty())) {
            cluster = started;
            open(network);
            payBob();
            refusals();
            payTheHubAfterAKill();
            disableAnOffer();
        }
    }

    private void open(TestNetwork network) {
        PublicKey hub = cluster.running().getFirst().nodeId();
        try (NodeClient client = cluster.running().getFirst().client()) {
            Await.until("both processes to have settled", () -> cluster.isSettled(client));
        }
        List<HubNode> peers = List.of(network.start("alice"), network.start("bob"));
        network.fund(peers, 2);
        for (HubNode peer : peers) {
            network.connect(peer, hub, cluster.address());
            network.open(peer, hub, 5_000_000, 2_000_000_000);
        }
        network.mine(TestNetwork.DEPTH);
        peers.forEach(peer -> network.awaitUsable(peer, 1));
        alice = new Cli(peers.getFirst());
        bob = new Cli(peers.getLast());
        for (Cli peer : List.of(alice, bob)) {
            Await.until("gossip to have told all", () -> {
                JsonNode graph = peer.ask("describegraph");
                return graph.findValues("disabled").stream().filter(flag -> !flag.asBoolean()).count() == 4
                        && graph.path("nodes").valueStream().allMatch(node -> node.path("features").has("39"));
            });
        }
    }

    private void payBob() {
        String offer = bob.ask("addoffer --amt 50000 --description tea --issuer bob").path("offer").asText();
        JsonNode shown = alice.ask("decodeoffer lightning:" + offer.toUpperCase(Locale.ROOT));
        assertThat(Stream.of("amount_msat", "description", "issuer_id", "own").map(key -> shown.path(key).asText()))
                .containsExactly("50000000", "tea", bob.node().nodeId().toHex(), "false");

        JsonNode paid = alice.ask("payoffer " + offer);
        assertThat(paid.path("fee_msat").asLong()).isPositive();
        assertThat(Cli.ask(cluster, "payoffer " + offer).path("fee_msat").asLong()).isZero();

        JsonNode invoice = Cli.finalInvoice(bob::ask, paid.path("payment_hash").asText());
        assertThat(Stream.of("state", "amt_paid_msat", "memo").map(key -> invoice.path(key).asText()))
                .containsExactly("SETTLED", "50000000", "tea");
        assertThat(bob.run("payoffer " + offer).err()).contains("allow_self_payment");
    }

    private void refusals() {
        String any = bob.ask("addoffer").path("offer").asText();
        String brief = bob.ask("addoffer --amt 1 --expiry 1").path("offer").asText();
        Await.until("the offer to expire", () -> alice.ask("decodeoffer " + brief).path("expired").asBoolean());

        Map.of("payoffer " + brief, "the offer expired at", "payoffer " + any, "no amount",
                "payoffer --amt_msat 999 " + any, "the issuer refuses: the amount must be at least 1000 msat",
                "decodeoffer " + any.substring(0, any.length() - 8), "not an offer",
                "payoffer " + bob.invoice("--amt 1"), "payinvoice", "payinvoice " + any, "payoffer",
                "addoffer --description te\0a", "the description: character 3 is U+0000",
                "addoffer --issuer b\u202eob", "the issuer: character 2 is U+202E",
                "payoffer --amt 1 --payer_note a\0b " + any, "the payer's note: character 2 is U+0000")
                .forEach((line, cause) -> {
                    Cli.Result result = alice.run(line);
                    assertThat(result.status()).as(line).isOne();
                    assertThat(result.err()).as(line).contains(cause);
                });
    }

    /** The invoice is in no process's memory, and in no table. */
    private void payTheHubAfterAKill() throws Exception {
        String offer = Cli.ask(cluster, "addoffer").path("offer").asText();
        FetchInvoiceResponse invoice;
        try (NodeClient client = HubBetween.client(alice.node())) {
            invoice = client.offers().fetchInvoice(FetchInvoiceRequest.newBuilder().setOffer(offer)
                    .setAmountMsat(7_000_000).build());
        }
        assertThat(Cli.ask(cluster, "listinvoices").path("invoices")).isEmpty();

        cluster.kill(0);

        Await.until("the payment to succeed", WITHIN,
                () -> alice.run("payinvoice " + invoice.getInvoice()).status() == 0);
        assertThat(Cli.ask(cluster, "lookupinvoice " + invoice.getPaymentHash()).path("amt_paid_msat").asLong())
                .isEqualTo(7_000_000);
    }

    private void disableAnOffer() {
        JsonNode offer = Cli.ask(cluster, "addoffer --amt 5 --description cake");
        String text = offer.path("offer").asText();
        alice.ask("payoffer " + text);
        FetchInvoiceResponse fetched;
        try (NodeClient client = HubBetween.client(alice.node())) {
            fetched = client.offers().fetchInvoice(FetchInvoiceRequest.newBuilder().setOffer(text).build());
        }
        Cli.ask(cluster, "disableoffer " + offer.path("offer_id").asText());

        assertThat(alice.run("payinvoice " + fetched.getInvoice()).status()).as("an invoice from before").isOne();
        assertThat(alice.run("payoffer " + text).err()).contains("disabled");
        assertThat(Cli.ask(cluster, "listoffers").path("offers"))
                .map(each -> each.at("/decoded/description").asText() + " " + each.path("disabled").asBoolean())
                .containsExactly(" false", "cake true");
        assertThat(bob.run("disableoffer " + text).status()).as("another node's").isOne();
    }
}
