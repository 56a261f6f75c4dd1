package lnhub.protocol.interactivetx;

/** A negotiation cannot go on. It is answered with tx_abort, and the channel stays as it was. */
public final class NegotiationFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    public NegotiationFailure(String reason) {
        super(reason, null, false, false);
    }

    public static void check(boolean allowed, String otherwise) {
        if (!allowed) {
            throw new NegotiationFailure(otherwise);
        }
    }
}
