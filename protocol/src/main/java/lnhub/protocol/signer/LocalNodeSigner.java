package lnhub.protocol.signer;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.crypto.SignedText;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceCodec;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipSigning;
import lnhub.protocol.wire.NodeAnnouncement;

/** A {@link NodeSigner} with the key in memory, whether that was derived from our seed or not. */
public final class LocalNodeSigner implements NodeSigner {
    private final PrivateKey key;

    public LocalNodeSigner(PrivateKey key) {
        this.key = key;
    }

    @Override
    public PublicKey nodeId() {
        return key.publicKey();
    }

    @Override
    public Bytes32 ecdh(PublicKey point) {
        return key.ecdh(point);
    }

    @Override
    public Bytes32 ecdh(PublicKey point, Bytes32 tweak) {
        return key.ecdh(point, tweak);
    }

    @Override
    public Signature signChannelAnnouncement(ChannelAnnouncement announcement) {
        return Secp256k1.sign(GossipSigning.signedHash(announcement), key);
    }

    @Override
    public Signature signChannelUpdate(ChannelUpdate update) {
        return Secp256k1.sign(GossipSigning.signedHash(update), key);
    }

    @Override
    public Signature signNodeAnnouncement(NodeAnnouncement announcement) {
        return Secp256k1.sign(GossipSigning.signedHash(announcement), key);
    }

    @Override
    public String signInvoice(Invoice invoice) {
        return InvoiceCodec.encode(invoice, key);
    }

    @Override
    public Bytes signBolt12Invoice(Bolt12Invoice.Unsigned invoice) {
        return invoice.sign(key);
    }

    @Override
    public String signMessage(Bytes message, boolean singleHash) {
        return SignedText.sign(message, singleHash, key);
    }

    @Override
    public Signature signBytes(Bytes bytes) {
        return Secp256k1.sign(Hashes.sha256(bytes.unsafeArray()), key);
    }

    @Override
    public Bytes32 invoiceNamingKey() {
        return Hashes.hmacSha256(key.unsafeArray(), "names of invoices".getBytes(StandardCharsets.US_ASCII));
    }
}
