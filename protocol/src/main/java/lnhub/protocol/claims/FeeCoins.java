package lnhub.protocol.claims;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Which coins of a wallet pay the fees of claims: those kept already, then the smallest one that makes up what is
 * missing, or, if none does, the largest first. A coin counts for what is left of it after the fee of spending it: less
 * than nothing where it was kept when fees were low.
 */
public final class FeeCoins {
    /** More of any use would make a claim that is hard to relay; so poor a wallet cannot pay for claims. */
    public static final int MAX_COINS = 100;
    /** No mempool takes less. */
    private static final int LEAST_FEERATE_PER_KW = 253;

    /** What the least reserve is meant for: 25 sat per virtual byte. */
    private static final int RESERVE_FEERATE_PER_KW = 6_250;
    private static final Comparator<FeeInput> SMALLEST_FIRST = Comparator.comparingLong(FeeInput::amountSat)
            .thenComparing(coin -> coin.outPoint().txid()).thenComparing(coin -> coin.outPoint().index());

    private FeeCoins() {
    }

    /** The only kind of coin that claims spend. BIP 141: version 0 and a push of 20 bytes. */
    public static boolean isP2wpkh(Bytes script) {
        return script.length() == 22 && script.at(0) == 0 && script.at(1) == 20;
    }

    /** Of a coin, what pays for no claim: the fee of spending it, or all. */
    public static long wastedSat(Bytes script, long amountSat, int feeratePerKw) {
        long feeSat = Math.ceilDiv((long) (Claim.INPUT_WEIGHT + FeeInput.P2WPKH_WITNESS_SIZE) * feeratePerKw, 1000L);
        return isP2wpkh(script) ? Math.min(amountSat, feeSat) : amountSat;
    }

    /** Whether most of a coin is wasted: anybody can send such ones, and they do not stand for the fee reserve. */
    public static boolean isCrumb(Bytes script, long amountSat) {
        return 2 * wastedSat(script, amountSat, RESERVE_FEERATE_PER_KW) > amountSat;
    }

    /** What coins for the transaction that takes this output first are reserved for. */
    public static Bytes32 purpose(OutPoint first) {
        byte[] index = {(byte) (first.index() >>> 8), (byte) first.index()};
        return Hashes.sha256(first.txid().unsafeArray(), index);
    }

    /**
     * Whether it is the claim that coins are asked for. It may have given them back, and wait in the mempool all the
     * same: nothing but its own replacement can spend them then, so they are kept for it again.
     */
    public static boolean isFor(Bytes32 purpose, ChainTransaction waiting) {
        return purpose(waiting.inputs().getFirst().outPoint()).equals(purpose);
    }

    /**
     * Where there is less than is wanted, the claim pays a lower rate: so coins are not judged by one at which each of
     * them costs more than it is.
     *
     * @param kept already kept for the purpose, and in the chain
     * @param free neither reserved nor spent
     * @param amountSat what they are to bring if the claim pays {@code feeratePerKw}, and less in proportion
     * @return which of the free ones are needed too; none where no coin is worth its own fee
     */
    public static List<FeeInput> missing(List<FeeInput> kept, List<FeeInput> free, long amountSat, int feeratePerKw) {
        if (isEnough(kept, free, amountSat, feeratePerKw)) {
            return choose(kept, free, amountSat, feeratePerKw);
        }
        int payable = LEAST_FEERATE_PER_KW;
        int tooHigh = feeratePerKw;
        while (tooHigh - payable > 1) {
            int middle = payable + (tooHigh - payable) / 2;
            if (isEnough(kept, free, amountSat(amountSat, feeratePerKw, middle), middle)) {
                payable = middle;
            } else {
                tooHigh = middle;
            }
        }
        return choose(kept, free, amountSat(amountSat, feeratePerKw, payable), payable);
    }

    /**
     * The same for a claim that had given its coins back, and has only those again that it still spends. They may have
     * been too many for its budget: where fewer of the free ones do without them, it gets these, and can choose.
     */
    public static List<FeeInput> missingAnew(List<FeeInput> spent, List<FeeInput> free, long amountSat,
            int feeratePerKw) {
        List<FeeInput> missing = missing(spent, free, amountSat, feeratePerKw);
        List<FeeInput> instead = choose(List.of(), free, amountSat, feeratePerKw);
        return instead.size() < spent.size() + missing.size() && leftSat(instead, feeratePerKw) >= amountSat
                ? instead : missing;
    }

    private static long amountSat(long wantedSat, int wantedPerKw, int feeratePerKw) {
        return (long) Math.ceil((double) wantedSat * feeratePerKw / wantedPerKw);
    }

    /** Whether they bring so much, after the fee of spending them. */
    public static boolean isEnough(List<FeeInput> kept, List<FeeInput> free, long amountSat, int feeratePerKw) {
        return leftSat(kept, feeratePerKw) + leftSat(choose(kept, free, amountSat, feeratePerKw), feeratePerKw)
                >= amountSat;
    }

    private static List<FeeInput> choose(List<FeeInput> kept, List<FeeInput> free, long amountSat, int feeratePerKw) {
        long missingSat = amountSat - leftSat(kept, feeratePerKw);
        if (missingSat <= 0) {
            return List.of();
        }
        List<FeeInput> bySize = free.stream().filter(coin -> leftSat(coin, feeratePerKw) > 0).sorted(SMALLEST_FIRST)
                .toList();
        long alone = missingSat;
        Optional<FeeInput> enough = bySize.stream().filter(coin -> leftSat(coin, feeratePerKw) >= alone).findFirst();
        if (enough.isPresent()) {
            return List.of(enough.get());
        }
        long useful = kept.stream().filter(coin -> leftSat(coin, feeratePerKw) > 0).count();
        int room = (int) Math.max(0, MAX_COINS - useful);
        List<FeeInput> chosen = new ArrayList<>();
        for (FeeInput coin : bySize.reversed().subList(0, Math.min(room, bySize.size()))) {
            chosen.add(coin);
            missingSat -= leftSat(coin, feeratePerKw);
            if (missingSat <= 0) {
                return chosen;
            }
        }
        return chosen;
    }

    private static long leftSat(List<FeeInput> coins, int feeratePerKw) {
        return coins.stream().mapToLong(coin -> leftSat(coin, feeratePerKw)).sum();
    }

    private static long leftSat(FeeInput coin, int feeratePerKw) {
        return coin.amountSat() - Math.ceilDiv((long) coin.weight() * feeratePerKw, 1000L);
    }
}
