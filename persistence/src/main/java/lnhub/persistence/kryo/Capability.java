package lnhub.persistence.kryo;

/**
 * What the previous release can neither read nor follow, and so stays off until a cluster version is committed: see
 * {@link ClusterVersion#allows(Capability)}. A constant and its checks are deleted once the previous release has it.
 */
public enum Capability {
    /** Storing the txids of signed splices, without which no splice is signed. */
    USED_SPLICE_TXIDS(3),
    /** Moving a channel that has lost data to the funding output of a later backup. */
    LATER_BACKUPS(3),
    /** Root key 0 has a generation, which a process of the previous release would ignore. */
    MACAROON_ROTATION(3),
    /** Channels tell invoices which HTLCs were collected, and invoices are settled only then. */
    INVOICE_RECEIPTS(3),
    /** Relaying a fulfillment_payload, and failures above 4,096 bytes. */
    LONG_OUTCOMES(3),
    /** Asking the wallet's owner to sign a message, to remove a transaction, or how far its recovery is. */
    WALLET_TOOLS(3),
    /** Storing the anchor among the resolutions of a closed channel. */
    ANCHOR_RESOLUTIONS(3),
    /** Opening a channel with limits of its own. */
    OPEN_LIMITS(3),
    /** Asking a peer's entity for its last errors and the time of its connection. */
    PEER_DETAILS(3),
    /** Rejecting all forwards by command, which a process of the previous release would ignore. */
    REJECT_HTLC(3),
    /** Storing and relaying the accountable signal of an HTLC. */
    ACCOUNTABLE_HTLCS(3),
    ;

    private final int clusterVersion;

    Capability(int clusterVersion) {
        this.clusterVersion = clusterVersion;
    }

    /** The first cluster version that has it. */
    public int clusterVersion() {
        return clusterVersion;
    }
}
