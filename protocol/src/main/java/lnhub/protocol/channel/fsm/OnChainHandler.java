package lnhub.protocol.channel.fsm;

import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.DecisionDraft;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.ReestablishNumbers;
import lnhub.protocol.channel.closing.CloseCpfp;
import lnhub.protocol.channel.closing.UnilateralClose;
import lnhub.protocol.channel.enforcement.Enforcement;
import lnhub.protocol.channel.enforcement.ForgottenPreimages;
import lnhub.protocol.channel.enforcement.HtlcStakes;
import lnhub.protocol.channel.forwarding.Disconnection;
import lnhub.protocol.channel.forwarding.Forwarding;
import lnhub.protocol.channel.forwarding.Holding;
import lnhub.protocol.channel.splicing.ForgottenSplices;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.UpdateFulfillHtlc;

/** Commands for a channel that ends on chain (BOLT 5). */
record OnChainHandler(OnChain state) implements LiveHandler {
    @Override
    public Decision decide(Command command, Link link, Context context) {
        return closeRequest(context).flatMap(request -> request.decide(command, link))
                .orElseGet(() -> decideOthers(command, link, context));
    }

    private Optional<CloseRequest> closeRequest(Context context) {
        return !state.awaitsPeer() ? Optional.empty() : Optional.of(
                new CloseRequest(funded().params(), "please close this channel: we have lost our data", context));
    }

    private Decision decideOthers(Command command, Link link, Context context) {
        return switch (command) {
            // Nothing is said unasked: there are peers that part from us for an error, with all their channels.
            case Command.Connected connected -> Decision.none(link);
            case Command.FromPeer message when message.message() instanceof ChannelReestablish theirs ->
                    answer(theirs, link, context);
            // It has crossed our error. Of all that the peer may still say it alone means something.
            case Command.FromPeer message when message.message() instanceof UpdateFulfillHtlc fulfill ->
                    new Enforcement(state, new DecisionDraft(link), context).told(fulfill.preimage());
            case Command.FromPeer message -> Decision.none(link);
            case Command.NewBlock block when !UnilateralClose.isNeverFunded(state, link, block.height()) ->
                    newBlock(block.height(), link, context);
            case Command.UpstreamExpiring expiring -> new Enforcement(state, new DecisionDraft(
                    link.expiring(expiring.origin(), expiring.height())), context).giveUp().decision();
            case Command.PayDebts debts -> payDebts(link, context);
            // As in Closing: a reorganisation has taken the mutual close away, and fees may have risen since.
            case Command.ForceClose close when state.facts().spend().isEmpty() && !state.lost() && !isOurs(context) ->
                    UnilateralClose.forceClose(state, link, context, close.reason());
            // The settlement may bring a preimage that lets us claim.
            case Command.Settle settle -> settled(settle, link, context);
            default -> LiveHandler.super.decide(command, link, context);
        };
    }

    private Decision newBlock(int height, Link link, Context context) {
        return overdue(height, link, context).map(why -> UnilateralClose.forceClose(state, link, context, why))
                .orElseGet(() -> new Enforcement(state, new DecisionDraft(link), context).giveUp().advance());
    }

    /**
     * What a block had, no mempool need take: a signature of the peer's may have a high s. Where his commitment has
     * not come back after a reorganisation, HTLCs have the deadlines that they have in an open channel. That it was
     * seen in the mempool holds for some blocks only: nobody tells when it is gone, and ZMQ says so of what blocks had.
     * In the last blocks before a deadline there is no time to wait for it.
     */
    private Optional<String> overdue(int height, Link link, Context context) {
        boolean mayCome = link.chain().spend().filter(seen -> height - seen.height() < FeePolicy.PATIENCE).isPresent()
                && new HtlcStakes(state, height + 1, context.cltvExpiryDelta()).commitmentDeadline() - height
                        > 2 * FeePolicy.PATIENCE;
        boolean isGone = state.facts().spend().isEmpty() && !mayCome && !state.lost()
                && funded().commitments().hasHtlcs();
        return isGone && !isOurs(context) ? UnilateralClose.overdue(funded(), link, context, height) : Optional.empty();
    }

