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
     * Without its witnesses, which are the wallet's. Empty when less would be left than it costs itself at that
     * rate: that could pay for no claim.
     *
     * @param replacedFeeSat of what waits, which is outbid (BIP 125, rules 3 and 4)
     */
    public static Optional<Bytes> of(List<FeeInput> coins, long replacedFeeSat, Bytes script, long feeratePerKw) {
        long weight = TransactionForm.overheadWeight(coins.size(), 1) + TransactionForm.outputWeight(script)
                + coins.stream().mapToLong(FeeInput::weight).sum();
        long byRateSat = Math.ceilDiv(feeratePerKw * weight, 1000);
        long feeSat = Math.max(byRateSat,
                replacedFeeSat + ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * weight / 1000 + 1);
        long restSat = coins.stream().mapToLong(FeeInput::amountSat).sum() - feeSat;
        if (restSat < Math.max(byRateSat, ShutdownScript.dustThresholdSat(script))) {
            return Optional.empty();
        }
        return Optional.of(new TransactionForm(
                coins.stream().map(coin -> new TransactionForm.Input(coin.outPoint(), Claim.REPLACEABLE)).toList(),
                List.of(new TransactionOutput(restSat, script)), 0).unsigned());
    }
}
