package lnhub.protocol.channel.fsm;

import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.closing.EarlyShutdown;
import lnhub.protocol.channel.closing.ShuttingDown;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.opening.Readiness;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.Shutdown;

/** Commands for a channel that waits for its funding and for channel_ready. */
record AwaitingReadyHandler(AwaitingReady state) implements LiveHandler {
    @Override
    public Decision decide(Command command, Link link, Context context) {
        Decision decision = LiveHandler.super.decide(command, link, context);
        return command instanceof Command.PayDebts
                ? EarlyShutdown.afterTick(state, decision.and(waited(decision.link(), context)), context) : decision;
    }

    private Decision waited(Link link, Context context) {
        return link.phase() == Link.Phase.TROUBLED ? CommitmentDance.waited(new Normal(funded()), link, context)
                : Reestablish.askAgain(state, link, context);
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        return switch (command) {
            case Command.FundingDeep deep when funded().shortChannelId().isEmpty() ->
                    new Readiness(state).deep(deep, link, context);
            case Command.NewBlock block -> Decision.of(link, funded().publishMissing(link));
            case Command.FromPeer message -> fromPeer(message.message(), link, context);
            case Command.Close close -> ShuttingDown.close(state, close, link, context);
            default -> ignore(command, link);
        };
    }

    @Override
    public Decision resumed(DecisionDraft draft, Context context) {
        // To a peer that has our channel_ready the channel may be open, and have HTLCs.
        if (funded().localReady()) {
            draft.link(EarlyShutdown.expect(funded(), draft.link()));
        }
        funded().missingTx(draft.link()).ifPresent(tx -> draft.effect(new Effect.PublishAgain(tx)));
        return ShuttingDown.finish(state, draft, context);
    }

    private Decision fromPeer(ChannelMessage message, Link link, Context context) {
        return switch (message) {
            case ChannelReady ready -> new Readiness(state).received(ready, new DecisionDraft(link), context);
            // Some send their half as soon as the funding is deep, whatever they have said of the channel.
            case AnnouncementSignatures half -> Decision.none(link.keeping(half));
            case Shutdown shutdown -> EarlyShutdown.received(state, link, shutdown, context);
            case ClosingSigned _, ClosingComplete _ when EarlyShutdown.canBeTaken(link) ->
                    takeShutdownBefore(link, new Command.FromPeer(message), context);
            default -> throw Violation.warn("unexpected message of type " + message.type() + " before channel_ready");
        };
    }
}
