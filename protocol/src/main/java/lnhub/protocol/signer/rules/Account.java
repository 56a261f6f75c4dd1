package lnhub.protocol.signer.rules;

import lnhub.protocol.units.Bytes32;

/**
 * The HTLCs of one payment hash, over all channels. The signer needs no invoices and no routes: a forward, an own
 * payment and a rebalancing differ only in how much comes in for what goes out.
 *
 * @param reservedMsat in outgoing HTLCs that are approved and not signed
 * @param offeredMsat in outgoing HTLCs that are signed and have not ended
 * @param coverMsat in incoming HTLCs that {@link TrackedHtlc#covers}
 * @param paidMsat by outgoing HTLCs that have ended, less what incoming ones have brought; may be negative
 */
public record Account(Bytes32 paymentHash, long reservedMsat, long offeredMsat, long coverMsat, long paidMsat)
        implements Row {

    static Account empty(Bytes32 paymentHash) {
        return new Account(paymentHash, 0, 0, 0, 0);
    }

    @Override
    public Object key() {
        return paymentHash;
    }

    @Override
    public boolean isEmpty() {
        return reservedMsat == 0 && offeredMsat == 0 && coverMsat == 0 && paidMsat == 0;
    }

    /** @param sign 1 to add the HTLC, -1 to take it out */
    Account counting(TrackedHtlc htlc, int sign) {
        long msat = sign * htlc.amountMsat();
        return new Account(paymentHash, Math.addExact(reservedMsat, htlc.isReserved() ? msat : 0),
                Math.addExact(offeredMsat, htlc.offered() && !htlc.isReserved() ? msat : 0),
                Math.addExact(coverMsat, htlc.covers() ? msat : 0), paidMsat);
    }

    Account paying(long msat) {
        return new Account(paymentHash, reservedMsat, offeredMsat, coverMsat, Math.addExact(paidMsat, msat));
    }

    /** What we lose if every outgoing HTLC is fulfilled and every incoming one fails. */
    long atRiskMsat() {
        return Math.max(0, Math.addExact(Math.addExact(reservedMsat, offeredMsat), paidMsat));
    }

    /** What is final: nothing more goes out, and nothing can come in. */
    long spentMsat() {
        return reservedMsat == 0 && offeredMsat == 0 && coverMsat == 0 ? Math.max(0, paidMsat) : 0;
    }

    /** Without what is spent, and without a gain: a fee or a customer's payment pays for no later HTLC. */
    Account settled() {
        return new Account(paymentHash, reservedMsat, offeredMsat, coverMsat,
                Math.max(paidMsat - spentMsat(), -(reservedMsat + offeredMsat)));
    }

    Exposure exposure() {
        return new Exposure(atRiskMsat(), Math.max(0, atRiskMsat() - coverMsat),
                Math.max(0, offeredMsat + paidMsat - coverMsat), 0);
    }
}
