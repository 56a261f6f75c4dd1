package lnhub.load.market;

/** The hub's balance with one peer, and its totals since the start, as a node can observe them. */
public final class Account {
    /** Each side keeps 1 % as its reserve. */
    private static final int RESERVE_DIVISOR = 100;

    private final long capacityMsat;
    private long localMsat;
    private long inMsat;
    private long outMsat;
    private long forwardsOut;
    private long feesMsat;
    private long refusedMsat;

    /** Half of the capacity is the hub's. */
    Account(long capacityMsat) {
        this.capacityMsat = capacityMsat;
        this.localMsat = capacityMsat / 2;
    }

    public long sendableMsat() {
        return Math.max(0, localMsat - capacityMsat / RESERVE_DIVISOR);
    }

    public long receivableMsat() {
        return Math.max(0, capacityMsat - localMsat - capacityMsat / RESERVE_DIVISOR);
    }

    /** Against the opening balance. */
    long surplusMsat() {
        return localMsat - capacityMsat / 2;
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

    /** Of HTLCs that could not go to this peer for lack of balance. */
    public long refusedMsat() {
        return refusedMsat;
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

    void refused(long amountMsat) {
        refusedMsat += amountMsat;
    }
}
