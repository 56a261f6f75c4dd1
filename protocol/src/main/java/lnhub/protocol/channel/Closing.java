package lnhub.protocol.channel;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.protocol.channel.commitment.ChannelSigner;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ChildTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ClosingSigned;

/**
 * A mutual close is signed by both and published; it waits to be confirmed, and is then {@link OnChain}.
 *
 * @param lost whether the database has lost its whole negotiation, and so perhaps commitments before that
 */
public record Closing(Funded funded, Bytes transaction, boolean lost) implements Live {
    /** To have waited a block is worth this part of our output: a twentieth after two weeks. */
    private static final int PART_PER_BLOCK = 20 * 2_016;

    public Closing(Funded funded, Bytes transaction) {
        this(funded, transaction, false);
    }

    @Override
    public Live with(Funded funded) {
        return new Closing(funded, transaction, lost);
    }

    @Override
    public boolean mayForwardLater() {
        return false;
    }

    /** Nothing is signed from here on, but an older database comes here by finding the close in the mempool. */
    @Override
    public Optional<Command> lossProvedBy(ChannelMessage message, ChannelSigner signer) {
        return message instanceof ChannelReestablish theirs
                && ReestablishNumbers.provesLoss(funded.commitments(), theirs, signer)
                ? Optional.of(new Command.FromPeer(theirs)) : Optional.empty();
    }

    @Override
    public Decision decide(Command command, Link link, Context context) {
        return switch (command) {
            case Command.PayDebts debts -> {
                // From now on it waits, whether or not a mempool has it. But what was seen there is told only once.
                DecisionDraft draft = new DecisionDraft(link.chain().spend().isPresent() ? link
                        : link.seeing(new VolatileChainState.Seen(transaction, context.blockHeight())));
                watch(draft);
                Forwarding.repeatDebts(this, draft, context);
                yield draft.decision();
            }
            case Command.FromPeer(ChannelReestablish theirs) when lossProvedBy(theirs, context.signer()).isPresent() ->
                    Reestablish.lateProof(this, link, theirs);
            // The peer may have agreed to more as well: a child of ours would pay to push that one out.
            case Command.OutputSpentUnconfirmed seen when new NegotiatingClose(funded).isAgreed(seen, context)
                    && paysMore(seen.transaction()) ->
                    Decision.recorded(link.seeing(new VolatileChainState.Seen(seen.transaction(), context.blockHeight())),
                            new Event.ClosingAgreed(seen.transaction()));
            // It has seen the close in a block, and our chain is silent.
            case Command.PeerError error -> Decision.none(link.with(link.patience().rebuffed(context.nowMs())));
            case Command.Connected connected when link.patience().isRebuffed(context.nowMs()) -> Decision.none(link);
            case Command.NewBlock block when !UnilateralClose.isNeverFunded(this, link, block.height()) ->
                    payForIt(link, context);
            case Command.Hasten haste -> Decision.of(link.hastened(haste),
                    inMempool(funded, link, context).orElse(this).child(link.hastened(haste), context));
            case Command.ForceClose close when lost -> Decision.of(link, new Effect.Answer(new Effect.Outcome.Refused(
                    "our commitment may be revoked: pay for the mutual close (bumpforceclosefee), or wait for it")));
            // What was agreed may pay too little for any mempool: whichever transaction gets into a block ends it.
            case Command.ForceClose close -> UnilateralClose.forceClose(this, link, context, close.reason());
            default -> Live.super.decide(command, link, context);
        };
    }

    /** Fees may have risen since it was agreed. Nothing is at stake but time: it is looked at every few blocks. */
    private Decision payForIt(Link link, Context context) {
        if (funded.awaitsFunding()) {
            // Strangers can have a thousand such: they get one call a block, and nothing of the wallet.
            return Decision.of(link, new Effect.PublishAgain(transaction));
        }
        int waited = link.chain().spend().map(seen -> context.blocksWaited(seen.height())).orElse(0);
        return waited == 0 || waited % FeePolicy.PATIENCE != 0 ? Decision.none(link)
                : Decision.of(link, inMempool(funded, link, context).orElse(this).child(link, context));
    }

    /**
     * The close that was last seen there, which need not be the one that pays most. Once the peer has given it two
     * descendants no package takes its place, whatever that pays: only a child of its own helps.
     */
    static Optional<Closing> inMempool(Funded funded, Link link, Context context) {
        return link.chain().spend().map(VolatileChainState.Seen::transaction)
                .filter(seen -> funded.maySignClose() && new NegotiatingClose(funded)
                        .isAgreed(new Command.OutputSpentUnconfirmed(funded.funding().outPoint(), seen), context))
                .map(seen -> new Closing(funded, seen));
    }

    /** Also blocks that came at once: our money has waited for them, and in weeks some always do. */
    private static int blocksSinceSeen(Link link, Context context) {
        return link.chain().spend().map(seen -> context.blockHeight() - seen.height()).orElse(0);
    }

