package lnhub.protocol.channel;

/** Both sides have sent shutdown and no HTLC is left, but no closing transaction has both signatures yet. */
public record NegotiatingClose(Funded funded) implements Live {
    @Override
    public Live with(Funded funded) {
        return new NegotiatingClose(funded);
    }

    /** Whether the peer has a signature of ours for a close: it may have published that, and its answer be lost. */
    public static boolean mayBePublished(Live state, Link link) {
        return state instanceof NegotiatingClose && link.chain().spend().isEmpty()
                && (link.closingFees().sentSat() >= 0 || link.closingFees().cuts() > 0
                        || link.closingProposals().anySigned());
    }

    @Override
    public ChannelState applyHere(Event event) {
        return switch (event) {
            case Event.ClosingSignedSent sent -> this;
            case Event.ChannelReadyReceived ready -> new NegotiatingClose(funded.remoteReady(ready));
            case Event.ShutdownDecided limit -> new NegotiatingClose(funded.shutdownDecided(limit));
            case Event.ShutdownReceived again -> new NegotiatingClose(funded.shutdownReceived(again.script()));
            case Event.ClosingAgreed agreed -> new Closing(funded, agreed.transaction());
            case Event.CommitmentReceived received -> new Normal(funded).applyHere(received);
            case Event.RevocationReceived revoked -> new Normal(funded).applyHere(revoked);
            case Event.FundingSpent spent -> OnChain.spent(this, spent);
            default -> Live.impossible(this, event);
        };
    }
}
