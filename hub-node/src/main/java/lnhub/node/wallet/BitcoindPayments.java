package lnhub.node.wallet;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import lnhub.actors.chain.ChosenCoins;
import lnhub.actors.chain.SpendingLimits;
import lnhub.actors.chain.Unspent;
import lnhub.node.bitcoind.RpcError;
import lnhub.node.wallet.BitcoindWalletRpc.Listed;
import lnhub.node.wallet.BitcoindWalletRpc.Made;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeCoins;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;

/** Has bitcoind's wallet make transactions from coins that are free, and keeps the reserve for fees out of them. */
final class BitcoindPayments {
    /** What bitcoind says when the coins do not suffice, those of its choice or those that it was told. */
    private static final List<String> SHORT = List.of("nsufficient funds", "preselected coins total amount");
    /** And when it would take more of them than a standard transaction has room for. */
    private static final List<String> TOO_HEAVY = List.of("maximum weight", "too large");
    private static final long WEIGHT_PER_VBYTE = 4;

    private final BitcoindWalletRpc rpc;
    private final BitcoindLocks locks;
    private final LongSupplier feeReserve;
    private final Predicate<String> promised;
    /** Addresses for change that are not known to have been paid. */
    private final List<String> unpaid = new ArrayList<>();

    /** @param promised whether a transaction that the wallet keeps pays to an address */
    BitcoindPayments(BitcoindWalletRpc rpc, BitcoindLocks locks, LongSupplier feeReserve, Predicate<String> promised) {
        this.rpc = rpc;
        this.locks = locks;
        this.feeReserve = feeReserve;
        this.promised = promised;
    }

    /** @param address of the script */
    record Order(Bytes script, String address, long amountSat, int feeratePerKw, CoinChoice coins) {
        /** What bitcoind asks for besides the amount: it counts in whole virtual bytes. */
        private long leastFeeSat(int inputs) {
            return CoinSelection.leastFeeSat(Math.max(1, inputs), script.length(), feeratePerKw)
                    + Math.ceilDiv(WEIGHT_PER_VBYTE * feeratePerKw, 1000L);
        }

        /** @param belowSat what the fee must stay below at the feerate that the refusal names */
        private void requireFeeBelowAmount(long feeSat, long belowSat) {
            if (feeSat >= amountSat) {
                throw new IllegalArgumentException(SpendingLimits.feeTakesAll(feeratePerKw,
                        perKw -> Math.ceilDiv(feeSat * perKw, feeratePerKw) < belowSat));
            }
        }

        private CoinChoice from(Collection<OutPoint> chosen) {
            return new CoinChoice(List.copyOf(chosen), coins.leastConfirmations());
        }
    }

    /** From coins that are free; a second time when it turns out that they are not. Nothing is locked yet. */
    Made make(Order order) throws InterruptedException {
        for (int attempt = 0; attempt < 2; attempt++) {
            locks.setForPayment();
            Made made = withinReserve(order);
            if (locks.overlooked(spent(made)).isEmpty()) {
                return made;
            }
        }
        throw new IllegalStateException("bitcoind's wallet spends reserved coins: does another program use it?");
    }

    /**
     * A wallet that is older than the hub may have other coins. A miner could give a transaction that spends one
     * another id, for which the peer has signed no commitment (BOLT 2, "The funding_created Message").
     */
    static void requireSegwit(ChainTransaction funding) {
        funding.inputs().stream().filter(input -> input.witness().isEmpty()).findFirst().ifPresent(input -> {
            throw new IllegalArgumentException("coin " + input.outPoint().txid().reversed() + ":"
                    + input.outPoint().index() + " is not segwit, and a channel that it pays for could be lost: send"
                    + " it to a new address of the wallet first");
        });
    }

    private static Set<OutPoint> spent(Made made) {
        Set<OutPoint> spent = new HashSet<>();
        ChainTransaction.parse(made.rawTransaction()).inputs().forEach(input -> spent.add(input.outPoint()));
        return spent;
    }

    /** bitcoind spends a coin that is named to it even when it is locked: so that is asked first. */
    private List<Listed> payers(CoinChoice choice, List<Listed> confirmed) throws InterruptedException {
        if (!choice.coins().isEmpty()) {
            ChosenCoins.check(choice, rpc.unlocked(true).stream().map(coin -> new Unspent(coin.outPoint(),
                    coin.amountSat(), coin.script(), 0, coin.confirmations())).toList(), rpc.locked());
        }
        return ChosenCoins.all(choice, confirmed.stream()
                .filter(coin -> choice.allows(coin.outPoint(), coin.confirmations())).toList());
    }

    /**
     * As {@link CoinSelection} chooses. bitcoind draws at random: it would take dozens of the reserve's coins out of
     * their blocks, and pay for splitting them anew.
     *
     * @return none where the reserve may be kept only if coins of other kinds pay
     */
    private static List<OutPoint> few(Order order, List<Listed> confirmed, List<Listed> payers, long keptSat) {
        List<Listed> bySize = payers.stream().filter(coin -> !FeeCoins.isCrumb(coin.script(), coin.amountSat()))
                .sorted(Comparator.comparingLong(Listed::amountSat)).toList();
        if (sumSat(bySize) - keptSat < order.amountSat + order.leastFeeSat(1)) {
            return List.of();
        }
        Set<OutPoint> reserve = FeeCoinSelection.reserve(forClaims(confirmed), keptSat);
        List<Listed> others = bySize.stream().filter(coin -> !reserve.contains(coin.outPoint())).toList();
        return fewOf(order, sumSat(others) >= order.amountSat + order.leastFeeSat(others.size()) ? others : bySize);
    }

