package lnhub.protocol.blinding;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.onion.PeeledOnion;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvBuilder;
import lnhub.protocol.wire.TlvFields;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/** The bytes of the payloads in a blinded path, and the reader's rules for them (BOLT 4, "payload format"). */
public final class BlindedPayloadCodec {
    private static final long AMT_TO_FORWARD = 2;
    private static final long OUTGOING_CLTV_VALUE = 4;
    private static final long ENCRYPTED_RECIPIENT_DATA = 10;
    private static final long CURRENT_PATH_KEY = 12;
    private static final long TOTAL_AMOUNT_MSAT = 18;
    private static final BigInteger MILLION = BigInteger.valueOf(1_000_000);

    private BlindedPayloadCodec() {
    }

    /**
     * The payer's payloads for these hops, the payee's last.
     *
     * @param pathKey for the first, if that is the introduction node
     */
    public static List<Bytes> write(List<RouteBlinding.BlindedHop> hops, Optional<PublicKey> pathKey, long amountMsat,
            long outgoingCltv, long totalMsat) {
        List<TlvBuilder> payloads = hops.stream()
                .map(hop -> new TlvBuilder().put(ENCRYPTED_RECIPIENT_DATA, hop.encryptedRecipientData())).toList();
        payloads.getFirst().put(CURRENT_PATH_KEY, pathKey, WireWriter::bytes);
        payloads.getLast().put(AMT_TO_FORWARD, out -> out.truncated(amountMsat))
                .put(OUTGOING_CLTV_VALUE, out -> out.truncated(outgoingCltv))
                .put(TOTAL_AMOUNT_MSAT, out -> out.truncated(totalMsat));
        return payloads.stream().map(TlvBuilder::encode).toList();
    }

    static Optional<BlindedPayload> read(PeeledOnion onion, long amountMsat, long cltvExpiry,
            Optional<PublicKey> given, Unblinder key) throws MalformedMessage {
        TlvFields fields = TlvFields.of(onion.payload());
        Bytes encrypted = fields.need(ENCRYPTED_RECIPIENT_DATA, "encrypted_recipient_data", WireReader::rest);
        Optional<PublicKey> current = fields.take(CURRENT_PATH_KEY, value -> value.point("current_path_key"));
        Optional<RouteBlinding.Unblinded> opened = given.isPresent() == current.isPresent() ? Optional.empty()
                : key.unblind(given.or(() -> current).orElseThrow(), encrypted);
        if (opened.isEmpty()) {
            return Optional.empty();
        }
        RecipientData data = RecipientData.decode(opened.get().recipientData());
        Optional<BlindedPayload> payload = onion.last() ? last(fields, data)
                : forward(data, amountMsat, cltvExpiry, data.nextPathKey().orElse(opened.get().nextPathKey()));
        boolean allowed = data.constraints().stream().allMatch(limits -> cltvExpiry <= limits.maxCltvExpiry()
                && Long.compareUnsigned(amountMsat, limits.htlcMinimumMsat()) >= 0);
        return allowed && fields.left().isEmpty() ? payload : Optional.empty();
    }

    private static Optional<BlindedPayload> last(TlvFields fields, RecipientData data) throws MalformedMessage {
        long amountMsat = fields.need(AMT_TO_FORWARD, "amt_to_forward", value -> value.tu64("amt_to_forward"));
        long cltv = fields.need(OUTGOING_CLTV_VALUE, "outgoing_cltv_value", value -> value.tu32("outgoing_cltv_value"));
        long totalMsat = fields.need(TOTAL_AMOUNT_MSAT, "total_amount_msat", value -> value.tu64("total_amount_msat"));
        return data.pathId().filter(_ -> amountMsat >= 0 && totalMsat >= 0)
                .map(pathId -> new BlindedPayload.Final(amountMsat, cltv, totalMsat, pathId));
    }

    private static Optional<BlindedPayload> forward(RecipientData data, long amountMsat, long cltvExpiry,
            PublicKey nextPathKey) {
        RecipientData.PaymentRelay terms = data.relay().orElse(null);
        if (terms == null || data.next().isEmpty() || amountMsat <= terms.feeBaseMsat()
                || cltvExpiry < terms.cltvExpiryDelta()) {
            return Optional.empty();
        }
        BigInteger rate = BigInteger.valueOf(terms.feeProportionalMillionths());
        BigInteger rest = BigInteger.valueOf(amountMsat - terms.feeBaseMsat());
        BigInteger out = rest.multiply(MILLION).add(MILLION).add(rate).subtract(BigInteger.ONE)
                .divide(MILLION.add(rate));
        boolean covered = out.add(out.multiply(rate).divide(MILLION)).compareTo(rest) <= 0;
        return Optional.of(new BlindedPayload.Forward(data.next().get(), out.longValueExact(),
                cltvExpiry - terms.cltvExpiryDelta(), nextPathKey, covered ? 0 : 1));
    }
}
