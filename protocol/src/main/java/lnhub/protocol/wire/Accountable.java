package lnhub.protocol.wire;

/**
 * The sender's signal that the receiver's reputation depends on resolving an HTLC quickly. Each encoding is relayed as
 * it came: the proposal lets a node fail an HTLC whose own record was set without the onion's consent.
 *
 * @param proposed TLV 1 of the BOLTs' proposal 1280, which Eclair uses
 * @param experimental TLV 106823 of bLIP 4, which lnd and LDK use
 */
public record Accountable(boolean proposed, boolean experimental) {
    public static final Accountable NO = new Accountable(false, false);
}
