package lnhub.actors.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.WalletApi.Coin;
import lnhub.actors.api.WalletApi.Cost;

/**
 * What a transaction would cost, with coins as the wallet takes them: the smallest that suffices alone, else the
 * largest first. What is left comes back as change, unless that would be dust.
 */
public final class SpendingCost {
    /** Of a P2WPKH output. */
    private static final long DUST_LIMIT_SAT = 294;
    private static final int CHANGE_SCRIPT_LENGTH = 22;
    /** Outpoint, empty script, sequence; then a signature of 72 bytes and the key. */
    public static final long INPUT_WEIGHT = 4 * 41 + 2 + 72 + 1 + 33;

    private final List<Integer> scriptLengths;
    private final long amountSat;
    private final int perKw;
    private final Given given;

    /** Inputs that the transaction has already. */
    public record Given(int inputs, long weight, long amountSat) {
        static final Given NOTHING = new Given(0, 0, 0);
    }

    /** @param scriptLengths of the outputs that are asked for @param amountSat of all of them */
    public SpendingCost(List<Integer> scriptLengths, long amountSat, int perKw) {
        this(scriptLengths, amountSat, perKw, Given.NOTHING);
    }

    public SpendingCost(List<Integer> scriptLengths, long amountSat, int perKw, Given given) {
        this.scriptLengths = scriptLengths;
        this.amountSat = amountSat;
        this.perKw = perKw;
        this.given = given;
    }

    public Cost with(List<Coin> coins) {
        return of(choose(coins));
    }

    /** With these and no others. */
    public Cost of(List<Coin> chosen) {
        List<Integer> withChange = new ArrayList<>(scriptLengths);
        withChange.add(CHANGE_SCRIPT_LENGTH);
        long feeSat = feeSat(chosen.size(), withChange);
        long leftSat = leftSat(chosen);
        boolean change = leftSat - feeSat >= DUST_LIMIT_SAT;
        return new Cost(change ? feeSat : leftSat, perKw, chosen.stream().map(Coin::outPoint).toList());
    }

    /** The same when one of the outputs takes all that is left. */
    public Cost withoutChange(List<Coin> chosen) {
        return new Cost(feeSat(chosen.size(), scriptLengths), perKw, chosen.stream().map(Coin::outPoint).toList());
    }

    /** For the fee and the change. */
    public long leftSat(List<Coin> chosen) {
        return given.amountSat + chosen.stream().mapToLong(Coin::amountSat).sum() - amountSat;
    }

    public List<Coin> choose(List<Coin> coins) {
        if (given.inputs > 0 && given.amountSat >= amountSat + feeSat(0, scriptLengths)) {
            return List.of();
        }
        Comparator<Coin> bySize = Comparator.comparingLong(Coin::amountSat);
        long aloneSat = amountSat - given.amountSat + feeSat(1, scriptLengths);
        Optional<Coin> alone = coins.stream().filter(coin -> coin.amountSat() >= aloneSat).min(bySize);
        if (alone.isPresent()) {
            return List.of(alone.get());
        }
        List<Coin> chosen = new ArrayList<>();
        long leftSat = leftSat(chosen);
        for (Coin coin : coins.stream().sorted(bySize.reversed()).toList()) {
            chosen.add(coin);
            leftSat += coin.amountSat();
            if (leftSat >= feeSat(chosen.size(), scriptLengths)) {
                return chosen;
            }
        }
        requireEnough(chosen);
        return chosen;
    }

    /** @throws lnhub.actors.api.NodeApi.Refused when they do not pay for all and the fee */
    public void requireEnough(List<Coin> chosen) {
        long feeSat = feeSat(Math.max(1, chosen.size()), scriptLengths);
        if (chosen.isEmpty() || leftSat(chosen) < feeSat) {
            throw Refusals.precondition("insufficient funds available to construct transaction: "
                    + (leftSat(chosen) + amountSat) + " sat are free, " + (amountSat + feeSat) + " are needed");
        }
    }

    private long feeSat(int inputs, List<Integer> scripts) {
        long outputs = scripts.stream().mapToLong(length -> 8 + countSize(length) + length).sum();
        long size = 4 + countSize(inputs + given.inputs) + countSize(scripts.size()) + outputs + 4;
        return Math.ceilDiv((size * 4 + 2 + inputs * INPUT_WEIGHT + given.weight) * perKw, 1000L);
    }

    private static int countSize(int value) {
        return value < 0xfd ? 1 : 3;
    }
}
