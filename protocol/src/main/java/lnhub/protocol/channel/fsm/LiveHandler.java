package lnhub.protocol.channel.fsm;

import lnhub.protocol.channel.AwaitingReady;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.RevokedQueue;
import lnhub.protocol.channel.closing.EarlyShutdown;
import lnhub.protocol.channel.closing.UnilateralClose;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.forwarding.Floors;
import lnhub.protocol.channel.forwarding.Forwarding;
import lnhub.protocol.channel.forwarding.Holding;
import lnhub.protocol.channel.limits.Violation;
import lnhub.protocol.channel.splicing.ForgottenSplices;
import lnhub.protocol.wire.ChannelReestablish;

/** What every state with money in it answers alike. The rest is in {@link #decideHere}. */
interface LiveHandler extends StateHandler {
    static LiveHandler of(Live state) {
        return switch (state) {
            case AwaitingSignature it -> new AwaitingSignatureHandler(it);
            case AwaitingReady it -> new AwaitingReadyHandler(it);
            case Normal it -> new NormalHandler(it);
            case NegotiatingClose it -> new NegotiatingCloseHandler(it);
            case Closing it -> new ClosingHandler(it);
            case OnChain it -> new OnChainHandler(it);
            case DataLost it -> new DataLostHandler(it);
        };
    }

    Live state();

    default Funded funded() {
        return state().funded();
    }

    /** What only this state does. */
    default Decision decideHere(Command command, Link link, Context context) {
        return ignore(command, link);
    }

    @Override
    default Decision decide(Command command, Link link, Context context) {
        return switch (command) {
            case Command.Connected connected -> Reestablish.start(state(), link, connected.features(), context);
            case Command.Disconnected disconnected -> Disconnection.disconnect(state(), link);
            case Command.PeerError error -> UnilateralClose.peerFailed(state(), link, context, error.text());
            case Command.Abandon abandon -> UnilateralClose.abandon(state(), link, context);
            case Command.FundingWithdrawn gone -> UnilateralClose.withdrawn(state(), link, context, gone.reason());
            case Command.ForceClose close -> UnilateralClose.asked(state(), link, context, close.reason());
            case Command.TrustImport trust -> funded().untrustedImport()
                    ? Decision.recorded(link, new Event.ImportTrusted()) : Decision.none(link);
            case Command.DeclareLost lost when state().maySignLater() ->
                    Disconnection.lost(state(), link, lost.reason());
            case Command.Restore backup -> ForgottenSplices.restore(state(), backup, link);
            case Command.NewBlock block -> newBlock(link, context, block.height());
            // It was closed before it was open: until now there may have been nothing behind it.
            case Command.FundingDeep deep when funded().shortChannelId().isEmpty()
                    && !(state() instanceof AwaitingReady) ->
                    Decision.recorded(link, new Event.FundingConfirmed(deep.shortChannelId()));
            case Command.OutputSpent spent when spent.output().equals(funded().funding().outPoint()) ->
                    UnilateralClose.fundingSpent(state(), link, spent, context);
            case Command.OutputSpentUnconfirmed seen when seen.output().equals(funded().funding().outPoint()) ->
                    DataLostHandler.seeingSpend(state(), link, seen.transaction(), context);
            case Command.OfferHtlc offer -> Forwarding.offer(state(), link, offer.offer(), context);
            case Command.SettleAcked acked -> Forwarding.acked(state(), link, acked.origin());
            case Command.ForwardsStored stored -> Decision.none(link.with(link.acks().storing(stored.htlcIds())));
            case Command.RevokedStored stored -> revokedStored(stored.upTo(), link);
            case Command.Settle settle -> Forwarding.settle(state(), link, settle, context);
            case Command.EndHeld end -> Holding.end(state(), link, end, context);
            case Command.FloorAsked asked -> Floors.tell(state(), link, asked.outgoing());
            case Command.FloorTold told -> Floors.raise(state(), link, told);
            case Command.PayDebts debts -> Forwarding.payDebts(state(), link, context);
            case Command.FromPeer(ChannelReestablish theirs) when Reestablish.isLeftToTheError(state(), link, theirs) ->
                    Decision.none(link.contradicted());
            case Command.FromPeer message when link.isSilent() -> Reestablish.answer(state(), link, message, context);
            case Command.FromPeer(ChannelReestablish theirs)
                    when Reestablish.isLateProof(state(), link, theirs, context) ->
                    Reestablish.lateProof(state(), link, theirs);
            case Command.FromPeer message when link.phase() == Link.Phase.DOWN -> Decision.none(link);
            case Command.FromPeer message when !link.isUp() ->
                    Reestablish.receive(state(), link, message.message(), context);
            default -> decideHere(command, link, context);
        };
    }

    private Decision revokedStored(long upTo, Link link) {
        RevokedQueue queue = funded().debts().revoked();
        return Decision.none(!queue.awaits(upTo) || queue.leavesGap(upTo, link.acks().revokedStored()) ? link
                : link.with(link.acks().storingRevoked(upTo)));
    }

    /** The peer's channel_reestablish fits: messages may flow again. @param draft has what is sent again, first */
    default Decision resumed(DecisionDraft draft, Context context) {
        Forwarding.repeatDebts(state(), draft, context);
        return draft.decision();
    }

    /** A command that has no meaning in this state: told to whoever waits, ignored otherwise. */
    default Decision ignore(Command command, Link link) {
        return switch (command) {
            case Command.FromPeer message -> throw Violation.warn("unexpected message of type "
                    + message.message().type() + " in state " + state().name());
            case Command.Close _, Command.Splice _ ->
                    Decision.refused(link, "the channel is in state " + state().name());
            default -> Decision.none(link);
        };
    }

    private Decision newBlock(Link link, Context context, int height) {
        return UnilateralClose.atDeadline(state(), link, context, height).orElseGet(() ->
                !state().maySignLater() ? Decision.none(link)
                        : Decision.then(decideHere(new Command.NewBlock(height), link, context),
                                Forwarding.expiring(state(), link, context).toArray(Effect.Unbinding[]::new)));
    }

    /** A peer that proposes a close has no HTLC to repeat, so its shutdown counts now: see {@link EarlyShutdown}. */
    default Decision takeShutdownBefore(Link link, Command next, Context context) {
        Decision taken = EarlyShutdown.takeAfter(state(), Decision.none(link), context);
        return taken.and(StateHandler.of(taken.appliedTo(state())).decide(next, taken.link(), context));
    }
}
