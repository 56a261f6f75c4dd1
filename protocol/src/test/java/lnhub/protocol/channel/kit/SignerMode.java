package lnhub.protocol.channel.kit;

/** Who signs for the honest nodes of a simulation. */
public enum SignerMode {
    /** They hold their keys themselves. */
    NONE,
    /** A validating signer whose limits their payments stay within. */
    VALIDATING,
    /** One with small budgets, which may stop midway. It may refuse approvals, and nothing that binds. */
    TIGHT;

    /** Half of the seeds, by their bits: simulations give remainders a meaning of their own. */
    public static SignerMode of(long seed) {
        return Long.bitCount(seed) % 2 == 1 || Boolean.getBoolean("simulation.signer") ? VALIDATING : NONE;
    }
}
