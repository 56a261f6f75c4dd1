package lnhub.protocol.claims;

import lnhub.protocol.crypto.Signature;

/** Signs the transactions that take a closed channel's outputs. */
@FunctionalInterface
public interface ClaimSigner {
    /**
     * A low-s SIGHASH_ALL signature of one input, with the key that its claim names.
     *
     * @param input an index into {@link ClaimTransaction#claims}
     */
    Signature signClaim(ClaimTransaction transaction, int input);
}
