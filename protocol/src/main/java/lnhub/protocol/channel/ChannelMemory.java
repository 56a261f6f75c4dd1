package lnhub.protocol.channel;

/**
 * What a channel keeps from one connection to the next without storing it. A restart loses it.
 *
 * @param acks which of its debts were acknowledged
 * @param chain what it has been told of the chain beyond what it records
 * @param patience with what went wrong between us and the peer
 * @param closingFees how far the fee of a legacy close is negotiated
 * @param closingProposals how far a close with option_simple_close is
 */
public record ChannelMemory(Acks acks, VolatileChainState chain, Patience patience, ClosingFees closingFees,
        ClosingProposals closingProposals) {
    static final ChannelMemory EMPTY = new ChannelMemory(Acks.NONE, VolatileChainState.UNKNOWN, Patience.NEW,
            ClosingFees.NONE, ClosingProposals.NONE);

    /** What the peer has said and proposed over the last connection counts for less, or no more. */
    ChannelMemory overANewConnection() {
        return new ChannelMemory(acks.with(acks.trust().overANewConnection()), chain,
                patience.overANewConnection(), closingFees.connected(), closingProposals.connected());
    }
}
