package lnhub.node.wallet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.transactions.OutPoint;

/**
 * Which coins pay. The smallest one that suffices alone, so that large coins stay whole for large channels and few
 * transactions wait for the same change; if none does, the largest first.
 *
 * @param feeSat    all that is not paid or given back
 * @param changeSat 0 for no change output
 */
record CoinSelection(List<WalletLedger.OwnOutput> coins, long feeSat, long changeSat) {
    /** Below this a P2WPKH output is dust: mempools refuse it, and it goes to the fee. */
    static final long DUST_LIMIT_SAT = 294;
    static final int P2WPKH_SCRIPT_LENGTH = 22;
    private static final int MAX_COINS = 500;
    /** With change in a hundred parts that is below the 400,000 weight units that mempools take. */
    private static final int MAX_CHOSEN = 1_400;
    /** Outpoint, empty script, sequence; then a 72-byte signature (low s, with its hash type) and the key. */
    private static final long INPUT_WEIGHT = 4 * 41 + 2 + 72 + 1 + 33;

    /**
     * @param free   what can be spent now
     * @param payers those of them that may pay
     * @param all    whether all of these do, since somebody has chosen them
     */
    record Purse(List<WalletLedger.OwnOutput> free, List<WalletLedger.OwnOutput> payers, boolean all) {
    }

    /**
     * @param keptSat what must be left, the change included: or a wallet with one coin could never use it
     * @throws InsufficientFunds when all of them, or the 500 largest, are not enough
     */
    static CoinSelection select(Purse purse, long amountSat, int scriptLength, int feeratePerKw, long keptSat) {
        long mostSat = mostSat(purse, keptSat);
        long neededSat;
        try {
            CoinSelection selection = purse.all ? all(purse.payers, amountSat, scriptLength, feeratePerKw)
                    : sparingReserve(purse, amountSat, scriptLength, feeratePerKw, keptSat);
            neededSat = amountSat + selection.feeSat;
            if (mostSat >= neededSat) {
                return selection;
            }
        } catch (InsufficientFunds insufficient) {
            neededSat = insufficient.neededSat();
        }
        throw lacking(neededSat, sumSat(purse.payers), mostSat, keptSat);
    }

    private static CoinSelection sparingReserve(
            Purse purse, long amountSat, int scriptLength, int feeratePerKw, long keptSat) {
        Set<OutPoint> reserve = FeeCoinSelection.reserve(FeeCoinSelection.of(purse.free.stream()
                .filter(coin -> !FeeCoins.isCrumb(coin.output().scriptPubkey(), coin.amountSat())).toList()), keptSat);
        try {
            return select(purse.payers.stream().filter(coin -> !reserve.contains(coin.outPoint())).toList(), amountSat,
                    scriptLength, feeratePerKw);
        } catch (InsufficientFunds withoutReserve) {
            return select(purse.payers, amountSat, scriptLength, feeratePerKw);
        }
    }

    private static long mostSat(Purse purse, long keptSat) {
        return sumSat(purse.free.stream().filter(coin -> keptSat == 0
                || !FeeCoins.isCrumb(coin.output().scriptPubkey(), coin.amountSat())).toList()) - keptSat;
    }

    /**
     * For the final transaction, whose fee has grown by splitting the change.
     *
     * @throws InsufficientFunds when less than {@code keptSat} would be left
     */
    CoinSelection keeping(Purse purse, long amountSat, long keptSat) {
        long mostSat = mostSat(purse, keptSat);
        if (amountSat + feeSat > mostSat) {
            throw new InsufficientFunds(amountSat + feeSat, mostSat, keptSat);
        }
        return this;
    }

    /** The reserve is named only where it is what is in the way. @param mostSat all coins without it */
    static InsufficientFunds lacking(long neededSat, long payersSat, long mostSat, long keptSat) {
        return payersSat <= mostSat ? new InsufficientFunds(neededSat, payersSat)
                : new InsufficientFunds(neededSat, Math.max(0, mostSat), keptSat);
    }

    private static long sumSat(List<WalletLedger.OwnOutput> coins) {
        return coins.stream().mapToLong(WalletLedger.OwnOutput::amountSat).sum();
    }

