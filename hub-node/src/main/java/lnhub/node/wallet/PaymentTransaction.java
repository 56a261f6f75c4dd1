package lnhub.node.wallet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.node.bitcoind.BitcoinRules;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * An unsigned transaction from the wallet's coins to one script, with change to the wallet. Inputs and outputs are in
 * BIP 69's order, which does not give away which output is the change; it can be replaced (BIP 125).
 */
record PaymentTransaction(FundedTransaction funded, List<OutPoint> inputs) {
    private static final int REPLACEABLE = 0xFFFFFFFD;
    private static final int MAX_SCRIPT = 10_000;
    /** A bound far above any real one (10,000 sat per virtual byte), against a slip of units. */
    static final int MAX_FEERATE_PER_KW = 2_500_000;

    Bytes32 txid() {
        return funded.txid();
    }

    /** @throws IllegalArgumentException when no transaction that the network relays can come of it */
    static void checkRequest(Bytes script, long amountSat, int feeratePerKw) {
        if (script.isEmpty() || script.length() > MAX_SCRIPT) {
            throw new IllegalArgumentException("an output script of " + script.length() + " bytes");
        }
        long dustLimitSat = BitcoinRules.dustLimitSat(script.toArray());
        if (amountSat < dustLimitSat || amountSat > BitcoinRules.MAX_MONEY_SAT) {
            throw new IllegalArgumentException("an amount of " + amountSat + " sat: must be at least "
                    + dustLimitSat + ", or it is dust, and at most all bitcoin");
        }
        if (feeratePerKw < FeeRates.FLOOR_PER_KW || feeratePerKw > MAX_FEERATE_PER_KW) {
            throw new IllegalArgumentException("a fee rate of " + feeratePerKw + " sat per 1000 weight units: must be "
                    + FeeRates.FLOOR_PER_KW + " to " + MAX_FEERATE_PER_KW);
        }
    }

    /** @param partsSat further outputs to the wallet itself @param promised as for {@link WalletKeys#takeChange} */
    static PaymentTransaction of(CoinSelection selection, List<Long> partsSat, WalletKeys keys,
            Stream<Bytes> promised, Bytes script, long amountSat) {
        List<OwnOutput> coins = new ArrayList<>(selection.coins());
        coins.sort(Comparator.comparing((OwnOutput coin) -> coin.outPoint().txid().reversed())
                .thenComparing(coin -> coin.outPoint().index()));
        TransactionOutput asked = new TransactionOutput(amountSat, script);
        List<TransactionOutput> payments = new ArrayList<>(List.of(asked));
        List<Long> changeSat = Stream.concat(Stream.of(selection.changeSat()), partsSat.stream())
                .filter(sat -> sat > 0).toList();
        Iterator<Bytes> change = keys.takeChange(changeSat.size(), promised).iterator();
        changeSat.forEach(sat -> payments.add(new TransactionOutput(sat, change.next())));
        payments.sort(Comparator.comparingLong(TransactionOutput::amountSat)
                .thenComparing(TransactionOutput::scriptPubkey));
        UnsignedTransaction tx = new UnsignedTransaction(UnsignedTransaction.DEFAULT_VERSION,
                coins.stream().map(coin -> new UnsignedTransaction.Input(coin.outPoint(), REPLACEABLE)).toList(),
                payments, 0);
        var funded = new FundedTransaction(tx.encode(), tx.txid(), payments.indexOf(asked), selection.feeSat());
        return new PaymentTransaction(funded, coins.stream().map(OwnOutput::outPoint).toList());
    }
}
