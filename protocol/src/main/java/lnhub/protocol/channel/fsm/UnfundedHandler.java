package lnhub.protocol.channel.fsm;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.opening.Establishment;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.wire.AcceptChannel;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.FundingCreated;

/** Commands for a channel of which nothing is durable yet. */
record UnfundedHandler(Unfunded state) implements StateHandler {
    @Override
    public Decision decide(Command command, Link link, Context context) {
        return switch (command) {
            case Command.Connected connected ->
                    Decision.none(link.connected(Link.Phase.UP, connected.features()));
            case Command.Open open -> Establishment.open(open, Optional.of(CoinChoice.ANY), link, context);
            case Command.OpenFrom(Command.Open open, CoinChoice coins) ->
                    Establishment.open(open, Optional.of(coins), link, context);
            case Command.OpenUnfunded(Command.Open open) -> Establishment.open(open, Optional.empty(), link, context);
            case Command.Accept accept -> Establishment.accept(accept, link, context);
            case Command.Restore backup -> Establishment.restore(backup, link);
            case Command.FundingPrepared prepared -> Establishment.fundingPrepared(prepared, link, context);
            case Command.FundingFailed failed -> Establishment.refuse(link, Establishment.NO_FUNDING, failed.reason());
            case Command.GiveUpOpening late when link.negotiation().isPresent() ->
                    Establishment.refuse(link, late.reason());
            case Command.FundingWithdrawn gone when link.negotiation().isPresent() ->
                    Establishment.refuse(link, gone.reason());
            case Command.FromPeer message -> fromPeer(message.message(), link, context);
            case Command.PeerError error -> Establishment.gone(link, "the peer refused: " + error.text());
            case Command.Disconnected disconnected -> Establishment.gone(link, "the peer disconnected");
            case Command.OfferHtlc offer -> Decision.of(link,
                    new Effect.TellRefused(offer.offer().origin(), Relay.BUSY.encode()));
            default -> Decision.none(link);
        };
    }

    private Decision fromPeer(ChannelMessage message, Link link, Context context) {
        return switch (message) {
            case AcceptChannel accept -> Establishment.accepted(accept, link, context);
            case FundingCreated created -> Establishment.fundingCreated(created, link, context);
            default -> throw Violation.warn("unexpected message of type " + message.type()
                    + " while the channel is being opened");
        };
    }
}