    private static CoinSelection all(
            List<WalletLedger.OwnOutput> coins, long amountSat, int scriptLength, int feeratePerKw) {
        if (coins.size() > MAX_CHOSEN) {
            throw new IllegalArgumentException("at most " + MAX_CHOSEN + " coins pay at once, got " + coins.size());
        }
        long totalSat = sumSat(coins);
        long neededSat = amountSat + feeSat(coins.size(), feeratePerKw, scriptLength);
        if (totalSat < neededSat) {
            throw new InsufficientFunds(neededSat, totalSat);
        }
        return withChange(coins, totalSat, amountSat, scriptLength, feeratePerKw);
    }

    private static CoinSelection select(
            List<WalletLedger.OwnOutput> available, long amountSat, int scriptLength, int feeratePerKw) {
        Comparator<WalletLedger.OwnOutput> bySize = Comparator
                .comparingLong(WalletLedger.OwnOutput::amountSat)
                .thenComparing(coin -> coin.outPoint().txid()).thenComparing(coin -> coin.outPoint().index());
        long aloneSat = amountSat + feeSat(1, feeratePerKw, scriptLength);
        Optional<WalletLedger.OwnOutput> alone =
                available.stream().filter(coin -> coin.amountSat() >= aloneSat).min(bySize);
        List<WalletLedger.OwnOutput> chosen = new ArrayList<>();
        if (alone.isPresent()) {
            chosen.add(alone.get());
            return withChange(chosen, alone.get().amountSat(), amountSat, scriptLength, feeratePerKw);
        }
        long totalSat = 0;
        List<WalletLedger.OwnOutput> useful = available.stream()
                .filter(coin -> coin.amountSat() > INPUT_WEIGHT * feeratePerKw / 1000).toList();
        for (WalletLedger.OwnOutput coin : useful.stream().sorted(bySize.reversed()).limit(MAX_COINS).toList()) {
            chosen.add(coin);
            totalSat += coin.amountSat();
            if (totalSat >= amountSat + feeSat(chosen.size(), feeratePerKw, scriptLength)) {
                return withChange(chosen, totalSat, amountSat, scriptLength, feeratePerKw);
            }
        }
        // Who sends all takes off what is missing. Coins that cost more than they bring count as nothing, not as less.
        throw new InsufficientFunds(amountSat + feeSat(Math.max(chosen.size(), 1), feeratePerKw, scriptLength)
                + sumSat(available) - sumSat(useful), sumSat(available));
    }

    /** With these outputs to the wallet itself, taken from the change. */
    CoinSelection without(List<Long> partsSat, int feeratePerKw) {
        long moreFeeSat = SplitChange.costSat(partsSat.size(), feeratePerKw);
        return new CoinSelection(coins, feeSat + moreFeeSat,
                changeSat - moreFeeSat - partsSat.stream().mapToLong(Long::longValue).sum());
    }

    /** Without change. */
    static long leastFeeSat(int coins, int scriptLength, int feeratePerKw) {
        return feeSat(coins, feeratePerKw, scriptLength);
    }

    private static CoinSelection withChange(
            List<WalletLedger.OwnOutput> coins, long totalSat, long amountSat, int scriptLength, int feeratePerKw) {
        long feeSat = feeSat(coins.size(), feeratePerKw, scriptLength, P2WPKH_SCRIPT_LENGTH);
        long changeSat = totalSat - amountSat - feeSat;
        return changeSat >= DUST_LIMIT_SAT ? new CoinSelection(coins, feeSat, changeSat)
                : new CoinSelection(coins, totalSat - amountSat, 0);
    }

    private static long feeSat(int inputs, int feeratePerKw, int... scriptLengths) {
        long outputsSize = 0;
        for (int length : scriptLengths) {
            outputsSize += 8 + varIntSize(length) + length;
        }
        long size = 4 + varIntSize(inputs) + varIntSize(scriptLengths.length) + outputsSize + 4;
        return Math.ceilDiv((size * 4 + 2 + inputs * INPUT_WEIGHT) * feeratePerKw, 1000L);
    }

    private static int varIntSize(int value) {
        return value < 0xfd ? 1 : 3;
    }
}
