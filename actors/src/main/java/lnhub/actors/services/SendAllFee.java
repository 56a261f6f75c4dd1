package lnhub.actors.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.FreeUtxos;
import lnhub.actors.chain.SpendingLimits;
import lnhub.actors.chain.Unspent;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.transactions.CoinChoice;

/**
 * Checks the fee of paying all that the wallet may spend. The wallet checks it too, but knows only the amount that is
 * left at this feerate, so it would name too low a one.
 *
 * @param leastSat the least that must arrive
 */
public record SendAllFee(int scriptLength, long leastSat, CoinChoice choice) {

    /** Fails with a refusal that names the highest feerate that would do. If none does, the wallet tells why. */
    public CompletionStage<Wallet.Balance> checkedBalance(Wallet wallet, int feeratePerKw) {
        return wallet.balance().thenCombine(wallet.utxos(), (balance, coins) -> {
            List<Unspent> payers = FreeUtxos.of(coins).all().stream()
                    .filter(utxo -> choice.allows(utxo.outPoint(), utxo.confirmations()))
                    .sorted(Comparator.comparingLong(Unspent::amountSat).reversed()).toList();
            if (!wouldDo(payers, balance, feeratePerKw) && wouldDo(payers, balance, FeeRates.FLOOR_PER_KW)) {
                throw Refusals.invalid(
                        SpendingLimits.feeTakesAll(feeratePerKw, perKw -> wouldDo(payers, balance, perKw)));
            }
            return balance;
        });
    }

    private boolean wouldDo(List<Unspent> payers, Wallet.Balance balance, int perKw) {
        boolean chosen = !choice.coins().isEmpty();
        long mostSat = chosen ? Long.MAX_VALUE : balance.confirmedSat() - balance.feeReserveSat();
        List<Unspent> inputs = new ArrayList<>();
        long sumSat = 0;
        for (Unspent payer : payers) {
            if (chosen || sumSat < mostSat && SpendingCost.isWorthSpending(payer, perKw)) {
                inputs.add(payer);
                sumSat += payer.amountSat();
            }
        }
        List<Integer> scripts = sumSat > mostSat ? List.of(scriptLength, SpendingCost.CHANGE_SCRIPT_LENGTH)
                : List.of(scriptLength);
        long feeSat = new SpendingCost(scripts, 0, perKw).feeWithoutChangeSat(inputs);
        long movedSat = Math.min(sumSat, mostSat) - feeSat;
        return movedSat >= leastSat && feeSat < movedSat;
    }
}
