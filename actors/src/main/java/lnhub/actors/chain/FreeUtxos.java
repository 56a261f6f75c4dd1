package lnhub.actors.chain;

import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.UtxoWorth;

/** The wallet's UTXOs that are confirmed and not locked. */
public record FreeUtxos(List<Unspent> all) {
    public static FreeUtxos of(List<Wallet.Coin> coins) {
        return new FreeUtxos(coins.stream().filter(coin -> !coin.locked()).map(Wallet.Coin::output)
                .filter(utxo -> utxo.confirmations() > 0).toList());
    }

    /** The wallet's balance, of which only what counts for the reserve is confirmed. */
    public static CompletionStage<Wallet.Balance> forReserve(Wallet wallet) {
        return wallet.balance().thenCombine(wallet.utxos(), (balance, coins) -> new Wallet.Balance(
                of(coins).forReserveSat(balance), balance.unconfirmedSat(), balance.lockedSat(),
                balance.feeReserveSat()));
    }

    /** Those of a kind that claims spend. */
    public List<FeeInput> forClaims() {
        return all.stream().filter(utxo -> FeeCoins.isSpentByClaims(utxo.scriptPubkey()))
                .map(utxo -> new FeeInput(utxo.outPoint(), utxo.amountSat(), FeeInput.P2WPKH_WITNESS_SIZE)).toList();
    }

    public UtxoWorth worth() {
        return new UtxoWorth(forClaims());
    }

    public long sumSat() {
        return all.stream().mapToLong(Unspent::amountSat).sum();
    }

    /** Of their sum, what does not count for the reserve. */
    public long uncountedSat() {
        return sumSat() - worth().reserveSat();
    }

    /** From the balance, because that leaves out block rewards that are not mature. */
    public long forReserveSat(Wallet.Balance balance) {
        return Math.max(0, balance.confirmedSat() - uncountedSat());
    }
}
