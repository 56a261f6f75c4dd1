package lnhub.protocol.channel.opening;

import java.util.List;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.wire.FundingSigned;

/** As funder, takes the peer's funding_signed, or gives the opening up without it (BOLT 2). */
public record FundingSignature(AwaitingSignature state) {
    /** As far as this bitcoind knows. */
    public Decision neverFunded(Link link) {
        Decision ended = abandon(link, Closed.RESTARTED);
        return ended.and(Decision.of(ended.link(), new Effect.Alert("its opening was interrupted and is given up."
                + " Should " + state.funded().funding().outPoint() + " get into a block after all, restore it from a"
                + " copy of channel.backup that is older than this")));
    }

    public Decision findFunding(Link link) {
        return Decision.of(link, new Effect.FindFunding(state.funded().funding().outPoint()));
    }

    public Decision signed(FundingSigned message, Link link, Context context) {
        Commitments commitments = state.funded().commitments();
        var ours = CommitmentTransactions.currentLocal(
                commitments.with(commitments.funding().signed(message.signature(), List.of())));
        if (CommitmentTransactions.faultIn(ours, context.keys()).isPresent()) {
            return abandon(link, "invalid signature of the first commitment in funding_signed");
        }
        OutPoint funding = commitments.funding().outPoint();
        Funded funded = state.funded();
        List<Effect> effects = funded.fundingTx().<List<Effect>>map(transaction -> List.of(Live.watch(funded),
                        new Effect.PublishTx(transaction),
                        new Effect.Answer(new Effect.Outcome.FundingPublished(funding))))
                .orElseGet(() -> List.of(Live.watch(funded), new Effect.Answer(new Effect.Outcome.Agreed(funding))));
        Decision signed = Decision.of(link, new Effect.TellSigner(ours)).and(
                new Decision.Recorded(link, List.of(new Event.FundingSignedReceived(message.signature())), effects));
        return funded.params().zeroConf() ? signed.and(Decision.of(link,
                new Effect.Send(Readiness.channelReady(funded.params(), link, context.keys())))) : signed;
    }

    public Decision abandon(Link link, String reason) {
        DecisionDraft draft = Disconnection.dropped(state, link);
        draft.event(new Event.FundingAbandoned(reason));
        state.funded().fundingTx().ifPresent(transaction -> draft.effect(new Effect.ReleaseFunding(transaction)));
        // It may be funded yet, and for an error Core Lightning deletes the only commitment. Over its next connection
        // the channel is unknown, and it hears zeros first.
        boolean mayBeFunded = !link.isUp() && Closed.withoutFunding(state, reason).mayBeFunded();
        draft.effect(mayBeFunded ? new Effect.Disconnect(reason) : Disconnection.error(state, reason));
        draft.effect(new Effect.Answer(new Effect.Outcome.Refused(reason)));
        return draft.decision();
    }
}
