package lnhub.actors.api;

/** What is left of the records for routes. */
public interface RoutingApi {
    /** For what comes in over a channel, besides the fee for sending it on: a discount, when it is negative. */
    record InboundFee(int baseMsat, int proportionalMillionths) {
        public static final InboundFee NONE = new InboundFee(0, 0);
    }
}
