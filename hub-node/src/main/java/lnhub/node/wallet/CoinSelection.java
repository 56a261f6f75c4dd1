package lnhub.node.wallet;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import lnhub.actors.chain.FeeRates;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.actors.chain.SpendingLimits;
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
    /** With change in a hundred parts that is below the 400,000 weight units that mempools take. */
    private static final int MAX_CHOSEN = 1_400;

    /**
     * @param free   what can be spent now
     * @param payers those of them that may pay
     * @param all    whether all of these do, since somebody has chosen them
     */
    record Purse(List<WalletLedger.OwnOutput> free, List<WalletLedger.OwnOutput> payers, boolean all) {
    }

    /**
     * @param keptSat what must be left, the change included: or a wallet with one coin could never use it
     * @throws InsufficientFunds when all of them are not enough
     * @throws IllegalArgumentException beyond the {@link SpendingLimits}
     */
    static CoinSelection select(Purse purse, long amountSat, int scriptLength, int feeratePerKw, long keptSat) {
        IntPredicate wouldDo = perKw -> {
            try {
                return affordable(purse, amountSat, scriptLength, perKw, keptSat).feeSat < amountSat;
            } catch (InsufficientFunds | IllegalArgumentException refused) {
                return false;
            }
        };
        try {
            CoinSelection selection = affordable(purse, amountSat, scriptLength, feeratePerKw, keptSat);
            if (selection.feeSat < amountSat) {
                return selection;
            }
        } catch (InsufficientFunds insufficient) {
            if (leastFeeSat(1, scriptLength, feeratePerKw) < amountSat || !wouldDo.test(FeeRates.FLOOR_PER_KW)) {
                throw insufficient;
            }
        }
        throw new IllegalArgumentException(SpendingLimits.feeTakesAll(feeratePerKw, wouldDo));
    }

    private static CoinSelection affordable(
            Purse purse, long amountSat, int scriptLength, int feeratePerKw, long keptSat) {
        CoinSelection selection;
        try {
            selection = purse.all ? all(purse.payers, amountSat, scriptLength, feeratePerKw)
                    : sparingReserve(purse, amountSat, scriptLength, feeratePerKw, keptSat);
        } catch (InsufficientFunds insufficient) {
            SpendingLimits.requireUsableReserve(FeeCoinSelection.of(purse.free), keptSat);
            throw lacking(insufficient.neededSat(), sumSat(purse.payers), sumSat(purse.free) - keptSat, keptSat);
        }
        return selection.keeping(purse, amountSat, keptSat);
    }

    private static CoinSelection sparingReserve(
            Purse purse, long amountSat, int scriptLength, int feeratePerKw, long keptSat) {
        Set<OutPoint> reserve = FeeCoinSelection.reserve(FeeCoinSelection.of(purse.free), keptSat);
        try {
            return select(purse.payers.stream().filter(coin -> !reserve.contains(coin.outPoint())).toList(), amountSat,
                    scriptLength, feeratePerKw);
        } catch (InsufficientFunds withoutReserve) {
            return select(purse.payers, amountSat, scriptLength, feeratePerKw);
        } catch (IllegalArgumentException tooManyInputs) {
            try {
                return select(purse.payers, amountSat, scriptLength, feeratePerKw).keeping(purse, amountSat, keptSat);
            } catch (InsufficientFunds reserveInTheWay) {
                throw tooManyInputs;
            }
        }
    }

    /**
     * Also for the final transaction, whose fee has grown by splitting the change.
     *
     * @throws InsufficientFunds when less than {@code keptSat} would be left
     */
    CoinSelection keeping(Purse purse, long amountSat, long keptSat) {
        FeeCoinSelection.requireReserveLeft(FeeCoinSelection.of(purse.free),
                coins.stream().map(WalletLedger.OwnOutput::outPoint).collect(Collectors.toSet()), sumSat(coins),
                amountSat + feeSat, keptSat);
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
        long neededSat = amountSat + feeSat(coins, feeratePerKw, scriptLength);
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
        Optional<WalletLedger.OwnOutput> alone = available.stream()
                .filter(coin -> coin.amountSat() >= amountSat + feeSat(List.of(coin), feeratePerKw, scriptLength))
                .min(bySize);
        if (alone.isPresent()) {
            return withChange(List.of(alone.get()), alone.get().amountSat(), amountSat, scriptLength, feeratePerKw);
        }
        List<WalletLedger.OwnOutput> useful = available.stream()
                .filter(coin -> coin.amountSat() > weight(coin) * feeratePerKw / 1000).sorted(bySize.reversed())
                .toList();
        long totalSat = 0;
        long weight = 0;
        for (int count = 1; count <= useful.size(); count++) {
            totalSat += useful.get(count - 1).amountSat();
            weight += weight(useful.get(count - 1));
            if (totalSat >= amountSat + feeSat(count, weight, feeratePerKw, scriptLength)) {
                if (count > SpendingLimits.MAX_INPUTS) {
                    throw new IllegalArgumentException(SpendingLimits.tooManyInputs());
                }
                return withChange(useful.subList(0, count), totalSat, amountSat, scriptLength, feeratePerKw);
            }
        }
        // Who sends all takes off what is missing. Coins that cost more than they bring count as nothing, not as less.
        throw new InsufficientFunds(amountSat + sumSat(available) - totalSat + (useful.isEmpty()
                ? leastFeeSat(1, scriptLength, feeratePerKw) : feeSat(useful, feeratePerKw, scriptLength)),
                sumSat(available));
    }

    /** With these outputs to the wallet itself, taken from the change. */
    CoinSelection without(List<Long> partsSat, int feeratePerKw) {
        long moreFeeSat = SplitChange.costSat(partsSat.size(), feeratePerKw);
        return new CoinSelection(coins, feeSat + moreFeeSat,
                changeSat - moreFeeSat - partsSat.stream().mapToLong(Long::longValue).sum());
    }

    /** Of so many P2WPKH inputs, without change. */
    static long leastFeeSat(int coins, int scriptLength, int feeratePerKw) {
        return feeSat(coins, coins * SpendingLimits.P2WPKH_WEIGHT, feeratePerKw, scriptLength);
    }

    private static CoinSelection withChange(
            List<WalletLedger.OwnOutput> coins, long totalSat, long amountSat, int scriptLength, int feeratePerKw) {
        long feeSat = feeSat(coins, feeratePerKw, scriptLength, P2WPKH_SCRIPT_LENGTH);
        long changeSat = totalSat - amountSat - feeSat;
        return changeSat >= DUST_LIMIT_SAT ? new CoinSelection(coins, feeSat, changeSat)
                : new CoinSelection(coins, totalSat - amountSat, 0);
    }

    private static long weight(WalletLedger.OwnOutput coin) {
        return SpendingLimits.inputWeight(coin.output().scriptPubkey());
    }

    private static long feeSat(List<WalletLedger.OwnOutput> coins, int feeratePerKw, int... scriptLengths) {
        return feeSat(coins.size(), coins.stream().mapToLong(CoinSelection::weight).sum(), feeratePerKw, scriptLengths);
    }

    private static long feeSat(int inputs, long inputsWeight, int feeratePerKw, int... scriptLengths) {
        long outputsSize = 0;
        for (int length : scriptLengths) {
            outputsSize += 8 + varIntSize(length) + length;
        }
        long size = 4 + varIntSize(inputs) + varIntSize(scriptLengths.length) + outputsSize + 4;
        return Math.ceilDiv((size * 4 + 2 + inputsWeight) * feeratePerKw, 1000L);
    }

    private static int varIntSize(int value) {
        return value < 0xfd ? 1 : 3;
    }
}
