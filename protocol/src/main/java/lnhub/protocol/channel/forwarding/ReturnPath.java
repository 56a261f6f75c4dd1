package lnhub.protocol.channel.forwarding;

import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.commitment.Assignment;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.Attribution;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.onion.FailureOnion;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Turns the outcome of an incoming HTLC into what its peer is told (BOLT 4, "Returning Errors"; BOLT 2, "Removing an
 * HTLC"). Outside blinded paths every peer gets attribution_data: the record is odd, and LDK reads it without offering
 * option_attribution_data.
 */
record ReturnPath(Htlc.Received htlc, Bytes32 sharedSecret, boolean blinded, long heldMs) {
    /** Of one that ends where it is first looked at, or after an interceptor's time, which is not known. */
    static ReturnPath of(Htlc.Received htlc, IncomingOnion onion) {
        return new ReturnPath(htlc, onion.peeled().sharedSecret(), onion.isBlinded(), 0);
    }

    static ReturnPath of(Htlc.Received htlc, Assignment assignment, Context context) {
        return new ReturnPath(htlc, assignment.sharedSecret(),
                assignment instanceof Assignment.ToChannel to && to.blinded(),
                assignment.sinceMs() == 0 ? 0 : context.nowMs() - assignment.sinceMs());
    }

    /** The one answer to any failure of an HTLC that came with a path_key. */
    static Settlement insideBlindedPath(Htlc.Received htlc) {
        return new Settlement.FailedMalformed(FailureMessage.INVALID_ONION_BLINDING, onionHash(htlc));
    }

    /**
     * An introduction node fails after a random delay, or the time would show a payer who probes how far into the path
     * the HTLC got (BOLT 4, "Route Blinding").
     */
    boolean delays(Settlement outcome) {
        return blinded && htlc.pathKey().isEmpty() && !outcome.isFulfilled();
    }

    Settlement answer(Settlement outcome) {
        if (htlc.pathKey().isPresent()) {
            return outcome instanceof Settlement.Fulfilled paid ? fulfilled(paid, Bytes.EMPTY)
                    : insideBlindedPath(htlc);
        }
        return switch (outcome) {
            // What a node further in has added would show the payer where it is.
            case Settlement.Fulfilled paid ->
                    fulfilled(paid, attribution(blinded ? Bytes.EMPTY : paid.attribution(), paid.payload()));
            case Settlement.Failed failed -> blinded ? failure(new FailureMessage.InvalidOnionBlinding(onionHash(htlc)))
                    : wrapped(failed.reason(), failed.attribution());
            case Settlement.FailedMalformed malformed ->
                    failure(FailureMessage.ofMalformed(malformed.failureCode(), malformed.sha256OfOnion()));
            case Settlement.Rejected rejected -> failure(FailureMessage.decode(rejected.failure()));
        };
    }

    /** A failure that this node makes. */
    Settlement failure(FailureMessage failure) {
        return htlc.pathKey().isPresent() ? insideBlindedPath(htlc) : wrapped(FailureOnion.packet(sharedSecret,
                blinded ? new FailureMessage.InvalidOnionBlinding(onionHash(htlc)) : failure), Bytes.EMPTY);
    }

    /** Every hop obfuscates a fulfillment_payload, also in a blinded path (BOLT 4, "Successful Payments"). */
    private Settlement fulfilled(Settlement.Fulfilled paid, Bytes attribution) {
        return new Settlement.Fulfilled(paid.preimage(), attribution,
                paid.payload().isEmpty() ? Bytes.EMPTY : FailureOnion.wrap(sharedSecret, paid.payload()));
    }

    private Settlement wrapped(Bytes reason, Bytes downstream) {
        return new Settlement.Failed(FailureOnion.wrap(sharedSecret, reason), attribution(downstream, reason));
    }

    private Bytes attribution(Bytes downstream, Bytes reason) {
        return Attribution.add(sharedSecret, downstream, reason, heldMs);
    }

    private static Bytes32 onionHash(Htlc.Received htlc) {
        return Hashes.sha256(htlc.onion().unsafeArray());
    }
}
