package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.FetchInvoiceRequest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The offers of a shop that has two private channels with a router, and nothing else. */
@Tag("proof")
@Timeout(600)
class PrivateOffersIT {

    @TempDir
    private Path folder;

    @Test
    void theyArePaidThroughThePeerInPartsAndByTheShopItself() throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            Cli payer = new Cli(network.start("payer"));
            Cli router = new Cli(network.start("router"));
            Cli shop = new Cli(network.start("shop"));
            assertThat(shop.run("addoffer").err()).contains("this node has no open channel");
            open(network, payer, router, shop);
            String offer = shop.ask("addoffer").path("offer").asText();
            assertThat(payer.ask("decodeoffer " + offer).findValuesAsText("introduction_node"))
                    .containsExactly(router.node().nodeId().toHex());

            JsonNode paid = payer.ask("payoffer --amt 1000000 " + offer);
            assertThat(paid.path("htlcs").findValuesAsText("status")).doesNotContain("IN_FLIGHT")
                    .filteredOn("SUCCEEDED"::equals).hasSizeGreaterThan(1);
            assertThat(amountPaidMsat(shop, paid)).isEqualTo(1_000_000_000);

            String circle = "payoffer --amt 5000 --allow_self_payment --last_hop " + router.node().nodeId() + " ";
            assertThat(amountPaidMsat(shop, shop.ask(circle + offer))).isEqualTo(5_000_000);

            network.stop(shop.node());
            try (NodeClient client = HubBetween.client(router.node())) {
                assertThatThrownBy(() -> client.offers().fetchInvoice(FetchInvoiceRequest.newBuilder().setOffer(offer)
                        .setAmountMsat(1_000).setTimeoutSeconds(1).build()))
                        .hasMessageContaining("the payee cannot be reached");
            }
            Map.of("\u20bfalice@example.test", "BIP 353", "bitcoin:bcrt1q?lightning=lnbcrt1abc", "payinvoice")
                    .forEach((text, cause) -> assertThat(payer.run("payoffer " + text).err()).contains(cause));
        }
    }

    private static long amountPaidMsat(Cli payee, JsonNode payment) {
        return payee.ask("lookupinvoice " + payment.path("payment_hash").asText()).path("amt_paid_msat").asLong();
    }

    private static void open(TestNetwork network, Cli payer, Cli router, Cli shop) {
        network.fund(List.of(payer.node(), router.node()), 4);
        payer.ask("connect " + router.uri());
        router.ask("connect " + shop.uri());
        payer.ask("openchannel " + router.node().nodeId() + " 5000000");
        router.ask("openchannel --private " + shop.node().nodeId() + " 700000");
        router.ask("openchannel --private " + shop.node().nodeId() + " 700000");
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(router.node(), 3);
        network.awaitUsable(payer.node(), 1);
        Await.until("the shop to know the router's policies", () -> shop.ask("decodepayreq "
                + shop.invoice("--private")).path("route_hints").size() == 2);
    }
}
