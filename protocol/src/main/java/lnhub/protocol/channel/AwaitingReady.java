package lnhub.protocol.channel;

import java.util.List;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.Shutdown;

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
    public boolean mayForwardLater() {
        return true;
    }

    @Override
    public Decision decide(Command command, Link link, Context context) {
        Decision decision = Live.super.decide(command, link, context);
        return command instanceof Command.PayDebts
                ? EarlyShutdown.afterTick(this, decision.and(waited(decision.link(), context)), context) : decision;
    }

    private Decision waited(Link link, Context context) {
        return link.phase() == Link.Phase.TROUBLED ? CommitmentDance.waited(new Normal(funded), link, context)
                : Reestablish.askAgain(this, link, context);
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        return switch (command) {
            case Command.FundingDeep deep when funded.shortChannelId().isEmpty() -> deep(deep, link, context);
            case Command.NewBlock block -> Decision.of(link, funded.publishMissing(link));
            case Command.FromPeer message -> fromPeer(message.message(), link, context);
            case Command.Close close -> ShuttingDown.close(this, close, link);
            default -> ignore(command, link);
        };
    }

    @Override
    public Decision resumed(Link link, List<Effect.Unbinding> effects, Context context) {
        // To a peer that has our channel_ready the channel may be open, and have HTLCs.
        DecisionDraft draft = new DecisionDraft(
                funded.localReady() ? EarlyShutdown.expect(funded, link) : link);
        effects.forEach(draft::effect);
        funded.missingTx(draft.link()).ifPresent(tx -> draft.effect(new Effect.PublishAgain(tx)));
        return ShuttingDown.finish(this, draft, context);
    }

    private Decision deep(Command.FundingDeep deep, Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        if (!funded.localReady() && (link.isUp() || link.phase() == Link.Phase.READY_FIRST)) {
            draft.effect(new Effect.Send(Reestablish.channelReady(funded.params(), link, context.signer())));
        }
        return ready(draft, new Event.FundingConfirmed(deep.shortChannelId()), context);
    }

    private Decision fromPeer(ChannelMessage message, Link link, Context context) {
        return switch (message) {
            case ChannelReady ready -> received(ready, new DecisionDraft(link), context);
            // Some send their half as soon as the funding is deep, whatever they have said of the channel.
            case AnnouncementSignatures half -> Decision.none(link.keeping(half));
            case Shutdown shutdown -> EarlyShutdown.received(this, link, shutdown, context);
            case ClosingSigned first when EarlyShutdown.canBeTaken(link) ->
                    EarlyShutdown.takeBefore(this, link, new Command.FromPeer(first), context);
            default -> throw Violation.warn("unexpected message of type " + message.type() + " before channel_ready");
        };
    }

    private Decision received(ChannelReady ready, DecisionDraft draft, Context context) {
        return funded.remoteReady() ? draft.decision() : ready(draft, new Event.ChannelReadyReceived(
                ready.secondPerCommitmentPoint(), ChannelTlvs.alias(ready.tlvs())), context);
    }

    /** The peer waits for our channel_ready before it says where it is: it gets it, now or when there is one. */
    Decision readyFirst(ChannelReady ready, Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        if (funded.localReady()) {
            draft.effect(new Effect.Send(Reestablish.channelReady(funded.params(), link, context.signer())));
        }
        return received(ready, draft, context);
    }

    /** The second of the two channel_ready opens the channel; its funding may be deep enough to announce already. */
    private Decision ready(DecisionDraft draft, Event event, Context context) {
        draft.event(event);
        if (apply(event) instanceof Normal open) {
            draft.effect(new Effect.Answer(new Effect.Outcome.Ready(open.funded().routingId().orElseThrow())));
            Announcing.announce(open, draft, context);
        }
        return draft.decision();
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
