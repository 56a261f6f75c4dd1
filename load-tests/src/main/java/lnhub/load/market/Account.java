package lnhub.load.market;

/** The hub's balance with one peer, and its totals since the start, as a node can observe them. */
public final class Account {
    /** Each side keeps 1 % as its reserve. */
    private static final int RESERVE_DIVISOR = 100;

    private final long capacityMsat;
    private final long openingMsat;
    private long localMsat;
    private long inMsat;
    private long outMsat;
    private long forwardsOut;
    private long feesMsat;

    /** @param openingMsat the hub's part of the capacity */
    Account(long capacityMsat, long openingMsat) {
        this.capacityMsat = capacityMsat;
        this.openingMsat = openingMsat;
        this.localMsat = openingMsat;
    }

    public long sendableMsat() {
        return Math.max(0, localMsat - capacityMsat / RESERVE_DIVISOR);
    }

    public long receivableMsat() {
        return Math.max(0, capacityMsat - localMsat - capacityMsat / RESERVE_DIVISOR);
    }

    /** Against the opening balance. */
    long surplusMsat() {
        return localMsat - openingMsat;
    }

    /** Of forwards that came from this peer. */
    public long inMsat() {
        return inMsat;
    }

    /** Of forwards that went to this peer. */
    public long outMsat() {
        return outMsat;
    }

    public long forwardsOut() {
        return forwardsOut;
    }

    /** Of forwards that went to this peer. */
    public long feesMsat() {
        return feesMsat;
    }

    void move(long amountMsat) {
        localMsat += amountMsat;
    }

    void came(long amountMsat) {
        move(amountMsat);
        inMsat += amountMsat;
    }

    void went(long amountMsat, long feeMsat) {
        move(-amountMsat);
        outMsat += amountMsat;
        forwardsOut++;
        feesMsat += feeMsat;
    }
}
