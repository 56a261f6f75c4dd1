package lnhub.protocol.books;

/**
 * What has happened to an account in a period, in millisatoshi.
 *
 * @param bookedMsat the change of its balance by all but forwards
 * @param in forwards that came in by the channel
 * @param out those that left by it, whose fees it has earned
 * @param lostMsat what was lost on chain, less penalties
 */
public record Totals(long bookedMsat, Flow in, Flow out, long rebalancingMsat, long chainFeeMsat, long lostMsat,
        long paymentFeeMsat) {
    public static final Totals ZERO = forwards(Flow.NONE, Flow.NONE);

    /** The forwards of one direction. */
    public record Flow(long forwards, long amountMsat, long feeMsat) {
        public static final Flow NONE = new Flow(0, 0, 0);

        Flow plus(Flow other) {
            return new Flow(forwards + other.forwards, amountMsat + other.amountMsat, feeMsat + other.feeMsat);
        }
    }

    public static Totals forwards(Flow in, Flow out) {
        return new Totals(0, in, out, 0, 0, 0, 0);
    }

    public static Totals booked(long msat) {
        return new Totals(msat, Flow.NONE, Flow.NONE, 0, 0, 0, 0);
    }

    public static Totals cost(EntryKind kind, long msat) {
        return switch (kind) {
            case REBALANCING_FEE -> new Totals(0, Flow.NONE, Flow.NONE, msat, 0, 0, 0);
            case WALLET_FEE, OPENING_FEE, SPLICE_FEE, CLOSING_FEE, ANCHOR, SWEEP_FEE ->
                    new Totals(0, Flow.NONE, Flow.NONE, 0, msat, 0, 0);
            case PENALTY, LOST -> new Totals(0, Flow.NONE, Flow.NONE, 0, 0, msat, 0);
            case PAYMENT_FEE -> new Totals(0, Flow.NONE, Flow.NONE, 0, 0, 0, msat);
            case DEPOSIT, WITHDRAWAL, OPENING, PUSH, SPLICE, FORWARD, FORWARD_FEE, PAYMENT, INVOICE, REBALANCING,
                    CLOSING, SWEEP, IMPORT, OPENING_BALANCE -> ZERO;
        };
    }

    public Totals plus(Totals other) {
        return new Totals(bookedMsat + other.bookedMsat, in.plus(other.in), out.plus(other.out),
                rebalancingMsat + other.rebalancingMsat, chainFeeMsat + other.chainFeeMsat, lostMsat + other.lostMsat,
                paymentFeeMsat + other.paymentFeeMsat);
    }

    /** Of the account's balance. */
    public long changeMsat() {
        return bookedMsat + in.amountMsat - out.amountMsat;
    }

    /** Of routing: the fees of the operator's own payments are not its cost. */
    public long profitMsat() {
        return out.feeMsat - rebalancingMsat - chainFeeMsat - lostMsat;
    }
}
