package lnhub.node.wallet;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;

/** Coins of a wallet as inputs that pay the fees of claims. */
final class FeeCoinSelection {

    private FeeCoinSelection() {
    }

    static FeeInput of(OutPoint outPoint, long amountSat) {
        return new FeeInput(outPoint, amountSat, FeeInput.P2WPKH_WITNESS_SIZE);
    }

    static List<FeeInput> of(List<WalletLedger.OwnOutput> coins) {
        return coins.stream().map(coin -> of(coin.outPoint(), coin.amountSat())).toList();
    }

    /**
     * The smallest UTXOs that make up the fee reserve. Payments spend them only where the others cannot pay: claims
     * need confirmed ones, and a payee can pin the change.
     */
    static Set<OutPoint> reserve(List<FeeInput> utxos, long reserveSat) {
        Set<OutPoint> reserve = new HashSet<>();
        long sumSat = 0;
        for (FeeInput utxo : utxos.stream()
                .sorted(Comparator.comparingLong(FeeInput::amountSat).thenComparing(FeeInput::outPoint)).toList()) {
            if (sumSat < reserveSat) {
                reserve.add(utxo.outPoint());
                sumSat += utxo.amountSat();
            }
        }
        return reserve;
    }

    /** Only then claims get the coins of a payment that is lost or displaced: it may come back after all. */
    static boolean isShort(Collection<FeeInput> utxos, long reserveSat) {
        return utxos.stream().mapToLong(FeeInput::amountSat).sum() <= reserveSat;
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
