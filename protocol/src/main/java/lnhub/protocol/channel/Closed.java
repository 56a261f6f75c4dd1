package lnhub.protocol.channel;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.FundingOutput;
import lnhub.protocol.wire.ChannelReestablish;

/**
 * Nothing is left but what is still owed to others of this node.
 *
 * @param how it ended, for people
 * @param lost whether the peer may have had HTLCs of ours of which we do not know any more
 * @param abandoned whether it was given up without its funding in a block
 * @param signed where that funding is ours and may still come: the peer may have forgotten the channel by then
 */
public record Closed(ChannelParams params, FundingOutput funding, Debts debts, String how, boolean lost,
        boolean abandoned, Optional<Commitments> signed) implements ChannelState {
    /** How an abandoned channel has ended. It is in journals: it stays as it is. */
    public static final String GIVEN_UP = "the operator has given it up";
    /** The same of one whose funding was not found after a start: the database may have lost funding_signed. */
    static final String RESTARTED = "restarted before funding_signed";

    static Closed of(Live state, String how) {
        return new Closed(state.funded().params(), state.funded().funding().output(), state.funded().debts(), how,
                state.isLost(), false,
                Optional.empty());
    }

    static Closed withoutFunding(Live state, String how) {
        Funded funded = state.funded();
        boolean signed = how.equals(GIVEN_UP) && funded.params().funder() && !(state instanceof AwaitingSignature);
        return new Closed(funded.params(), funded.funding().output(),
                funded.debts().owing(OfferedOutcomes.withoutFunding(state)), how,
                state.isLost(), true, signed ? Optional.of(funded.commitments().with(funded.funding().stripped()))
                : Optional.empty());
    }

    /** Whether our money may come all the same: anybody who has kept the funding transaction can publish it. */
    public boolean mayBeFunded() {
        return params.funder() && (how.equals(GIVEN_UP) || how.equals(RESTARTED));
    }

    Closed with(Debts debts) {
        return new Closed(params, funding, debts, how, lost, abandoned, signed);
    }

    @Override
    public Decision decide(Command command, Link link, Context context) {
        return switch (command) {
            case Command.SettleAcked acked -> settled(acked, link);
            case Command.ForwardsStored stored -> Decision.recorded(link, new Event.HistoryAcked(stored.htlcIds()));
            case Command.RevokedForgotten done -> debts.revoked().isEmpty() ? Decision.none(link)
                    : Decision.recorded(link, new Event.RevokedForgotten());
            case Command.PayDebts again -> payDebts(link);
            case Command.OfferHtlc offer -> answer(offer.offer(), link, context);
            case Command.FloorAsked asked -> Decision.of(link, new Effect.TellFloor(asked.outgoing(), Long.MAX_VALUE));
            case Command.Settle settle -> Decision.of(link, settle.outgoing().stream()
                    .map(outgoing -> new Effect.AckSettlement(outgoing, settle.htlcId()))
                    .toArray(Effect.Unbinding[]::new));
            case Command.FromPeer message when message.message() instanceof ChannelReestablish -> Decision.of(link,
                    new Effect.Send(Channel.error(params.channelId(), "the channel is closed")));
            case Command.Restore backup when mayBeFunded() -> restore(backup, link, context);
            case Command.Close close -> refused(link);
            case Command.ForceClose close -> refused(link);
            default -> Decision.none(link);
        };
    }

    /** The log may not have it from then: its process may have died first. No later commitment revokes this one. */
    private Decision restore(Command.Restore backup, Link link, Context context) {
        Decision restored = NEW.decide(backup, link, context);
        return signed.map(first -> restored.and(Decision.of(restored.link(), new Effect.Alert(
                "it is restored. To close it without its peer, publish "
                        + CommitmentTransactions.signedLocal(first, context.signer()).toHex())))).orElse(restored);
    }

    private Decision refused(Link link) {
        return Decision.of(link, new Effect.Answer(new Effect.Outcome.Refused("the channel is closed: " + how)));
    }

    private Decision settled(Command.SettleAcked acked, Link link) {
        return debts.upstream().containsKey(acked.origin())
                ? Decision.recorded(link, new Event.UpstreamAcked(List.of(acked.origin()))) : Decision.none(link);
    }

    private Decision payDebts(Link link) {
        DecisionDraft draft = new DecisionDraft(link);
        debts.upstream().forEach((origin, outcome) -> draft.effect(new Effect.SettleUpstream(origin, outcome)));
        if (!debts.history().isEmpty()) {
            draft.effect(new Effect.StoreForwards(List.copyOf(debts.history().values())));
        }
        if (!debts.revoked().isEmpty()) {
            draft.effect(new Effect.ForgetRevoked());
        }
        return draft.decision();
    }

    /** What a peer has of an HTLC that we have forgotten it claims on chain, long after all that was ours is buried. */
    private Decision answer(Offer offer, Link link, Context context) {
        Origin origin = offer.origin();
        Settlement outcome = debts.upstream().get(origin);
        if (outcome != null) {
            return Decision.of(link, new Effect.TellTaken(origin), new Effect.SettleUpstream(origin, outcome));
        }
        boolean perhapsTaken = lost && !debts.hasAnswered(origin) && context.blockHeight() < offer.cltvExpiry();
        return perhapsTaken ? Decision.none(link)
                : Decision.of(link, new Effect.TellRefused(origin, Forwarding.BUSY.encode()));
    }

    @Override
    public ChannelState apply(Event event) {
        return switch (event) {
            case Event.UpstreamAcked acked -> with(debts.paid(acked.origins()));
            case Event.RevokedForgotten done -> with(debts.with(RevokedQueue.EMPTY));
            // Recorded with the event that has closed it.
            case Event.RevokedStored stored -> with(debts.with(debts.revoked().storedUpTo(stored.upTo())));
            case Event.HistoryAcked acked -> with(debts.recorded(acked.htlcIds()));
            case Event.OfferRefused refused -> with(debts.answering(
                    Map.of(refused.incoming(), List.of(refused.htlcId())),
                    Map.of(refused.incoming(), refused.floor())));
            // A late host's first record, behind one that has taken the place of what a failover has lost.
            case Event.WriteBarrier late -> this;
            case Event.CloseRepeated late -> this;
            case Event.Restored backup -> NEW.apply(backup);
            default -> throw new IllegalStateException("cannot happen to a closed channel: " + event);
        };
    }
}
