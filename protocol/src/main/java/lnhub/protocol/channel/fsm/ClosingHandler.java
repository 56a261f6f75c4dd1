package lnhub.protocol.channel.fsm;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.VolatileChainState;
import lnhub.protocol.channel.closing.CloseCpfp;
import lnhub.protocol.channel.closing.LegacyClose;
import lnhub.protocol.channel.closing.SimpleClose;
import lnhub.protocol.channel.closing.UnilateralClose;
import lnhub.protocol.channel.enforcement.FundingSpends;
import lnhub.protocol.channel.forwarding.Forwarding;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ClosingComplete;
import lnhub.protocol.wire.ClosingSig;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.Shutdown;

/** Commands for a channel whose mutual close waits for a block. */
record ClosingHandler(Closing state) implements LiveHandler {
    private static final String LOST =
            "our commitment may be revoked: pay for the mutual close (bumpforceclosefee), or wait for it";

    @Override
    public Decision decide(Command command, Link link, Context context) {
        return switch (command) {
            case Command.PayDebts debts -> {
                // From now on it waits, whether or not a mempool has it. But what was seen there is told only once.
                DecisionDraft draft = new DecisionDraft(link.chain().spend().isPresent() ? link
                        : link.seeing(new VolatileChainState.Seen(state.transaction(), context.blockHeight())));
                watch(draft);
                Forwarding.repeatDebts(state, draft, context);
                yield draft.decision().and(simple().tick(draft.link(), context));
            }
            case Command.FromPeer(ChannelReestablish theirs)
                    when state.lossProvedBy(theirs, context.keys()).isPresent() ->
                    Reestablish.lateProof(state, link, theirs);
            // The peer may have agreed to more as well: a child of ours would pay to push that one out.
            case Command.OutputSpentUnconfirmed seen when FundingSpends.isAgreedClose(funded(), seen, context)
                    && state.paysMore(seen.transaction()) -> {
                Link seeing = link.seeing(new VolatileChainState.Seen(seen.transaction(), context.blockHeight()));
                yield Decision.recorded(seeing, new Event.ClosingAgreed(seen.transaction()));
            }
            // lnd refuses a closing_complete with an error, and keeps the channel.
            case Command.PeerError(String text) when link.isUp() && link.closingProposals().awaitsAnswer() ->
                    simple().warned(text, link, context);
            // It has seen the close in a block, and our chain is silent.
            case Command.PeerError error -> Decision.none(link.with(link.patience().rebuffed(context.nowMs())));
            case Command.Connected connected when link.patience().isRebuffed(context.nowMs()) -> Decision.none(link);
            case Command.NewBlock block when !UnilateralClose.isNeverFunded(state, link, block.height()) ->
                    new CloseCpfp(state).payForIt(link, context);
            case Command.Hasten haste -> {
                CloseCpfp waiting = CloseCpfp.inMempool(funded(), link, context).orElse(new CloseCpfp(state));
                Link hastened = link.with(link.chain().with(haste));
                yield Decision.of(hastened, waiting.child(hastened, context));
            }
            case Command.ForceClose close when state.lost() -> Decision.refused(link, LOST);
            // What was agreed may pay too little for any mempool: whichever transaction gets into a block ends it.
            case Command.ForceClose close -> UnilateralClose.forceClose(state, link, context, close.reason());
            default -> LiveHandler.super.decide(command, link, context);
        };
    }

    private void watch(DecisionDraft draft) {
        funded().missingTx(draft.link()).ifPresent(tx -> draft.effect(new Effect.PublishAgain(tx)));
        if (!funded().awaitsFunding()) {
            draft.effect(new Effect.PublishAgain(state.transaction()));
        }
        draft.effect(Live.watch(funded()));
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        boolean isSimple = SimpleClose.isNegotiated(link);
        return switch (command) {
            case Command.Close close when close.feeratePerKw().isPresent() -> simple().replace(close, link, context);
            case Command.PeerWarning(String text) -> simple().warned(text, link, context);
            case Command.FromPeer(ClosingComplete proposal) when isSimple -> simple().received(proposal, link, context);
            case Command.FromPeer(ClosingSig answer) when isSimple -> simple().received(answer, link, context);
            case Command.FromPeer(Shutdown again) when isSimple -> simple().received(again, link, context);
            // A peer that missed our last closing_signed negotiates again: the same fee ends it for both.
            case Command.FromPeer(ClosingSigned again) -> new LegacyClose(funded()).repeat(again, link, context);
            case Command.FromPeer message -> Decision.none(link);
            default -> ignore(command, link);
        };
    }

    @Override
    public Decision resumed(DecisionDraft draft, Context context) {
        watch(draft);
        Forwarding.repeatDebts(state, draft, context);
        if (SimpleClose.isNegotiated(draft.link())) {
            // What is due is proposed after the peer's shutdown, which has its latest script.
            return draft.decision();
        }
        // The peer may have missed our last closing_signed, and a fundee waits for the funder to speak.
        return draft.decision().and(
                new LegacyClose(funded()).again(ChainTransaction.parse(state.transaction()), draft.link(), context));
    }

    private SimpleClose simple() {
        return new SimpleClose(state);
    }
}
