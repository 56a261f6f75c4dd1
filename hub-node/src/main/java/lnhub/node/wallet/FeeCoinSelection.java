package lnhub.node.wallet;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.LongStream;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.SpendingLimits;
import lnhub.actors.chain.Unspent;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.sweep.UtxoWorth;
import lnhub.protocol.transactions.CoinChoice;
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
        UtxoWorth worth = new UtxoWorth(utxos);
        Set<OutPoint> reserve = new HashSet<>();
        long sumSat = 0;
        for (FeeInput utxo : worth.counted().reversed()) {
            long worthSat = worth.sat(utxo, SweepPromise.FEERATE_PER_KW);
            if (sumSat < reserveSat && worthSat > 0) {
                reserve.add(utxo.outPoint());
                sumSat += worthSat;
            }
        }
        return reserve;
    }

    /**
     * @param inputsSat of the UTXOs that the payment spends, whose change counts as left
     * @param neededSat its amount and its fee
     * @throws InsufficientFunds when it would leave less than the reserve
     */
    static void requireReserveLeft(List<FeeInput> free, Set<OutPoint> spent, long inputsSat, long neededSat,
            long reserveSat) {
        long mostSat = inputsSat - reserveSat
                + new UtxoWorth(free.stream().filter(utxo -> !spent.contains(utxo.outPoint())).toList()).reserveSat();
        if (reserveSat > 0 && neededSat > mostSat) {
            SpendingLimits.requireUsableReserve(free, reserveSat);
            throw new InsufficientFunds(neededSat, Math.max(0, mostSat), reserveSat);
        }
    }

    /** Paid to the wallet itself, such UTXOs are worth more to claims than before: the reserve does not hold them. */
    static boolean isConsolidation(CoinChoice choice, LongStream payersSat) {
        return !choice.coins().isEmpty() && payersSat.allMatch(UtxoWorth::isSmall);
    }

    /** Only then claims get the coins of a payment that is lost or displaced: it may come back after all. */
    static boolean isShort(Collection<FeeInput> utxos, long reserveSat) {
        return new UtxoWorth(utxos).reserveSat() <= reserveSat;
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
