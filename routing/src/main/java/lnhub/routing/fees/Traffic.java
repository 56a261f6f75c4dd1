package lnhub.routing.fees;

/**
 * Forwards with one peer.
 *
 * @param inMsat came from it
 * @param outMsat went to it
 * @param forwards how many went to it
 * @param feesMsat what those have earned
 */
public record Traffic(long inMsat, long outMsat, long forwards, long feesMsat) {
    public static final Traffic NONE = new Traffic(0, 0, 0, 0);

    public Traffic plus(Traffic other) {
        return new Traffic(inMsat + other.inMsat, outMsat + other.outMsat, forwards + other.forwards,
                feesMsat + other.feesMsat);
    }

    public Traffic minus(Traffic other) {
        return plus(new Traffic(-other.inMsat, -other.outMsat, -other.forwards, -other.feesMsat));
    }
}
