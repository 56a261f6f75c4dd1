package lnhub.protocol.claims;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.transactions.ShutdownScript;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;

/** A transaction that takes coins out of one that waits in the mempool, and returns them to their wallet. */
public final class ReturnTransaction {

    private ReturnTransaction() {
    }

    /**
     * Without its witnesses, which are the wallet's. Empty when more than half of the coins would go for fees: what
     * it replaces may confirm once fees have fallen, and the rest could not pay for that again.
     *
     * @param replacedFeeSat of what waits, which is outbid (BIP 125, rules 3 and 4)
     */
    public static Optional<Bytes> of(List<FeeInput> coins, long replacedFeeSat, Bytes script, long feeratePerKw) {
        return of(coins, replacedFeeSat, script, feeratePerKw, false);
    }

    /**
     * The same for what pays enough and is in no block all the same, so that waiting saves nothing. Empty only when
     * less would be left than it costs itself at that rate: that could pay for no claim.
     */
    public static Optional<Bytes> ofPinned(List<FeeInput> coins, long replacedFeeSat, Bytes script, long feeratePerKw) {
        return of(coins, replacedFeeSat, script, feeratePerKw, true);
    }

    private static Optional<Bytes> of(List<FeeInput> coins, long replacedFeeSat, Bytes script, long feeratePerKw,
            boolean pinned) {
        long weight = TransactionForm.overheadWeight(coins.size(), 1) + TransactionForm.outputWeight(script)
                + coins.stream().mapToLong(FeeInput::weight).sum();
        long byRateSat = Math.ceilDiv(feeratePerKw * weight, 1000);
        long feeSat = Math.max(byRateSat,
                replacedFeeSat + ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * weight / 1000 + 1);
        long restSat = coins.stream().mapToLong(FeeInput::amountSat).sum() - feeSat;
        if (restSat < Math.max(pinned ? byRateSat : feeSat, ShutdownScript.dustThresholdSat(script))) {
            return Optional.empty();
        }
        return Optional.of(new TransactionForm(
                coins.stream().map(coin -> new TransactionForm.Input(coin.outPoint(), Claim.REPLACEABLE)).toList(),
                List.of(new TransactionOutput(restSat, script)), 0).unsigned());
    }
}
