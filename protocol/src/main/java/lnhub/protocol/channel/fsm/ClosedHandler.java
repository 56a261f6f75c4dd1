package lnhub.protocol.channel.fsm;

import java.util.List;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.Receipts;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.opening.Establishment;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.Unsigned;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;

/** Commands for a channel that is closed, and may still owe something to others of this node. */
record ClosedHandler(Closed state) implements StateHandler {
    @Override
    public Decision decide(Command command, Link link, Context context) {
        return switch (command) {
            case Command.SettleAcked acked -> settled(acked, link);
            case Command.ForwardsStored stored -> Decision.recorded(link, new Event.HistoryAcked(stored.htlcIds()));
            case Command.RevokedForgotten done -> state.debts().revoked().isEmpty() ? Decision.none(link)
                    : Decision.recorded(link, new Event.RevokedForgotten());
            case Command.PayDebts again -> payDebts(link);
            case Command.OfferHtlc offer -> answer(offer.offer(), link, context);
            case Command.FloorAsked asked -> Decision.of(link, new Effect.TellFloor(asked.outgoing(), Long.MAX_VALUE));
            case Command.Settle settle -> Decision.of(link, settle.outgoing().stream()
                    .map(outgoing -> new Effect.AckSettlement(outgoing, settle.htlcId()))
                    .toArray(Effect.Unbinding[]::new));
            case Command.FromPeer message when message.message() instanceof ChannelReestablish -> Decision.of(link,
                    new Effect.Send(ErrorMessage.of(state.params().channelId(), "the channel is closed")));
            case Command.Restore backup when state.mayBeFunded() -> restore(backup, link, context);
            case Command.Close _, Command.ForceClose _, Command.Splice _ ->
                    Decision.refused(link, "the channel is closed: " + state.how());
            default -> Decision.none(link);
        };
    }

    /** The peer may have forgotten the channel, so ours is published. No later commitment has revoked it. */
    private Decision restore(Command.Restore backup, Link link, Context context) {
        return state.signed().map(first -> Decision.of(link, new Effect.Sign(new Unsigned.AbandonedCommitment(
                CommitmentTransactions.toPublish(first, context.keys()), backup.place(), backup.openedAtHeight()))))
                .orElseGet(() -> Establishment.restore(backup, link));
    }

    /** In one record, since a restored channel no longer has the peer's signature. */
    Decision restore(Unsigned.AbandonedCommitment ours, Bytes signed, Link link) {
        Decision restored = Establishment.restore(
                new Command.Restore(state.params(), state.funding(), ours.place(), ours.openedAtHeight()), link);
        return restored.and(
                Decision.recorded(restored.link(), new Event.ClosingAgreed(signed), new Effect.PublishTx(signed)));
    }

    private Decision settled(Command.SettleAcked acked, Link link) {
        return state.debts().upstream().containsKey(acked.origin())
                ? Decision.recorded(link, new Event.UpstreamAcked(List.of(acked.origin()))) : Decision.none(link);
    }

    private Decision payDebts(Link link) {
        DecisionDraft draft = new DecisionDraft(link);
        state.debts().upstream().forEach((origin, outcome) -> draft.effect(new Effect.SettleUpstream(origin, outcome)));
        if (!state.debts().history().isEmpty()) {
            draft.effect(new Effect.StoreForwards(List.copyOf(state.debts().history().values())));
        }
        Receipts.send(state.debts().receipts().values(), draft);
        if (!state.debts().revoked().isEmpty()) {
            draft.effect(new Effect.ForgetRevoked());
        }
        return draft.decision();
    }

    /** What a peer has of an HTLC that we have forgotten it claims on chain, long after all that was ours is buried. */
    private Decision answer(Offer offer, Link link, Context context) {
        Origin origin = offer.origin();
        Settlement outcome = state.debts().upstream().get(origin);
        if (outcome != null) {
            return Decision.of(link, new Effect.TellTaken(origin), new Effect.SettleUpstream(origin, outcome));
        }
        boolean perhapsTaken = state.lost() && !state.debts().hasAnswered(origin)
                && context.blockHeight() < offer.cltvExpiry();
        return perhapsTaken ? Decision.none(link)
                : Decision.of(link, new Effect.TellRefused(origin, Relay.BUSY.encode()));
    }
}
