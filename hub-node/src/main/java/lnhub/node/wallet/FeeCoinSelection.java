package lnhub.node.wallet;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.Unspent;
import lnhub.node.bitcoind.BitcoinRules;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;

/** What is asked of a wallet for the fees of claims; {@link FeeCoins} chooses. */
final class FeeCoinSelection {

    private FeeCoinSelection() {
    }

    static FeeInput of(OutPoint outPoint, long amountSat) {
        return new FeeInput(outPoint, amountSat, FeeInput.P2WPKH_WITNESS_SIZE);
    }

    static List<FeeInput> of(List<WalletLedger.OwnOutput> coins) {
        return coins.stream().map(coin -> of(coin.outPoint(), coin.amountSat())).toList();
    }

    /** @throws IllegalArgumentException when the request cannot be meant */
    static void checkRequest(long amountSat, int feeratePerKw) {
        if (amountSat <= 0 || amountSat > BitcoinRules.MAX_MONEY_SAT) {
            throw new IllegalArgumentException("a fee of " + amountSat + " sat: must be positive, at most all bitcoin");
        }
        if (feeratePerKw < FeeRates.FLOOR_PER_KW || feeratePerKw > PaymentTransaction.MAX_FEERATE_PER_KW) {
            throw new IllegalArgumentException("a fee rate of " + feeratePerKw + " sat per 1000 weight units: must be "
                    + FeeRates.FLOOR_PER_KW + " to " + PaymentTransaction.MAX_FEERATE_PER_KW);
        }
    }

    /**
     * As {@link FeeCoins#missing}.
     *
     * @param anew whether none was kept when it asked: then as {@link FeeCoins#missingAnew}
     * @throws InsufficientFunds when there is not a single coin
     */
    static List<FeeInput> missing(List<FeeInput> kept, List<FeeInput> free, long amountSat, int feeratePerKw,
            boolean anew) {
        List<FeeInput> missing = anew ? FeeCoins.missingAnew(kept, free, amountSat, feeratePerKw)
                : FeeCoins.missing(kept, free, amountSat, feeratePerKw);
        if (kept.isEmpty() && missing.isEmpty()) {
            throw new InsufficientFunds(amountSat, 0);
        }
        return missing;
    }

    /**
     * A small bitcoind loads its mempool for an hour after a start, and an HTLC may be due before. What that may have
     * which spends the same coin is a program's transaction, and can be made again.
     */
    static CompletionStage<Optional<Unspent>> dueNow(Chain chain, OutPoint coin) {
        return chain.spendableOutput(coin).exceptionallyCompose(failure ->
                isBusy(failure) ? chain.unspentOutput(coin) : CompletableFuture.failedFuture(failure));
    }

    static boolean isBusy(Throwable failure) {
        return StageFailure.cause(failure) instanceof ChainException busy && busy.kind() == ChainException.Kind.BUSY;
    }
}
