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
     * is left could then pay for no claim at that rate.
     *
     * @param replacedFeeSat of what waits, which is outbid (BIP 125, rules 3 and 4)
     */
    public static Optional<Bytes> of(List<FeeInput> coins, long replacedFeeSat, Bytes script, long feeratePerKw) {
        long weight = TransactionForm.overheadWeight(coins.size(), 1) + TransactionForm.outputWeight(script)
                + coins.stream().mapToLong(FeeInput::weight).sum();
        long feeSat = Math.max(Math.ceilDiv(feeratePerKw * weight, 1000),
                replacedFeeSat + ClaimTransaction.INCREMENTAL_FEERATE_PER_KW * weight / 1000 + 1);
        long restSat = coins.stream().mapToLong(FeeInput::amountSat).sum() - feeSat;
        if (restSat < Math.max(feeSat, ShutdownScript.dustThresholdSat(script))) {
            return Optional.empty();
        }
        return Optional.of(new TransactionForm(
                coins.stream().map(coin -> new TransactionForm.Input(coin.outPoint(), Claim.REPLACEABLE)).toList(),
                List.of(new TransactionOutput(restSat, script)), 0).unsigned());
    }
}
