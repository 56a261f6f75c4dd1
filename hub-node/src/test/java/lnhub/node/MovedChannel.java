package lnhub.node;

import static lnhub.node.ImportNetwork.requirePaid;
import static lnhub.node.InteropNetwork.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.protocol.crypto.PublicKey;
import org.bitcoinj.base.Sha256Hash;

/**
 * A channel of the lnd that moves, and the payments over it: first lnd's, then the hub's.
 *
 * @param funding its funding output, txid:index
 */
record MovedChannel(LndProcess lnd, PeerProcess peer, String funding) {
    /** Each is worth more than all fees of a close, so that none can be lost unnoticed. */
    static final long OFFERED_SAT = 150_000;
    static final long RECEIVED_SAT = 120_000;

    static MovedChannel openedByLnd(ImportNetwork network, LndProcess lnd, PeerProcess peer, CommitmentType type) {
        return openedByLnd(network, lnd, peer, type, LndProcess.json());
    }

    /** @param more fields of lnd's OpenChannelRequest */
    static MovedChannel openedByLnd(ImportNetwork network, LndProcess lnd, PeerProcess peer, CommitmentType type,
            ObjectNode more) {
        return new MovedChannel(lnd, peer, network.open(lnd, peer, () -> lnd.open(peer.nodeId(), type, more)))
                .require(type);
    }

    static MovedChannel openedByPeer(ImportNetwork network, LndProcess lnd, PeerProcess peer, CommitmentType type) {
        return new MovedChannel(lnd, peer, network.open(peer, lnd, () -> peer.open(lnd.nodeId(), type)))
                .require(type);
    }

    private MovedChannel require(CommitmentType type) {
        assertThat(lnd.channel(funding).path("commitment_type").asText()).isEqualTo(type.name());
        return this;
    }

    /** Of lnd, and so of the hub. */
    private PublicKey ourId() {
        return lnd.nodeId();
    }

    private LivePeer.PeerChannel atPeer() {
        return peer.api().channel(ourId(), funding).orElseThrow();
    }

    boolean isUsableAtPeer() {
        return atPeer().usable();
    }

    private void awaitHtlcs(int count, Supplier<JsonNode> ours) {
        await(count + " HTLCs in " + this, () -> atPeer().htlcs() == count
                && ours.get().path("pending_htlcs").size() == count);
    }

    // --- under lnd ---

    private void awaitActiveAtLnd() {
        await(this + " to be active", () -> lnd.channel(funding).path("active").asBoolean() && isUsableAtPeer());
    }

    void awaitHtlcsAtLnd(int count) {
        awaitHtlcs(count, () -> lnd.channel(funding));
    }

    /** One payment each way. */
    void payWithLnd(long outMsat, long inMsat) {
        payUntilSettled(lnd, peer, outMsat);
        payUntilSettled(peer, lnd, inMsat);
        awaitHtlcsAtLnd(0);
    }

    /** After a restart both dial, and one connection replaces the other: that can fail a payment. */
    private void payUntilSettled(PeerProcess payer, PeerProcess payee, long amountMsat) {
        await(payer + " to pay over " + this, () -> {
            awaitActiveAtLnd();
            return payer.outcome(payer.payOver(payee.nodeId(), funding, payee.api().invoice(amountMsat)))
                    == Purse.PaymentState.SUCCEEDED;
        });
    }

    // --- under the hub ---

    boolean isActive(ImportedHub hub) {
        return hub.channel(funding).path("active").asBoolean() && isUsableAtPeer();
    }

    /** One payment each way; both ends' balances change by their difference. */
    void payWith(ImportedHub hub) {
        long ourSat = hub.channel(funding).path("local_balance").asLong();
        long theirMsat = atPeer().localMsat();
        assertThat(hub.ask(payinvoice(hub, peer.api().invoice(30_000_000))).path("status").asText())
                .isEqualTo("SUCCEEDED");
        requirePaid(peer, peer.payOver(ourId(), funding,
                hub.ask("addinvoice --amt 20000").path("payment_request").asText()));
        awaitHtlcs(0, () -> hub.channel(funding));
        assertThat(hub.channel(funding).path("local_balance").asLong()).as("%s", this).isEqualTo(ourSat - 10_000);
        assertThat(atPeer().localMsat()).as("%s", this).isEqualTo(theirMsat + 10_000_000);
    }

    private String payinvoice(ImportedHub hub, String invoice) {
        return "payinvoice --force --outgoing_chan_id " + hub.scid(funding) + " " + invoice;
    }

    /**
     * Two HTLCs that wait for their payees.
     *
     * @param offered  the hub's payment, which ends with its HTLC
     * @param received the peer's
     * @param preimage of the latter
     */
    record Held(CompletableFuture<Cli.Result> offered, String received, String preimage) {
    }

    Held hold(ImportedHub hub) {
        byte[] preimage = new byte[32];
        new SecureRandom().nextBytes(preimage);
        String received = peer.payOver(ourId(), funding, hub.ask("addholdinvoice "
                + HexFormat.of().formatHex(Sha256Hash.hash(preimage)) + " " + RECEIVED_SAT)
                .path("payment_request").asText());
        String line = payinvoice(hub, peer.heldInvoice(ourId(), OFFERED_SAT * 1000));
        CompletableFuture<Cli.Result> offered = CompletableFuture.supplyAsync(() -> hub.tell(line),
                Thread::startVirtualThread);
        awaitHtlcs(2, () -> hub.channel(funding));
        await("both HTLCs to be committed", () -> peer.committedHtlcs(ourId(), funding) == 2
                && hub.ask("lookupinvoice " + received).path("state").asText().equals("ACCEPTED"));
        return new Held(offered, received, HexFormat.of().formatHex(preimage));
    }

    @Override
    public String toString() {
        return "channel " + funding + " with " + peer;
    }
}