    /** None where the close pays enough by itself, or a child would cost too much, or more than the operator allows. */
    Effect.Unbinding[] child(Link link, Context context) {
        Optional<Command.Hasten> haste = link.chain().haste();
        ChainTransaction close = ChainTransaction.parse(transaction);
        int dayPerKw = (int) FeePolicy.lowestPerKw(context.feerateWithin());
        int perKw = wantedPerKw(unconfirmed(close), dayPerKw, context);
        boolean allowed = perKw <= funded.highestClosingPerKw().orElse(perKw);
        Optional<Bytes> usual = ChildTransaction.of(close, unconfirmed(close), funded.params().closeScript(), perKw)
                .filter(child -> allowed && isBehind(unconfirmed(close), perKw, context))
                .filter(child -> isWorthIt(close, ChainTransaction.parse(child), blocksSinceSeen(link, context)));
        // Who asks for haste with a small budget must not get less than who asks for nothing.
        return Stream.concat(haste.flatMap(wanted -> hastyChild(wanted, dayPerKw)).stream(), usual.stream())
                .min(Comparator.comparingLong(child -> ChainTransaction.parse(child).outputs().getFirst().amountSat()))
                .map(child -> new Effect.PublishClaimAgain(new Publication(child, Optional.of(transaction), true)))
                .stream().toArray(Effect.Unbinding[]::new);
    }

    /**
     * The fee is the funder's to pay. Who could count on a fundee's child would offer what just relays: unless the
     * operator has named a rate, it costs no more than the time that our money has waited.
     */
    private boolean isWorthIt(ChainTransaction close, ChainTransaction child, int waited) {
        long ownSat = close.outputs().get(child.inputs().getFirst().outPoint().index()).amountSat();
        return funded.params().funder() || funded.chosenClosingPerKw().isPresent()
                || ownSat - child.outputs().getFirst().amountSat() <= ownSat * waited / PART_PER_BLOCK;
    }

    /**
     * Who has chosen a lower rate than a day costs has time, while mempools keep that, or the close that pays more. A
     * limit asks for no more.
     */
    private int wantedPerKw(ClaimRequest.Unconfirmed close, int dayPerKw, Context context) {
        int chosenPerKw = funded.chosenClosingPerKw().orElse(dayPerKw);
        return Math.max(chosenPerKw, paidPerKw(close)) < context.feerates().mempoolMinimum() ? dayPerKw
                : Math.min(dayPerKw, chosenPerKw);
    }

    private static long paidPerKw(ClaimRequest.Unconfirmed close) {
        return (close.feeSat() + 1) * 1000 / close.weight();
    }

    /** A child costs two thirds of the close for its own weight: not for less than a tenth, or what was rounded off. */
    private static boolean isBehind(ClaimRequest.Unconfirmed close, int wantedPerKw, Context context) {
        long paidPerKw = paidPerKw(close);
        return paidPerKw + paidPerKw / 10 < wantedPerKw || paidPerKw < context.feerates().mempoolMinimum();
    }

    /**
     * The one that an operator asks for, without its witness.
     *
     * @param dayPerKw what confirms within a day, see {@link FeePolicy#lowestPerKw}: it is no cheaper than that
     */
    public Optional<Bytes> hastyChild(Command.Hasten wanted, int dayPerKw) {
        ChainTransaction close = ChainTransaction.parse(transaction);
        return ChildTransaction.hasty(close, unconfirmed(close), funded.params().closeScript(),
                Math.max(wanted.feeratePerKw(), dayPerKw), wanted.budgetSat());
    }

    private boolean paysMore(Bytes other) {
        return feeSat(ChainTransaction.parse(other)) > feeSat(ChainTransaction.parse(transaction));
    }

    private long feeSat(ChainTransaction close) {
        return funded.funding().capacitySat()
                - close.outputs().stream().mapToLong(TransactionOutput::amountSat).sum();
    }

    private ClaimRequest.Unconfirmed unconfirmed(ChainTransaction close) {
        int weight = ClosingTransaction.weight(close.outputs().stream()
                .map(TransactionOutput::scriptPubkey).toArray(Bytes[]::new));
        return new ClaimRequest.Unconfirmed(weight, feeSat(close));
    }

    /** Whether it has an output to the script that the channel was opened with, which a child could spend. */
    public boolean paysCloseScript() {
        return ChainTransaction.parse(transaction).outputs().stream()
                .anyMatch(output -> output.scriptPubkey().equals(funded.params().closeScript()));
    }

    private void watch(DecisionDraft draft) {
        funded.missingTx(draft.link()).ifPresent(tx -> draft.effect(new Effect.PublishAgain(tx)));
        if (!funded.awaitsFunding()) {
            draft.effect(new Effect.PublishAgain(transaction));
        }
        draft.effect(Live.watch(funded));
    }

    @Override
    public Decision decideHere(Command command, Link link, Context context) {
        return switch (command) {
            // A peer that missed our last closing_signed negotiates again: the same fee ends it for both.
            case Command.FromPeer message when message.message() instanceof ClosingSigned again ->
                    new NegotiatingClose(funded).repeat(again, link, context);
            case Command.FromPeer message -> Decision.none(link);
            default -> ignore(command, link);
        };
    }

    @Override
    public Decision resumed(Link link, List<Effect.Unbinding> effects, Context context) {
        DecisionDraft draft = new DecisionDraft(link);
        effects.forEach(draft::effect);
        watch(draft);
        Forwarding.repeatDebts(this, draft, context);
        // The peer may have missed our last closing_signed, and a fundee waits for the funder to speak.
        return draft.decision().and(
                new NegotiatingClose(funded).again(ChainTransaction.parse(transaction), draft.link(), context));
    }

    @Override
    public ChannelState applyHere(Event event) {
        return switch (event) {
            case Event.ClosingSignedSent sent -> this;
            // Any close that both have signed will do, but mempools keep the one that pays most.
            case Event.ClosingAgreed agreed ->
                    paysMore(agreed.transaction()) ? new Closing(funded, agreed.transaction(), lost) : this;
            case Event.FundingSpent spent -> OnChain.spent(this, Optional.of(transaction), lost, spent);
            default -> Live.impossible(this, event);
        };
    }
}
