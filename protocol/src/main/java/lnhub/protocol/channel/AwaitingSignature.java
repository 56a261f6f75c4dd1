package lnhub.protocol.channel;

import java.util.List;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.FundingSigned;

/**
 * We are the funder: funding_created was sent, funding_signed has not come. Nothing is published yet, so a lost
 * connection ends the channel (BOLT 2, "Message Retransmission").
 */
public record AwaitingSignature(Funded funded) implements Live {
    private static final String LOST = "please close this channel: we have lost your first signature";

    @Override
    public Live with(Funded funded) {
        return new AwaitingSignature(funded);
    }

    @Override
    public boolean mayForwardLater() {
        return true;
    }

    @Override
    public Decision decide(Command command, Link link, Context context) {
        if (!link.isUp()) {
            return restarted(command, link, context);
        }
        return switch (command) {
            case Command.Disconnected disconnected -> abandon(link, "the peer disconnected before funding_signed");
            case Command.Connected connected -> abandon(link, "the peer disconnected before funding_signed");
            case Command.GiveUpOpening late -> abandon(link, late.reason());
            case Command.FundingWithdrawn gone when funded.fundingTx().isEmpty() -> abandon(link, gone.reason());
            case Command.PeerError error -> abandon(link, "the peer refused: " + error.text());
            default -> Live.super.decide(command, link, context);
        };
    }

    /**
     * The database may have lost funding_signed: then the channel is paid for, and to forget it costs all. Whatever the
     * peer or the operator does meanwhile, the chain is asked first. A funding output that is not there may have been
     * spent in a block: it was never published only if the watcher has searched the blocks in vain.
     */
    private Decision restarted(Command command, Link link, Context context) {
        return switch (command) {
            case Command.FundingFound found when found.published() -> {
                Decision lost = Reestablish.lost(this, link, LOST);
                yield lost.and(Decision.of(lost.link(), new Effect.Disconnect(LOST)));
            }
            case Command.FundingFound notThere when link.chainHeight().isEmpty() ->
                    Decision.of(link, Live.watch(funded));
            case Command.OutputSpent spent -> lostBefore(spent, link, context);
            // The link does not know of a connection that there may be: the peer is asked over the next one.
            case Command.FundingDeep deep -> Channel.then(lostBefore(deep, link, context), new Effect.Disconnect(LOST));
            case Command.CaughtUp searched -> findFunding(link);
            // Somebody else publishes it, and does so later where he was told of a signature that is lost now.
            case Command.FundingFound notYet when funded.fundingTx().isEmpty() -> Decision.none(link);
            case Command.FundingFound nowhere -> neverFunded(link);
            case Command.FundingWithdrawn early when link.chainHeight().isEmpty() -> Decision.none(link);
            case Command.FundingWithdrawn early when early.reason().equals(Closed.GIVEN_UP)
                    && !link.knowsAllBlocks(context.blockHeight(), context) -> Decision.none(link);
            case Command.FundingWithdrawn gone when funded.fundingTx().isEmpty() -> abandon(link, gone.reason());
            case Command.PayDebts debts -> findFunding(link);
            case Command.Connected connected when funded.fundingTx().isEmpty() ->
                    findFunding(link.connected(Link.Phase.DOWN, connected.features()));
            case Command.FromPeer first when link.isSilent() -> answerOnce(first, link, context);
            case Command.Connected connected -> findFunding(link);
            case Command.Disconnected disconnected -> findFunding(link);
            case Command.PeerError error -> findFunding(link);
            case Command.ForceClose close -> findFunding(link);
            default -> Live.super.decide(command, link, context);
        };
    }

    /**
     * This may wait for the operator, and every two minutes LDK ends a connection over which a channel has not
     * answered. An error would not do: a peer that forgets the channel for it could not close it if it is funded yet.
     */
    private Decision answerOnce(Command.FromPeer first, Link link, Context context) {
        Decision heard = Live.super.decide(first, link.disconnected(), context);
        boolean waits = first.message() instanceof ChannelReestablish theirs
                && theirs.nextCommitmentNumber() == 1 && theirs.nextRevocationNumber() == 0;
        return waits ? Reestablish.start(this, link, link.features().orElseThrow(), context).and(heard) : heard;
    }

    /** @param news of a block, which shows that the channel was paid for */
    private Decision lostBefore(Command news, Link link, Context context) {
        Decision lost = Reestablish.lost(this, link, LOST);
        return lost.and(new DataLost(funded, LOST).decide(news, lost.link(), context));
    }

    /** As far as this bitcoind knows. */
    private Decision neverFunded(Link link) {
        Decision ended = abandon(link, Closed.RESTARTED);
        return ended.and(Decision.of(ended.link(), new Effect.Alert("its opening was interrupted and is given up."
                + " Should " + funded.funding().outPoint() + " get into a block after all, restore it from a copy"
                + " of channel.backup that is older than this")));
    }

    private Decision findFunding(Link link) {
        return Decision.of(link, new Effect.FindFunding(funded.funding().outPoint()));
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        return command instanceof Command.FromPeer message && message.message() instanceof FundingSigned signed
                ? signed(signed, link, context) : ignore(command, link);
    }

    private Decision signed(FundingSigned message, Link link, Context context) {
        Commitments commitments = funded.commitments();
        Commitment ours = CommitmentTransactions.local(commitments, context.signer(), 0, View.LOCAL);
        if (!Secp256k1.verify(ours.sighash(), message.signature(),
                commitments.funding().remoteKey())) {
            return abandon(link, "invalid signature of the first commitment in funding_signed");
        }
        OutPoint funding = commitments.funding().outPoint();
        List<Effect> effects = funded.fundingTx().<List<Effect>>map(transaction -> List.of(Live.watch(funded),
                        new Effect.PublishTx(transaction),
                        new Effect.Answer(new Effect.Outcome.FundingPublished(funding))))
                .orElseGet(() -> List.of(Live.watch(funded), new Effect.Answer(new Effect.Outcome.Agreed(funding))));
        Decision signed =
                new Decision.Recorded(link, List.of(new Event.FundingSignedReceived(message.signature())), effects);
        return funded.params().zeroConf() ? signed.and(Decision.of(link,
                new Effect.Send(Reestablish.channelReady(funded.params(), link, context.signer())))) : signed;
    }

    Decision abandon(Link link, String reason) {
        DecisionDraft draft = Reestablish.dropped(this, link);
        draft.event(new Event.FundingAbandoned(reason));
        funded.fundingTx().ifPresent(transaction -> draft.effect(new Effect.ReleaseFunding(transaction)));
        // It may be funded yet, and for an error Core Lightning deletes the only commitment. Over its next connection
        // the channel is unknown, and it hears zeros first.
        boolean mayBeFunded = !link.isUp() && Closed.withoutFunding(this, reason).mayBeFunded();
        draft.effect(mayBeFunded ? new Effect.Disconnect(reason)
                : new Effect.Send(Channel.error(funded.params().channelId(), reason)));
        draft.effect(new Effect.Answer(new Effect.Outcome.Refused(reason)));
        return draft.decision();
    }

    @Override
    public ChannelState applyHere(Event event) {
        return switch (event) {
            case Event.FundingSignedReceived signed ->
                    new AwaitingReady(funded.with(funded.commitments().with(
                            funded.funding().signed(signed.signature(), List.of()))));
            default -> Live.impossible(this, event);
        };
    }
}