    private static List<OutPoint> fewOf(Order order, List<Listed> bySize) {
        Optional<Listed> alone = bySize.stream()
                .filter(coin -> coin.amountSat() >= order.amountSat + order.leastFeeSat(1)).findFirst();
        List<OutPoint> chosen = new ArrayList<>();
        long chosenSat = 0;
        for (Listed coin : alone.map(List::of).orElseGet(bySize::reversed)) {
            if (chosenSat < order.amountSat + order.leastFeeSat(chosen.size())) {
                chosen.add(coin.outPoint());
                chosenSat += coin.amountSat();
            }
        }
        return chosen;
    }

    private static long sumSat(List<Listed> coins) {
        return coins.stream().mapToLong(Listed::amountSat).sum();
    }

    private static List<FeeInput> forClaims(List<Listed> coins) {
        return coins.stream().filter(coin -> FeeCoins.isSpentByClaims(coin.script()))
                .map(coin -> FeeCoinSelection.of(coin.outPoint(), coin.amountSat())).toList();
    }

    /** The fee reserve is kept by not taking what was made: nothing is locked yet, so nothing has happened. */
    private Made withinReserve(Order order) throws InterruptedException {
        List<Listed> confirmed = rpc.unlocked(false).stream().filter(coin -> coin.confirmations() > 0).toList();
        List<Listed> payers = payers(order.coins, confirmed);
        long keptSat = FeeCoinSelection.isConsolidation(order.coins, payers.stream().mapToLong(Listed::amountSat))
                && rpc.isOwn(order.script) ? 0 : feeReserve.getAsLong();
        String change = changeAddress();
        try {
            boolean any = order.coins.coins().isEmpty();
            CoinChoice coins = any && keptSat > 0 ? order.from(few(order, confirmed, payers, keptSat)) : order.coins;
            Made made = rpc.make(Map.of(order.address, order.amountSat), change, order.feeratePerKw, coins, any);
            order.requireFeeBelowAmount(made.feeSat(), order.amountSat);
            if (keptSat == 0) {
                return made;
            }
            requireReserveLeft(made, order, confirmed, keptSat);
            Made last = split(made, change, confirmed, order);
            requireReserveLeft(last, order, confirmed, keptSat);
            return last;
        } catch (RpcError error) {
            if (TOO_HEAVY.stream().anyMatch(error.getMessage()::contains)) {
                throw new IllegalArgumentException(SpendingLimits.tooManyInputs(), error);
            }
            if (SHORT.stream().noneMatch(error.getMessage()::contains)) {
                throw error;
            }
        }
        SpendingLimits.requireUsableReserve(forClaims(confirmed), keptSat);
        long mostSat = sumSat(confirmed) - keptSat;
        long spareSat = Math.min(sumSat(payers), mostSat) - order.amountSat;
        if (spareSat > 0) {
            order.requireFeeBelowAmount(order.leastFeeSat(1), Math.min(spareSat, order.amountSat));
        }
        throw CoinSelection.lacking(order.amountSat + order.leastFeeSat(payers.size()), sumSat(payers), mostSat,
                keptSat);
    }

    private static void requireReserveLeft(Made made, Order order, List<Listed> confirmed, long keptSat) {
        Set<OutPoint> spent = spent(made);
        FeeCoinSelection.requireReserveLeft(forClaims(confirmed), spent,
                sumSat(confirmed.stream().filter(coin -> spent.contains(coin.outPoint())).toList()),
                order.amountSat + made.feeSat(), keptSat);
    }

    /** That of a transaction that came to nothing is taken again: a backup looks past only so many unpaid ones. */
    private String changeAddress() throws InterruptedException {
        for (String address : List.copyOf(unpaid)) {
            if (rpc.isPaid(address)) {
                unpaid.remove(address);
            } else if (!promised.test(address)) {
                return address;
            }
        }
        unpaid.add(rpc.newChangeAddress());
        return unpaid.getLast();
    }

    private Made split(Made whole, String change, List<Listed> confirmed, Order order) throws InterruptedException {
        Set<OutPoint> spent = spent(whole);
        long changeSat = sumSat(confirmed.stream().filter(coin -> spent.contains(coin.outPoint())).toList())
                - order.amountSat - whole.feeSat();
        List<Long> partsSat = SplitChange.parts(changeSat, confirmed.stream()
                .filter(coin -> !spent.contains(coin.outPoint())).mapToLong(Listed::amountSat),
                feeReserve.getAsLong(), order.feeratePerKw);
        if (partsSat.isEmpty()) {
            return whole;
        }
        Map<String, Long> outputs = new LinkedHashMap<>(Map.of(order.address, order.amountSat));
        // With new ones, ten openings that come to nothing would leave a gap that no backup looks past.
        List<String> addresses = new ArrayList<>(rpc.closingAddresses(partsSat.size()));
        partsSat.forEach(partSat -> outputs.putIfAbsent(addresses.removeLast(), partSat));
        return rpc.make(outputs, change, order.feeratePerKw, order.from(spent), false);
    }
}
