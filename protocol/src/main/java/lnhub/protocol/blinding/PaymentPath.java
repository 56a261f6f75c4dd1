package lnhub.protocol.blinding;

import java.util.Optional;
import java.util.Set;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/** A blinded path of an invoice, and what all its hops together ask for. */
public record PaymentPath(BlindedPath path, Terms terms) {
    /**
     * BOLT 12's blinded_payinfo.
     *
     * @param cltvExpiryDelta with the blocks that the payee asks for
     */
    public record Terms(long feeBaseMsat, long feeProportionalMillionths, int cltvExpiryDelta, long htlcMinimumMsat,
            long htlcMaximumMsat) {
        private static final long MILLION = 1_000_000;

        /** Empty if it requires a feature: none is defined. */
        public static Optional<Terms> read(WireReader reader) throws MalformedMessage {
            Terms terms = new Terms(reader.u32("fee_base_msat"), reader.u32("fee_proportional_millionths"),
                    reader.u16("cltv_expiry_delta"), saturated(reader.u64("htlc_minimum_msat")),
                    saturated(reader.u64("htlc_maximum_msat")));
            boolean known = new Features(reader.bytesWithLength("features")).unknownCompulsory(Set.of()).isEmpty();
            return Optional.of(terms).filter(_ -> known);
        }

        private static long saturated(long unsigned) {
            return unsigned < 0 ? Long.MAX_VALUE : unsigned;
        }

        public void write(WireWriter writer) {
            writer.u32(feeBaseMsat).u32(feeProportionalMillionths).u16(cltvExpiryDelta).u64(htlcMinimumMsat)
                    .u64(htlcMaximumMsat).bytesWithLength(Bytes.EMPTY);
        }

        /** What the hops behind the first ask for, rounded so that they get no less than it would pass on. */
        Terms behind(RecipientData.PaymentRelay first) {
            long whole = MILLION + first.feeProportionalMillionths();
            long rate = Math.ceilDiv(Math.max(0, feeProportionalMillionths - first.feeProportionalMillionths())
                    * MILLION, whole);
            long base = Math.ceilDiv(Math.max(0, feeBaseMsat - first.feeBaseMsat()) * MILLION, whole);
            return new Terms(Math.min(base + Long.signum(rate), 0xFFFF_FFFFL), rate,
                    Math.max(0, cltvExpiryDelta - first.cltvExpiryDelta()), htlcMinimumMsat, htlcMaximumMsat);
        }
    }
}
