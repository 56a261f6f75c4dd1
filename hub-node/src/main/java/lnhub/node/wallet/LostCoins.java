package lnhub.node.wallet;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Published;
import lnhub.actors.chain.Published.Cause;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Tells a coin that a reorganisation has taken away for good from one that only waits for lower fees. What spends the
 * latter can still get into a block: were it forgotten, its payer would pay again.
 */
final class LostCoins {
    private LostCoins() {
    }

    /** @param known the wallet's transactions by their ids; asked before this returns */
    static CompletionStage<Boolean> anyOf(
            WalletState.Funded entry, Chain chain, Function<Bytes32, Optional<Bytes>> known) {
        return ReservedCoins.inputs(entry).stream().map(coin -> isLost(coin, chain, known.apply(coin.txid())))
                .reduce(no(), (one, other) -> one.thenCombine(other, Boolean::logicalOr));
    }

    /**
     * The parent is published, not only tested: a block has had it, and perhaps nobody else has it still. Blocks are
     * asked last: one may take it out of the mempool meanwhile.
     */
    private static CompletionStage<Boolean> isLost(OutPoint coin, Chain chain, Optional<Bytes> parent) {
        CompletionStage<Boolean> impossible = parent.map(raw -> chain.publish(raw).thenApply(answer ->
                answer instanceof Published.Rejected why
                        && (why.cause() == Cause.INPUTS_MISSING_OR_SPENT || why.cause() == Cause.INVALID)))
                .orElseGet(() -> chain.unmined(coin.txid()).thenApply(Optional::isEmpty));
        return impossible.thenCompose(gone -> gone ? chain.unspentOutput(coin).thenApply(Optional::isEmpty) : no());
    }

    private static CompletionStage<Boolean> no() {
        return CompletableFuture.completedFuture(false);
    }
}
