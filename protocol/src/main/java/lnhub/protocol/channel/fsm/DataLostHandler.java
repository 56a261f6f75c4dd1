package lnhub.protocol.channel.fsm;

import java.util.Optional;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OfferedOutcomes;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.closing.UnilateralClose;
import lnhub.protocol.channel.enforcement.FundingSpends;
import lnhub.protocol.channel.forwarding.Forwarding;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReady;

/** Commands for a channel that has lost data, and asks its peer to close. */
record DataLostHandler(DataLost state) implements LiveHandler {
    /** In any state: a close in the mempool may itself be what shows the loss, and is kept then. */
    static Decision seeingSpend(Live before, Link link, Bytes seen, Context context) {
        return keepingClose(before, seen, UnilateralClose.fundingSpentUnconfirmed(before, link, seen, context),
                context);
    }

    /** Also in the place of a commitment of ours, which is not published any more once the loss is known. */
    static Decision keepingClose(Live before, Bytes seen, Decision decision, Context context) {
        ChannelState after = decision.appliedTo(before);
        if (after instanceof DataLost lost && lost.close().isEmpty()
                || after instanceof OnChain ending && ending.lost() && ending.transaction().isEmpty()) {
            if (isHarmless(before, seen, context)) {
                return decision.and(Decision.recorded(decision.link(), new Event.ClosingAgreed(seen)));
            }
        }
        return decision;
    }

    /** A mutual close, or what the peer could publish at any time. */
    private static boolean isHarmless(Live state, Bytes seen, Context context) {
        ChainTransaction spend = ChainTransaction.parse(seen);
        if (!FundingSpends.spendsOurs(state.funded().funding(), spend)) {
            return false;
        }
        FundingSpend kind = FundingSpends.kind(state, context.keys(), seen);
        return ClosingTransaction.isMutualClose(seen) || kind instanceof FundingSpend.Peers
                || kind instanceof FundingSpend.PeersFuture;
    }

    @Override
    public Decision decide(Command command, Link link, Context context) {
        return new CloseRequest(funded().params(), state.reason(), context).decide(command, link)
                .orElseGet(() -> decideOthers(command, link, context));
    }

    private Decision decideOthers(Command command, Link link, Context context) {
        return switch (command) {
            // lnd reads nothing of a channel that was pending when it connected. Recorded, so that it happens once.
            case Command.FromPeer(ChannelReady ready) when !funded().remoteReady() -> Decision.recorded(link,
                    new Event.ChannelReadyReceived(ready.secondPerCommitmentPoint(), Optional.empty()),
                    new Effect.Disconnect(state.reason()));
            case Command.FromPeer message -> Decision.none(link);
            case Command.UpstreamExpiring expiring -> giveUp(expiring, link, context);
            case Command.NewBlock block when funded().missingTx(link).isPresent() ->
                    Decision.of(link, new Effect.FindFunding(funded().funding().outPoint()));
            // We do not publish it any more: only the peer could close the channel, and may have forgotten it.
            case Command.FundingFound found when !found.published() -> Decision.of(link, funded().missingTx(link)
                    .map(Effect.ReleaseFunding::new).stream().toArray(Effect.Unbinding[]::new));
            case Command.PayDebts debts -> askAgain(link, context);
            default -> LiveHandler.super.decide(command, link, context);
        };
    }

    private Decision askAgain(Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        new CloseRequest(funded().params(), state.reason(), context).repeat(draft);
        draft.effect(Live.watch(funded()));
        state.close().map(Effect.PublishAgain::new).ifPresent(draft::effect);
        // Not only with the next block: from then on the wallet may publish it, for a claim that lacks coins.
        if (link.chain().unfunded() && funded().fundingTx().isPresent()) {
            draft.effect(new Effect.FindFunding(funded().funding().outPoint()));
        }
        Forwarding.repeatDebts(state, draft, context);
        // What was told before the loss was known is not told again.
        return link.chain().spend().map(seen -> keepingClose(state, seen.transaction(), draft.decision(), context))
                .orElseGet(draft::decision);
    }

    /**
     * While the peer does not close, our HTLCs have no end, and the peers that they came from would close too. As with
     * {@link OfferedOutcomes#givenUp}, not before we were told of each block that may have a preimage.
     */
    private Decision giveUp(Command.UpstreamExpiring expiring, Link link, Context context) {
        return !link.knowsAllBlocks(expiring.height(), context) ? Decision.none(link)
                : Decision.of(link, funded().commitments().offered().htlcs().stream()
                        .filter(htlc -> htlc.origin().equals(expiring.origin()))
                        .filter(htlc -> !OfferedOutcomes.isFulfilled(htlc))
                        .map(htlc -> new Effect.SettleUpstream(htlc.origin(), OfferedOutcomes.failure(htlc)))
                        .toArray(Effect.Unbinding[]::new));
    }
}
