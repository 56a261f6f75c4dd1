package lnhub.protocol.channel.closing;

import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.VolatileChainState;
import lnhub.protocol.channel.enforcement.FundingSpends;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.ChildTransaction;
import lnhub.protocol.claims.ClaimRequest;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/** Pays for a mutual close that waits in the mempool, with a child of our own output, unless it can be replaced. */
public record CloseCpfp(Closing state) {
    /** To have waited a block is worth this part of our output: a twentieth after two weeks. */
    private static final int PART_PER_BLOCK = 20 * 2_016;

    /** Fees may have risen since it was agreed. Nothing is at stake but time: it is looked at every few blocks. */
    public Decision payForIt(Link link, Context context) {
        if (state.funded().awaitsFunding()) {
            // Strangers can have a thousand such: they get one call a block, and nothing of the wallet.
            return Decision.of(link, new Effect.PublishAgain(state.transaction()));
        }
        int waited = link.chain().spend().map(seen -> context.blocksWaited(seen.height())).orElse(0);
        if (waited == 0 || waited % FeePolicy.PATIENCE != 0) {
            return Decision.none(link);
        }
        return new SimpleClose(state).replaceIfOverdue(this, link, context).orElseGet(() ->
                Decision.of(link, inMempool(state.funded(), link, context).orElse(this).child(link, context)));
    }

    /** The rate that the close should pay, if it is well behind that and the operator allows it. */
    OptionalInt overduePerKw(Context context) {
        ClaimRequest.Unconfirmed close = unconfirmed(ChainTransaction.parse(state.transaction()));
        int perKw = wantedPerKw(close, (int) FeePolicy.lowestPerKw(context.feerateWithin()), context);
        boolean allowed = perKw <= state.funded().highestClosingPerKw().orElse(perKw);
        return allowed && isBehind(close, perKw, context) ? OptionalInt.of(perKw) : OptionalInt.empty();
    }

    /**
     * The close that was last seen there, which need not be the one that pays most. Once the peer has given it two
     * descendants no package takes its place, whatever that pays: only a child of its own helps.
     */
    public static Optional<CloseCpfp> inMempool(Funded funded, Link link, Context context) {
        return link.chain().spend().map(VolatileChainState.Seen::transaction)
                .filter(seen -> funded.maySignClose() && FundingSpends.isAgreedClose(funded,
                        new Command.OutputSpentUnconfirmed(funded.funding().outPoint(), seen), context))
                .map(seen -> new CloseCpfp(new Closing(funded, seen)));
    }

    /** Also blocks that came at once: our money has waited for them, and in weeks some always do. */
    private static int blocksSinceSeen(Link link, Context context) {
        return link.chain().spend().map(seen -> context.blockHeight() - seen.height()).orElse(0);
    }

    /** None where the close pays enough by itself, or a child would cost too much, or more than the operator allows. */
    public Effect.Unbinding[] child(Link link, Context context) {
        Optional<Command.Hasten> haste = link.chain().haste();
        ChainTransaction close = ChainTransaction.parse(state.transaction());
        int dayPerKw = (int) FeePolicy.lowestPerKw(context.feerateWithin());
        Optional<Bytes> usual = overduePerKw(context).stream().boxed().findAny()
                .flatMap(perKw ->
                        ChildTransaction.of(close, unconfirmed(close), state.funded().params().closeScript(), perKw))
                .filter(child -> isWorthIt(close, ChainTransaction.parse(child), link, context));
        // Who asks for haste with a small budget must not get less than who asks for nothing.
        return dearer(haste.flatMap(wanted -> hastyChild(wanted, dayPerKw)), usual)
                .map(child -> new Publication(child, Optional.of(state.transaction()), true))
                .map(Effect.PublishClaimAgain::new).stream().toArray(Effect.Unbinding[]::new);
    }

    private boolean isWorthIt(ChainTransaction close, ChainTransaction child, Link link, Context context) {
        long ownSat = close.outputs().get(child.inputs().getFirst().outPoint().index()).amountSat();
        return isWorthIt(ownSat - child.outputs().getFirst().amountSat(), ownSat, link, context);
    }

    /**
     * The fee is the funder's to pay. Who could count on a fundee to pay would offer what just relays: unless the
     * operator has named a rate, a fundee spends no more than the time that its money has waited is worth.
     */
    boolean isWorthIt(long costSat, long ownSat, Link link, Context context) {
        return state.funded().params().funder() || state.funded().chosenClosingPerKw().isPresent()
                || costSat <= ownSat * blocksSinceSeen(link, context) / PART_PER_BLOCK;
    }

    /**
     * Who has chosen a lower rate than a day costs has time, while mempools keep that, or the close that pays more. A
     * limit asks for no more.
     */
    private int wantedPerKw(ClaimRequest.Unconfirmed close, int dayPerKw, Context context) {
        int chosenPerKw = state.funded().chosenClosingPerKw().orElse(dayPerKw);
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
     * @param dayPerKw what confirms within a day, see {@link FeePolicy#lowestPerKw}: it is no cheaper than that, as
     *     far as half of our output pays for it
     */
    public Optional<Bytes> hastyChild(Command.Hasten wanted, int dayPerKw) {
        ChainTransaction close = ChainTransaction.parse(state.transaction());
        Bytes script = state.funded().params().closeScript();
        long ownSat = close.outputs().stream().filter(output -> output.scriptPubkey().equals(script))
                .mapToLong(TransactionOutput::amountSat).max().orElse(0);
        return dearer(
                ChildTransaction.hasty(close, unconfirmed(close), script, wanted.feeratePerKw(), wanted.budgetSat()),
                ChildTransaction.hasty(close, unconfirmed(close), script, dayPerKw,
                        Math.min(wanted.budgetSat(), ownSat / 2)));
    }

    private static Optional<Bytes> dearer(Optional<Bytes> one, Optional<Bytes> other) {
        return Stream.concat(one.stream(), other.stream())
                .min(Comparator.comparingLong(child -> ChainTransaction.parse(child).outputs().getFirst().amountSat()));
    }

    private ClaimRequest.Unconfirmed unconfirmed(ChainTransaction close) {
        int weight = ClosingTransaction.weight(close.outputs().stream()
                .map(TransactionOutput::scriptPubkey).toArray(Bytes[]::new));
        return new ClaimRequest.Unconfirmed(weight, state.feeSat(close));
    }
}
