package lnhub.protocol.channel.scenarios;

import lnhub.protocol.channel.simulation.Schedule;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.transactions.CommitmentFormat;

/** Draws a scenario from a seed: inside the bounds of the promise, with just the reserve, or outside them. */
public final class RandomScenarios {
    /** Wallets of earlier releases have UTXOs as small as this. */
    private static final int FORMER_UNIT_SAT = 50_000;
    private static final int DEFAULT_SLOTS = 240;
    /** So much that the forwards stay within the share of a channel that one peer may take. */
    private static final long HUB_SAT = 200_000_000;

    private final Schedule dice;
    private final Scenario scenario = new Scenario();
    /** F, or the lower feerate for which the wallet is sized; in sat/vB. */
    public final int rate;
    private final int slots;
    private final boolean zeroFee;
    private boolean hasSmallHtlcs;

    private RandomScenarios(long seed, CommitmentFormat format) {
        zeroFee = !format.funderPaysFee();
        dice = new Schedule(seed, false);
        // The default slots are slow to sign, so few seeds have them: with the default reserve, or a smaller wallet.
        boolean defaults = seed % 40 == 39;
        rate = (int) (defaults ? dice.pick(100, 28, 6) : dice.pick(100, 100, 100, 40, 15));
        // A cheater needs one more slot, for the payment that revokes its commitment.
        slots = defaults ? Math.min(DEFAULT_SLOTS, format.maxHtlcs() - 1) : (int) dice.pick(4, 4, 4, 12, 12, 50);
    }

    public Scenario scenario() {
        return scenario;
    }

    public static RandomScenarios inside(long seed, CommitmentFormat format) {
        RandomScenarios drawn = new RandomScenarios(seed, format);
        drawn.channels();
        drawn.wallet(SweepPromise.reserveSat(drawn.rate * 250L, drawn.scenario.channels.size(), drawn.slots));
        if (seed % 20 == 7) {
            drawn.scenario.channels.forEach(plan -> plan.hubCloses(Scenario.NEVER).breach(1).peerPaysForIt());
            drawn.hasSmallHtlcs = true;
            drawn.scenario.away(1, 72);
        } else {
            drawn.troubles(6, 2);
        }
        drawn.market(drawn.rate);
        return drawn;
    }

    /** A short wallet, spikes, long outages, deeper reorganisations and pins. */
    public static RandomScenarios outside(long seed, CommitmentFormat format) {
        RandomScenarios drawn = new RandomScenarios(seed, format);
        drawn.channels();
        drawn.wallet(drawn.dice.pick(5_000, 60_000, 300_000, 5_000_000));
        drawn.market((int) drawn.dice.pick(100, 500, 2_000));
        drawn.troubles(100, 4);
        for (ChannelPlan plan : drawn.scenario.channels) {
            if (drawn.dice.percent(25)) {
                plan.peerPins(drawn.dice.pick(5_000, 100_000, 2_000_000));
            } else if (drawn.dice.percent(20)) {
                plan.peerPinsUnseen();
            }
        }
        return drawn;
    }

    private void channels() {
        for (int count = 1 + dice.below(SweepPromise.CLOSES); count > 0; count--) {
            scenario.channel(this::channel);
        }
    }

    /** Peers may agree on one expiry for all, so that everything is due at once. */
    private ChannelPlan channel(ChannelPlan plan) {
        int claims = Math.min(2 * slots, (int) dice.pick(1, 2, 4, 8, SweepPromise.HTLCS_PER_CLOSE));
        int incoming = Math.clamp(dice.pick(0, claims / 2, claims), Math.max(0, claims - slots), slots);
        int first = 24 + (dice.percent(50) ? 0 : dice.below(20));
        int spread = (int) dice.pick(1, 1, 30);
        for (int index = 0; index < claims; index++) {
            int expiry = first + dice.below(spread);
            if (index < incoming) {
                plan.incoming(1, amountSat(), expiry, dice.percent(60) ? 0 : dice.below(expiry - 18));
            } else {
                int upstream = dice.percent(50) ? first + spread + 80 : expiry + 80;
                plan.outgoing(1, amountSat(), expiry, upstream, dice.percent(60) ? upstream : dice.below(upstream));
            }
        }
        // A hub with zero-fee channels has others as well: here the third.
        if (zeroFee && scenario.channels.size() != 2) {
            plan.zeroFee();
        }
        plan.balance(HUB_SAT).filled(dice.percent(50) ? slots - incoming : 0);
        switch (dice.below(6)) {
            case 0 -> plan.hubCloses(dice.below(20));
            case 1, 2 -> plan.peerCloses(dice.below(30));
            case 3 -> plan.breach(dice.below(30));
            default -> { }
        }
        hasSmallHtlcs |= plan.revoked && plan.htlcs.size() > claims;
        return dice.percent(40) ? plan.peerPaysForIt() : plan;
    }

    /** Often just the least that the promise covers. */
    private long amountSat() {
        long promisedSat = 2L * rate * (320 + 560 + 43 * 2 * slots);
        boolean small = dice.percent(scenario.channels.size() % 2 == 0 ? 0 : 40);
        hasSmallHtlcs |= small;
        return small ? 5_000 + dice.below((int) promisedSat) : dice.pick(promisedSat, promisedSat, 3_000_000);
    }

    /** As the wallet splits its change, or in a few large UTXOs, or in one. */
    private void wallet(long sat) {
        long units = sat / (zeroFee ? SweepPromise.LEAST_UTXO_SAT : FORMER_UNIT_SAT);
        int count = (int) Math.max(1, dice.pick(units, units, 8, 1));
        scenario.wallet(count, Math.ceilDiv(sat, count));
    }

    /** Small outputs end only once fees are low. */
    private void market(int most) {
        if (dice.percent(25)) {
            scenario.fees(0, 1 + dice.below(hasSmallHtlcs ? 4 : most));
            return;
        }
        boolean alwaysFull = dice.percent(40);
        for (int from = 0; from < 150; from += 1 + dice.below(40)) {
            int asks = alwaysFull || dice.percent(40) ? most : 1 + dice.below(most);
            int estimate = (int) dice.pick(1, 1 + dice.below(most), asks);
            int minimum = dice.percent(70) ? 1 : 1 + dice.below(asks);
            scenario.fees(from, new Scenario.Fees(asks, estimate, estimate, minimum));
        }
        if (hasSmallHtlcs) {
            scenario.fees(200, 1);
        }
    }

    private void troubles(int longestOutage, int deepest) {
        if (dice.percent(60)) {
            scenario.away(1 + dice.below(dice.percent(70) ? 40 : 120), 1 + Math.min(dice.below(2 * longestOutage),
                    longestOutage - 1));
        }
        if (dice.percent(40)) {
            scenario.reorganise(deepest + 1 + dice.below(40), 1 + dice.below(deepest));
        }
        scenario.crashes((int) dice.pick(0, 0, 20, 150), dice.seed);
    }
}
