package lnhub.protocol.channel;

/**
 * Both commitments 0 are signed. Each side sends channel_ready once the funding is deep enough for it; when both
 * have, the channel is {@link Normal}.
 */
public record AwaitingReady(Funded funded) implements Live {
    @Override
    public Live with(Funded funded) {
        return new AwaitingReady(funded);
    }

    @Override
    public ChannelState applyHere(Event event) {
        return switch (event) {
            case Event.FundingConfirmed confirmed -> next(funded.confirmed(confirmed.shortChannelId()));
            case Event.ChannelReadyReceived ready -> next(funded.remoteReady(ready));
            case Event.ShutdownDecided shutdown -> new AwaitingReady(funded.shutdownDecided(shutdown));
            case Event.ShutdownReceived shutdown -> new AwaitingReady(funded.shutdownReceived(shutdown.script()));
            case Event.NegotiationStarted started -> new NegotiatingClose(funded);
            case Event.FundingSpent spent -> OnChain.spent(this, spent);
            default -> Live.impossible(this, event);
        };
    }

    private static ChannelState next(Funded funded) {
        return funded.remoteReady() && funded.localReady()
                ? new Normal(funded) : new AwaitingReady(funded);
    }
}