    /**
     * After a start the next block may be the last for our commitment, as in an open channel. Nor does ours wait for a
     * block where the peer's was seen: that block would count as one that has passed over it.
     */
    private Decision payDebts(Link link, Context context) {
        Optional<String> due = state.facts().spend().isEmpty() && !state.lost()
                ? UnilateralClose.cannotWait(funded(), link, context)
                : Optional.empty();
        if (due.isEmpty() && link.chain().spend().isPresent() && link.chainHeight().isPresent()) {
            due = overdue(context.blockHeight(), link, context);
        }
        if (due.isPresent() && !isOurs(context)) {
            return UnilateralClose.forceClose(state, link, context, due.get());
        }
        DecisionDraft draft = new DecisionDraft(link);
        closeRequest(context).ifPresent(request -> request.repeat(draft));
        Forwarding.repeatDebts(state, draft, context);
        Holding.askOnChain(state, draft, context);
        if (funded().awaitsFunding() && state.facts().spend().isEmpty()) {
            // Strangers can have a thousand such: the commitment is handed to bitcoind again only with a block.
            draft.effect(Live.watch(funded()));
            return draft.decision();
        }
        return new Enforcement(state, draft, context).advance();
    }

    /**
     * The peer may prove that our commitment is revoked: then it is neither published nor paid for any more, also not
     * after a reorganisation. While no block has a close the peer is asked for one, as in {@link DataLost}.
     */
    private Decision answer(ChannelReestablish theirs, Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        boolean provesLoss = ReestablishNumbers.provesLoss(funded().commitments(), theirs, context.keys());
        if (provesLoss) {
            if (!state.lost()) {
                draft.event(new Event.DataLost("the peer has the secret of our commitment: data is lost"));
            }
            if (state.facts().spend().isEmpty()) {
                draft.effect(new Effect.Send(Reestablish.allForgotten(funded().params(), context.keys())));
            }
        }
        // Its block is undone. An error would have the peer publish its commitment against it (BOLT 1).
        boolean agreed = state.facts().spend().isEmpty() && state.publishesMutualClose() && !state.lost()
                && !provesLoss;
        if (!state.isMutual() && !agreed) {
            draft.effect(Disconnection.error(state, "the channel is closed on chain"));
        }
        return link.chain().spend()
                .map(seen -> DataLostHandler.keepingClose(state, seen.transaction(), draft.decision(), context))
                .orElseGet(draft::decision);
    }

    /** Whether what we publish is our commitment already. */
    private boolean isOurs(Context context) {
        Bytes32 ours = Enforcement.ourCommitment(state, context).build().txid();
        return state.transaction().filter(raw -> ChainTransaction.parse(raw).txid().equals(ours)).isPresent();
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        Enforcement enforcement = new Enforcement(state, new DecisionDraft(link), context);
        return switch (command) {
            case Command.OutputSpent spent ->
                    ForgottenSplices.follow(state, spent, link).orElseGet(() -> enforcement.outputSpent(spent));
            case Command.OutputSpentUnconfirmed spent -> seen(spent, link, context);
            case Command.BlocksUndone undone -> enforcement.undone(undone.fromHeight());
            case Command.RevokedHtlcsFound found -> enforcement.found(found);
            case Command.SweepsOrdered ordered -> enforcement.ordered(ordered.orders());
            case Command.Hasten haste when state.facts().spend().isEmpty() -> hasten(haste, link, context);
            case Command.OfferRefused refused -> Forwarding.refusedOnChain(state, link, refused);
            default -> ignore(command, link);
        };
    }

    /** A mutual close may keep our commitment out of the mempool, and ends the channel as well. */
    private Decision hasten(Command.Hasten haste, Link before, Context context) {
        Link link = before.with(before.chain().with(haste));
        Decision decision = new Enforcement(state, new DecisionDraft(link), context).advance();
        return CloseCpfp.inMempool(funded(), link, context)
                .map(close -> Decision.then(decision, close.child(link, context))).orElse(decision);
    }

    /** Only a preimage is news: the sweeper reads conflicting transactions from the mempool itself. */
    private Decision seen(Command.OutputSpentUnconfirmed spent, Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        ChainTransaction transaction = ChainTransaction.parse(spent.transaction());
        ForgottenPreimages.recall(transaction, state, draft, context);
        return new Enforcement((OnChain) draft.applyTo(state), draft, context).seen(transaction).decision();
    }

    private Decision settled(Command.Settle settle, Link link, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        Forwarding.settle(state, settle, draft, context);
        return new Enforcement((OnChain) draft.applyTo(state), draft, context).advance();
    }
}
