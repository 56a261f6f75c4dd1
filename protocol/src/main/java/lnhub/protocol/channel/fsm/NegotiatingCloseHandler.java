package lnhub.protocol.channel.fsm;

import lnhub.protocol.channel.ClosingFees;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.closing.LegacyClose;
import lnhub.protocol.channel.closing.ShuttingDown;
import lnhub.protocol.channel.closing.SimpleClose;
import lnhub.protocol.channel.enforcement.FundingSpends;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.AnnouncementSignatures;
import lnhub.protocol.wire.ChannelReady;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingSig;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.SpliceLocked;
import lnhub.protocol.wire.UpdateFee;

/** Commands for a channel whose closing transaction is being negotiated. */
record NegotiatingCloseHandler(NegotiatingClose state) implements LiveHandler {
    @Override
    public Decision decide(Command command, Link link, Context context) {
        Decision decision = LiveHandler.super.decide(command, link, context);
        return switch (command) {
            // A mempool may have lost it, and no close can be published without it.
            case Command.PayDebts debts -> Decision.then(decision, funded().publishMissing(link))
                    .and(waited(decision.link(), context));
            case Command.OutputSpentUnconfirmed seen when FundingSpends.isAgreedClose(funded(), seen, context) ->
                    decision.and(published(seen.transaction(), decision.link()));
            default -> decision;
        };
    }

    /**
     * The peer has agreed, and its answer is late or lost. To some the channel is over then: LDK would answer our next
     * channel_reestablish with one that makes us close alone.
     */
    private static Decision published(Bytes transaction, Link link) {
        ClosingFees fees = link.closingFees();
        return Decision.recorded(link.with(fees.receiving(fees.sentSat())), new Event.ClosingAgreed(transaction),
                new Effect.Answer(new Effect.Outcome.ClosePublished(ChainTransaction.parse(transaction).txid())));
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        boolean isSimple = SimpleClose.isNegotiated(link);
        return switch (command) {
            case Command.Close close when close.feeratePerKw().isPresent() -> simple().replace(close, link, context);
            case Command.Close close -> ShuttingDown.close(state, close, link, context);
            case Command.PeerWarning(String text) when isSimple -> simple().warned(text, link, context);
            case Command.PeerWarning(String text) -> legacy().warned(text, link, context);
            case Command.FromPeer(ClosingComplete proposal) when isSimple -> simple().received(proposal, link, context);
            case Command.FromPeer(ClosingSig answer) when isSimple -> simple().received(answer, link, context);
            // Also with option_simple_close: a peer may stay in a legacy negotiation that it has begun.
            case Command.FromPeer(ClosingSigned signed) -> legacy().received(signed, link, context);
            case Command.FromPeer(UpdateFee _), Command.FromPeer(CommitmentSigned _), Command.FromPeer(RevokeAndAck _)
                    when maySettleFeerate() -> settleFeerate(command, link, context);
            case Command.FromPeer(Shutdown again) when isSimple -> simple().received(again, link, context);
            case Command.FromPeer(Shutdown again) ->
                    funded().remoteShutdown().orElseThrow().equals(again.scriptPubkey())
                            ? legacy().begin(link, context) : legacy().readdressed(again, link, context);
            // LDK repeats it behind its shutdown, and then a fee rate that it had signed.
            case Command.FromPeer(ChannelReady ready) when !funded().remoteReady() -> Decision.recorded(link,
                    new Event.ChannelReadyReceived(ready.secondPerCommitmentPoint(), ChannelTlvs.alias(ready.tlvs())));
            // Sent again after a reconnection where no commitment followed the first; or too late.
            case Command.FromPeer(ChannelReady _), Command.FromPeer(AnnouncementSignatures _),
                    Command.FromPeer(SpliceLocked _) -> Decision.none(link);
            default -> ignore(command, link);
        };
    }

    /**
     * As funder the peer may change it until it has our shutdown, and negotiates once that is settled; or it has
     * stopped waiting for our signature, and answers that when it comes. As fundee it may sign ours when we have
     * stopped waiting for that.
     */
    private boolean maySettleFeerate() {
        return funded().remoteReady() && funded().localReady();
    }

    /**
     * A commitment's events lead to {@link Normal}, where a close on chain means that the database has lost its
     * negotiation. The peer may hold a close that we have signed, so we sign what is due and return in the same write.
     */
    private Decision settleFeerate(Command command, Link link, Context context) {
        Decision taken = new NormalHandler(new Normal(funded())).decideHere(command, link, context);
        if (!(taken.appliedTo(state) instanceof Normal unsettled)) {
            return taken;
        }
        Decision signed = taken.and(CommitmentDance.sign(unsettled, taken.link(), context));
        return signed.appliedTo(state) instanceof Normal
                ? signed.and(Decision.recorded(signed.link(), new Event.NegotiationStarted())) : signed;
    }

    private Decision waited(Link link, Context context) {
        if (link.isSilent()) {
            return Reestablish.askAgain(state, link, context);
        }
        if (link.phase() == Link.Phase.DOWN && link.wasBehind() || link.phase() == Link.Phase.TROUBLED) {
            return CommitmentDance.waited(new Normal(funded()), link, context);
        }
        return SimpleClose.isNegotiated(link) ? simple().tick(link, context) : legacy().tick(link, context);
    }

    private SimpleClose simple() {
        return new SimpleClose(state);
    }

    private LegacyClose legacy() {
        return new LegacyClose(funded());
    }
}
