package lnhub.protocol.signer.rules;

import lnhub.protocol.transactions.CommitmentHtlc;

/** Who holds a commitment, and can publish it. */
enum Side {
    LOCAL, REMOTE;

    /** Whether we pay an HTLC of such a commitment. */
    boolean isOffered(CommitmentHtlc htlc) {
        return htlc.offeredByHolder() == (this == LOCAL);
    }
}
