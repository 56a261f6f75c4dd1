package lnhub.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.SecureRandom;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;

/** A payment through the node that moves, which its payee holds. */
record HeldForward(LndProcess payer, LndProcess payee, byte[] preimage, String invoice) {
    /** More than all the fees of a test, so that a lost one shows. */
    static final long AMOUNT_SAT = 120_000;

    /** @param last the funding output of the payee's channel with {@code through} */
    static HeldForward start(LndProcess payer, LndProcess through, LndProcess payee, String last) {
        byte[] preimage = new byte[Bytes32.SIZE];
        new SecureRandom().nextBytes(preimage);
        ObjectNode request = LndProcess.json().put("hash", Hashes.sha256(preimage).toArray()).put("value", AMOUNT_SAT);
        request.putArray("route_hints").addObject().putArray("hop_hints").addObject()
                .put("node_id", through.nodeId().toHex()).put("chan_id", payee.channel(last).path("chan_id").asText())
                .put("fee_base_msat", 1_000).put("fee_proportional_millionths", 1).put("cltv_expiry_delta", 80);
        HeldForward forward = new HeldForward(payer, payee, preimage,
                payee.api().post("/v2/invoices/hodl", request).path("payment_request").asText());
        payer.api().pay(forward.invoice);
        Await.until(payee + " to hold a payment", () -> payee.api().get("/v1/invoice/" + forward.hash()).path("state")
                .asText().equals("ACCEPTED"));
        return forward;
    }

    private String hash() {
        return Hashes.sha256(preimage).toHex();
    }

    void settle() {
        payee.api().post("/v2/invoices/settle", LndProcess.json().put("preimage", preimage));
    }

    void cancel() {
        payee.cancel(invoice);
    }

    /** As the payer has it: IN_FLIGHT, SUCCEEDED or FAILED. */
    String status() {
        return payer.api().get("/v1/payments?include_incomplete=true").path("payments").valueStream()
                .filter(payment -> payment.path("payment_hash").asText().equals(hash())).findFirst().orElseThrow()
                .path("status").asText();
    }
}
