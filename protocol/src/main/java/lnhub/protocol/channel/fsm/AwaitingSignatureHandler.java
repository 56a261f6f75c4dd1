package lnhub.protocol.channel.fsm;

import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.opening.FundingSignature;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.FundingSigned;

/** Commands for a channel of ours that waits for funding_signed. */
record AwaitingSignatureHandler(AwaitingSignature state) implements LiveHandler {
    private static final String LOST = "please close this channel: we have lost your first signature";

    @Override
    public Decision decide(Command command, Link link, Context context) {
        if (!link.isUp()) {
            return restarted(command, link, context);
        }
        return switch (command) {
            case Command.Disconnected _, Command.Connected _ ->
                    opening().abandon(link, "the peer disconnected before funding_signed");
            case Command.GiveUpOpening late -> opening().abandon(link, late.reason());
            case Command.FundingWithdrawn gone when funded().fundingTx().isEmpty() ->
                    opening().abandon(link, gone.reason());
            case Command.PeerError error -> opening().abandon(link, "the peer refused: " + error.text());
            default -> LiveHandler.super.decide(command, link, context);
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
                Decision lost = Disconnection.lost(state, link, LOST);
                yield lost.and(Decision.of(lost.link(), new Effect.Disconnect(LOST)));
            }
            case Command.FundingFound notThere when link.chainHeight().isEmpty() ->
                    Decision.of(link, Live.watch(funded()));
            case Command.OutputSpent spent -> lostBefore(spent, link, context);
            // The link does not know of a connection that there may be: the peer is asked over the next one.
            case Command.FundingDeep deep ->
                    Decision.then(lostBefore(deep, link, context), new Effect.Disconnect(LOST));
            // Somebody else publishes it, and does so later where he was told of a signature that is lost now.
            case Command.FundingFound notYet when funded().fundingTx().isEmpty() -> Decision.none(link);
            case Command.FundingFound nowhere -> opening().neverFunded(link);
            case Command.FundingWithdrawn early when link.chainHeight().isEmpty() -> Decision.none(link);
            case Command.FundingWithdrawn early when early.reason().equals(Closed.GIVEN_UP)
                    && !link.knowsAllBlocks(context.blockHeight(), context) -> Decision.none(link);
            case Command.FundingWithdrawn gone when funded().fundingTx().isEmpty() ->
                    opening().abandon(link, gone.reason());
            case Command.Connected connected when funded().fundingTx().isEmpty() ->
                    opening().findFunding(link.connected(Link.Phase.DOWN, connected.features()));
            case Command.FromPeer first when link.isSilent() -> answerOnce(first, link, context);
            case Command.CaughtUp _, Command.PayDebts _, Command.Connected _, Command.Disconnected _,
                    Command.PeerError _, Command.ForceClose _ -> opening().findFunding(link);
            default -> LiveHandler.super.decide(command, link, context);
        };
    }

    /**
     * This may wait for the operator, and every two minutes LDK ends a connection over which a channel has not
     * answered. An error would not do: a peer that forgets the channel for it could not close it if it is funded yet.
     */
    private Decision answerOnce(Command.FromPeer first, Link link, Context context) {
        Decision heard = LiveHandler.super.decide(first, link.disconnected(), context);
        boolean waits = first.message() instanceof ChannelReestablish theirs
                && theirs.nextCommitmentNumber() == 1 && theirs.nextRevocationNumber() == 0;
        return waits ? Reestablish.start(state, link, link.features().orElseThrow(), context).and(heard) : heard;
    }

    /** @param news of a block, which shows that the channel was paid for */
    private Decision lostBefore(Command news, Link link, Context context) {
        Decision lost = Disconnection.lost(state, link, LOST);
        return lost.and(new DataLostHandler(new DataLost(funded(), LOST)).decide(news, lost.link(), context));
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        return command instanceof Command.FromPeer message && message.message() instanceof FundingSigned signed
                ? opening().signed(signed, link, context) : ignore(command, link);
    }

    private FundingSignature opening() {
        return new FundingSignature(state);
    }
}
