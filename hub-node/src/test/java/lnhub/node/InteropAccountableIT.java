package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * One real lnd pays another through the hub. It takes the properties of {@link InteropImportIT}, and
 * {@code interop.hold-seconds} for how long the last payment is held.
 */
@Tag("interop")
@Timeout(7200)
class InteropAccountableIT {
    private static final long AMOUNT_MSAT = 200_000_000;
    /** The TLV 106823 with one byte, as lnd shows the records of an HTLC. */
    private static final String RECORD = "fe0001a14701";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void theSignalArrivesAsItWasSentAndAHoldInvoiceSettles() throws Exception {
        System.out.println("the nodes are in " + folder);
        try (ImportNetwork network = new ImportNetwork(folder)) {
            network.start();
            LndProcess payer = network.lnd("payer");
            LndProcess payee = network.lnd("payee");
            ImportedHub hub = network.hub(1);
            hub.start();
            network.chain().pay(hub.ask("newaddress p2wkh").path("address").asText(), 5, 2_000_000);
            network.mine(1);
            open(network, payer, hub);
            String toPayee = open(network, payee, hub);
            Await.until("the payer to learn the route", () -> payee.knowsBothPolicies(toPayee) && payer.api()
                    .get("/v1/graph").path("edges").valueStream()
                    .filter(edge -> edge.hasNonNull("node1_policy") && edge.hasNonNull("node2_policy")).count() == 2);

            for (byte signal : new byte[] {7, 0}) {
                String payment = pay(payer, payee.api().invoice(AMOUNT_MSAT), signal);
                ImportNetwork.requirePaid(payer, payment);
                assertThat(records(payee, payment)).isEqualTo(RECORD + "0" + signal);
            }
            Await.until("both peers to earn the fees", () -> reputations(hub).equals(List.of(42_000L, 42_000L)));

            hold(network, payer, payee, toPayee, hub);
            assertThat(hub.ask("listpeers").findValuesAsText("refused_forwards")).containsExactly("0", "0");
            assertThat(reputations(hub)).allMatch(msat -> msat >= 42_000);
        }
    }

    private static String open(ImportNetwork network, LndProcess lnd, ImportedHub hub) {
        NodeFile process = hub.running().getFirst();
        lnd.api().connect(process.nodeId(), process.lightning());
        Await.until(lnd + " to be connected", () -> lnd.api().isConnected(process.nodeId()));
        String funding = lnd.open(process.nodeId(), CommitmentType.ANCHORS);
        network.confirm(funding, () -> hub.channel(funding).path("active").asBoolean());
        network.mine(1);
        return funding;
    }

    private static String pay(LndProcess payer, String invoice, byte signal) {
        ObjectNode request = LndProcess.json().put("payment_request", invoice).put("timeout_seconds", 60)
                .put("fee_limit_sat", 1_000).put("max_parts", 1);
        request.putObject("first_hop_custom_records").put("106823", new byte[] {signal});
        return payer.api().post("/v2/router/send", request).path("payment_hash").asText();
    }

    private static String records(LndProcess payee, String payment) {
        return HexFormat.of().formatHex(Base64.getDecoder().decode(
                payee.api().get("/v1/invoice/" + payment).at("/htlcs/0/custom_channel_data").asText()));
    }

    private static List<Long> reputations(ImportedHub hub) {
        return hub.ask("listpeers").findValuesAsText("reputation_msat").stream().map(Long::valueOf).toList();
    }

    /** For six blocks, as a swap does. */
    private static void hold(ImportNetwork network, LndProcess payer, LndProcess payee, String funding,
            ImportedHub hub) throws InterruptedException {
        byte[] preimage = new byte[Bytes32.SIZE];
        new SecureRandom().nextBytes(preimage);
        String payment = pay(payer, payee.api().post("/v2/invoices/hodl", LndProcess.json().put("expiry", 86_400)
                .put("hash", Hashes.sha256(preimage).toArray()).put("value_msat", AMOUNT_MSAT))
                .path("payment_request").asText(), (byte) 0);
        Await.until("the payee to hold it", () -> payee.committedHtlcs(hub.running().getFirst().nodeId(), funding) == 1
                && payee.api().get("/v1/invoice/" + payment).path("state").asText().equals("ACCEPTED"));
        for (int block = 0; block < 6; block++) {
            Thread.sleep(Duration.ofSeconds(Long.getLong("interop.hold-seconds", 120)).dividedBy(6));
            network.mine(1);
        }
        payee.api().post("/v2/invoices/settle", LndProcess.json().put("preimage", preimage));
        ImportNetwork.requirePaid(payer, payment);
    }
}
