package lnhub.protocol.transactions;

import lnhub.protocol.crypto.PublicKey;

/**
 * All that a commitment is built from, except its per-commitment point.
 *
 * @param holder the basepoints of the side that can publish it
 */
public record CommitmentTerms(CommitmentParams params, Basepoints holder, Basepoints other, long number,
        CommitmentSpec spec) {

    /** @throws IllegalArgumentException see {@link Commitment#build} */
    public Commitment build(PublicKey perCommitmentPoint) {
        return Commitment.build(params, CommitmentKeys.derive(perCommitmentPoint, holder, other), number, spec);
    }
}
