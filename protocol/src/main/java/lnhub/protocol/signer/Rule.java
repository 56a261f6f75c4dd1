package lnhub.protocol.signer;

import java.util.Locale;

/** What a validating signer enforces. Without any one of these a dishonest hub can take more than the promise says. */
public enum Rule {
    /** A new channel has keys that no other has had. */
    FRESH_KEYS,
    /** Its delays and dust limits are within bounds. */
    CHANNEL_LIMITS,
    /** A funding output belongs to one channel, and a splice spends one. */
    ONE_FUNDING,
    /** A request fits the channel as the signer knows it: keys, fundings, format, delays and dust limits. */
    KNOWN_CHANNEL,
    /** A commitment follows from its predecessor by adds, fulfils and fails, or repeats one that is not revoked. */
    NEXT_COMMITMENT,
    /** A feerate that we pay without a budget is at most a multiple of the signer's estimate, and none is too low. */
    FEERATE,
    /** The peer's signature of our commitment is valid. */
    PEER_SIGNATURE,
    /** The peer's secret revokes its commitment. */
    PEER_SECRET,
    /** Our commitment is revoked only when the peer has signed the next one on every funding that can confirm. */
    SIGNED_SUCCESSOR,
    /** Our commitment is either revoked or signed for publishing, never both. */
    REVOKED_OR_PUBLISHED,
    /** We pay into a funding output only if its txid is final and the peer has signed our commitment on it. */
    COMMITMENT_FIRST,
    /** A splice is built on, and locked, only when the signer has seen its funding buried. */
    BURIED_FUNDING,
    /** The value of each input comes from the signer's bitcoind, or from the transaction that has the output. */
    KNOWN_INPUTS,
    /** An incoming HTLC covers an outgoing one only once it is irrevocably committed on a buried funding. */
    COVER,
    /** Once a mutual close is signed or the funding is spent, only the chain ends a channel's HTLCs. */
    FINAL_CLOSE,
    /** What a revoked commitment leaves to miners counts as in flight, where the peer's balance no longer pays it. */
    REVOKED_DUST,
    /** The signer punishes a breach that the hub leaves unpunished. */
    PENALTY,
    MAX_IN_FLIGHT,
    DAILY_BUDGET,
    DAILY_FEE_BUDGET,
    /** After a loss beyond the budget only what brings funds home is signed. */
    STOPPED;

    /** As in messages and metrics. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether an honest hub meets it whenever its bitcoind is ahead of the signer's, and then asks again. */
    public boolean awaitsChain() {
        return this == BURIED_FUNDING || this == KNOWN_INPUTS;
    }
}
