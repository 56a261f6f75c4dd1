package lnhub.node.lnd.records;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvCodec;
import lnhub.protocol.wire.UpdateAddHtlc;
import lnhub.protocol.wire.WireReader;

/**
 * An HTLC in one of lnd's commitments.
 *
 * @param outputIndex negative for one without an output
 * @param signature the peer's, DER without a sighash type; only in our commitment, and only with an output
 * @param onion as it was sent or received
 * @param pathKey of one inside a blinded path
 */
public record LndHtlc(boolean incoming, long id, long amountMsat, Bytes32 paymentHash, long cltvExpiry,
        int outputIndex, Bytes signature, Bytes onion, Optional<PublicKey> pathKey) {
    private static final int PATH_KEY = 0;

    static List<LndHtlc> decodeAll(WireReader in) throws MalformedMessage {
        List<LndHtlc> htlcs = new ArrayList<>();
        for (int left = in.u16("number of HTLCs"); left > 0; left--) {
            htlcs.add(decode(in));
        }
        return List.copyOf(htlcs);
    }

    private static LndHtlc decode(WireReader in) throws MalformedMessage {
        Bytes signature = Fields.varBytes(in, "HTLC signature");
        Bytes32 paymentHash = in.bytes32("payment hash");
        long amountMsat = Fields.count(in, "HTLC amount");
        long cltvExpiry = in.u32("HTLC expiry");
        int outputIndex = (int) in.u32("HTLC output");
        boolean incoming = Fields.bool(in, "HTLC direction");
        WireReader onionAndRecords = WireReader.of(Fields.varBytes(in, "onion"));
        Bytes onion = onionAndRecords.bytes(UpdateAddHtlc.ONION_SIZE, "onion");
        long id = Fields.count(in, "HTLC id");
        in.skip(8, "log index");
        Optional<Bytes> pathKey = TlvCodec.anyRecords(onionAndRecords.rest()).get(PATH_KEY);
        return new LndHtlc(incoming, id, amountMsat, paymentHash, cltvExpiry, outputIndex, signature, onion,
                pathKey.isEmpty() ? Optional.empty() : Optional.of(WireReader.of(pathKey.get()).point("path key")));
    }

    /** In another commitment it may have another output. */
    public boolean isSame(LndHtlc other) {
        return incoming == other.incoming && id == other.id;
    }

    /** The signature as {@code DerSignature} reads it. */
    public Bytes signatureWithSighash() {
        return Fields.withSighashAll(signature);
    }

    /** Without the onion. */
    @Override
    public String toString() {
        return (incoming ? "incoming" : "outgoing") + " HTLC " + id;
    }
}
