package lnhub.protocol.signer;

import lnhub.protocol.crypto.Ecdh;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.NodeAnnouncement;

/**
 * Everything that is done with the node key. Each call is given what it signs, never a bare hash. Calls are
 * synchronous and may come from any thread. Signatures that a gossip message already has are ignored.
 */
public interface NodeSigner extends Ecdh {
    PublicKey nodeId();

    @Override
    default PublicKey publicKey() {
        return nodeId();
    }

    /** Our node_signature (BOLT 7); the bitcoin_signature is the channel's. */
    Signature signChannelAnnouncement(ChannelAnnouncement announcement);

    Signature signChannelUpdate(ChannelUpdate update);

    Signature signNodeAnnouncement(NodeAnnouncement announcement);

    /**
     * The signed text of a BOLT 11 invoice.
     *
     * @throws IllegalArgumentException when we are not the payee, or the text would be too long
     */
    String signInvoice(Invoice invoice);

    /** The TLV stream of a BOLT 12 invoice, with its signature. */
    Bytes signBolt12Invoice(Bolt12Invoice.Unsigned invoice);

    /**
     * A signed message, in the form of {@link SignedText}.
     *
     * @param singleHash whether it is hashed once, and not twice
     */
    String signMessage(Bytes message, boolean singleHash);

    /**
     * Signs the SHA-256 of the bytes, as lnd's signrpc.SignMessage does. No prefix says what they are, so whoever
     * chooses them can have gossip and BOLT 11 invoices signed too.
     */
    Signature signBytes(Bytes bytes);

    /** The secret that salts the persistence ids of invoices. It must never change for a node id. */
    Bytes32 invoiceNamingKey();
}
