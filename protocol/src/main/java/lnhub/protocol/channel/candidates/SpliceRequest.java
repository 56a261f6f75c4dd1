package lnhub.protocol.channel.candidates;

import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.units.Bytes32;

/**
 * A splice that the operator asks for.
 *
 * @param name tells a repeated request from a new one; zeroes if it has none
 * @param replaces whether it is to replace the pending splice (RBF)
 */
public record SpliceRequest(Bytes32 name, boolean replaces, int feeratePerKw, Contribution contribution) {
    /** Refusals after which the same request may succeed a moment later. */
    public static final String INTERRUPTED = "the connection to the peer ended before the splice was negotiated";
    public static final String NOT_CONNECTED = "the peer is not connected";

    /** The same request would cost the peer's other channels their connection again. */
    public static final String UNANSWERED = "the connection ended before the peer answered the proposal. Core Lightning"
            + " refuses a feerate outside its limits that way: look for its warning in the log";
}
