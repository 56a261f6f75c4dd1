package lnhub.actors.services;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import lnhub.actors.api.Refused;
import lnhub.actors.chain.SpendingLimits;
import lnhub.actors.chain.Unspent;

/**
 * What a transaction would cost, with coins as the wallet takes them: the smallest that suffices alone, else the
 * largest first. What is left comes back as change, unless that would be dust.
 */
public final class SpendingCost {
    /** Of a P2WPKH output. */
    private static final long DUST_LIMIT_SAT = 294;
    static final int CHANGE_SCRIPT_LENGTH = 22;

    private final List<Integer> scriptLengths;
    private final long amountSat;
    private final int perKw;
    private final Given given;
    private final long leastInputWeight;

    /** Inputs that the transaction has already. */
    public record Given(int inputs, long weight, long amountSat) {
        static final Given NOTHING = new Given(0, 0, 0);
    }

    /** @param scriptLengths of the outputs that are asked for @param amountSat of all of them */
    public SpendingCost(List<Integer> scriptLengths, long amountSat, int perKw) {
        this(scriptLengths, amountSat, perKw, Given.NOTHING);
    }

    public SpendingCost(List<Integer> scriptLengths, long amountSat, int perKw, Given given) {
        this(scriptLengths, amountSat, perKw, given, 0);
    }

    private SpendingCost(List<Integer> scriptLengths, long amountSat, int perKw, Given given, long leastInputWeight) {
        this.leastInputWeight = leastInputWeight;
        this.scriptLengths = scriptLengths;
        this.amountSat = amountSat;
        this.perKw = perKw;
        this.given = given;
    }

    /** The same where a taproot input must pay as much as a P2WPKH one. */
    public SpendingCost asP2wpkh() {
        return new SpendingCost(scriptLengths, amountSat, perKw, given, SpendingLimits.P2WPKH_WEIGHT);
    }

    static boolean isWorthSpending(Unspent coin, int perKw) {
        return coin.amountSat() > SpendingLimits.inputWeight(coin.scriptPubkey()) * perKw / 1000;
    }

    /** With these inputs and no others. Change that would be dust goes to the fee. */
    public long feeWithChangeSat(List<Unspent> chosen) {
        List<Integer> withChange = new ArrayList<>(scriptLengths);
        withChange.add(CHANGE_SCRIPT_LENGTH);
        long feeSat = feeSat(chosen, withChange);
        long leftSat = leftSat(chosen);
        return leftSat - feeSat >= DUST_LIMIT_SAT ? feeSat : leftSat;
    }

    /** The same when one of the outputs takes all that is left. */
    public long feeWithoutChangeSat(List<Unspent> chosen) {
        return feeSat(chosen, scriptLengths);
    }

    /** For the fee and the change. */
    public long leftSat(List<Unspent> chosen) {
        return given.amountSat + chosen.stream().mapToLong(Unspent::amountSat).sum() - amountSat;
    }

    public List<Unspent> choose(List<Unspent> coins) {
        if (given.inputs > 0 && given.amountSat >= amountSat + feeSat(List.of(), scriptLengths)) {
            return List.of();
        }
        Comparator<Unspent> bySize = Comparator.comparingLong(Unspent::amountSat);
        Optional<Unspent> alone = coins.stream()
                .filter(coin -> leftSat(List.of(coin)) >= feeSat(List.of(coin), scriptLengths)).min(bySize);
        if (alone.isPresent()) {
            return List.of(alone.get());
        }
        List<Unspent> chosen = new ArrayList<>();
        long leftSat = leftSat(chosen);
        long weight = 0;
        for (Unspent coin : coins.stream().filter(each -> isWorthSpending(each, perKw)).sorted(bySize.reversed())
                .toList()) {
            chosen.add(coin);
            leftSat += coin.amountSat();
            weight += weight(coin);
            if (leftSat >= feeSat(chosen.size(), weight, scriptLengths)) {
                Refusals.check(chosen.size() <= SpendingLimits.MAX_INPUTS, SpendingLimits.tooManyInputs());
                return chosen;
            }
        }
        throw insufficient(coins);
    }

    /** @throws lnhub.actors.api.Refused when they do not pay for all and the fee */
    public void requireEnough(List<Unspent> chosen) {
        if (chosen.isEmpty() || leftSat(chosen) < feeSat(chosen, scriptLengths)) {
            throw insufficient(chosen);
        }
    }

    /** With one input and without change. */
    public long leastFeeSat() {
        return feeSat(1, SpendingLimits.P2WPKH_WEIGHT, scriptLengths);
    }

    private Refused insufficient(List<Unspent> coins) {
        return Refusals.precondition("insufficient funds available to construct transaction: "
                + (leftSat(coins) + amountSat) + " sat are free, "
                + (amountSat + (coins.isEmpty() ? leastFeeSat() : feeSat(coins, scriptLengths))) + " are needed");
    }

    private long weight(Unspent coin) {
        return Math.max(leastInputWeight, SpendingLimits.inputWeight(coin.scriptPubkey()));
    }

    private long feeSat(List<Unspent> inputs, List<Integer> scripts) {
        return feeSat(inputs.size(), inputs.stream().mapToLong(this::weight).sum(), scripts);
    }

    private long feeSat(int inputs, long inputsWeight, List<Integer> scripts) {
        long outputs = scripts.stream().mapToLong(length -> 8 + countSize(length) + length).sum();
        long size = 4 + countSize(inputs + given.inputs) + countSize(scripts.size()) + outputs + 4;
        return Math.ceilDiv((size * 4 + 2 + inputsWeight + given.weight) * perKw, 1000L);
    }

    private static int countSize(int value) {
        return value < 0xfd ? 1 : 3;
    }
}
