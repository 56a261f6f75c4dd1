package lnhub.protocol.channel;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.transactions.FundingOutput;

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
    public static final String RESTARTED = "restarted before funding_signed";

    public static Closed of(Live state, String how) {
        return new Closed(state.funded().params(), state.funded().funding().output(), state.funded().debts(), how,
                state.isLost(), false, Optional.empty());
    }

    public static Closed withoutFunding(Live state, String how) {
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
