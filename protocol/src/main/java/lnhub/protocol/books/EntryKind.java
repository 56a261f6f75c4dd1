package lnhub.protocol.books;

/** Why funds have moved. The names are stored and exported. */
public enum EntryKind {
    DEPOSIT, WITHDRAWAL,
    /** Of a transaction that concerns no channel. */
    WALLET_FEE,
    OPENING, OPENING_FEE, PUSH, SPLICE, SPLICE_FEE,
    FORWARD, FORWARD_FEE, PAYMENT, PAYMENT_FEE, INVOICE,
    /** Either side of a payment of the node's own invoice. */
    REBALANCING, REBALANCING_FEE,
    CLOSING, CLOSING_FEE,
    /** The anchors of a commitment, and what CPFP through one has cost. */
    ANCHOR,
    SWEEP, SWEEP_FEE,
    /** What a revoked commitment has brought beyond our balance. */
    PENALTY,
    /** Dust, rounding to satoshi, and HTLCs that were lost on chain. */
    LOST,
    /** The balance of a channel or the wallet of lnd, or of a channel that was restored from a backup. */
    IMPORT,
    /** What an earlier release has not recorded. */
    OPENING_BALANCE
}
