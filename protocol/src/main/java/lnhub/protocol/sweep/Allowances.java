package lnhub.protocol.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.claims.FeeInput;

/**
 * Divides a wallet that cannot pay for every claim: by value saved per fee, a commitment counted with its HTLC
 * transactions. Claims that are not mature yet keep their share back.
 */
final class Allowances {
    /** An HTLC transaction with one UTXO. A commitment leaves at least the fee of one. */
    private static final int HTLC_TX_WEIGHT = 1_100;
    /** A claim that blocks pass over after its deadline may be pinned, and counts one part in so many. */
    private static final int LATE_SHARE = 10;

    /**
     * @param sweep empty while the request is not mature
     * @param leastSat with less than this it would not be published, and leaves all to the others
     * @param laterSat for the HTLC transactions that follow a commitment
     * @param ownShare what it may take of a wallet that does not pay even for it alone
     * @param canWait whether it has no deadline, and the operator has not asked for it
     */
    private record Item(Optional<Sweep> sweep, long worthSat, long costSat, long leastSat, long laterSat,
            double ownShare, boolean canWait) {
        double worthPerFee() {
            return (double) worthSat / Math.max(1, costSat + laterSat);
        }
    }

    private Allowances() {
    }

    /**
     * F, or the feerate at which the wallet pays for all claims that have a deadline and are worth F. One that the
     * whole wallet cannot pay the estimate for does not count.
     */
    static long promisedPerKw(List<ChannelSweeps> channels, long walletSat, long estimatePerKw) {
        long weight = 0;
        for (ChannelSweeps channel : channels) {
            for (SweepRequest request : channel.requests()) {
                if (request.hasDeadline() && Batch.isWorthPromisedRate(request, channel)
                        && estimatePerKw * request.packageWeight() / 1000 <= walletSat) {
                    weight += request.packageWeight() + Batch.overhead(channel)
                            + request.parent().orElse(SweepRequest.Parent.NONE).htlcWeight();
                }
            }
        }
        return weight == 0 ? SweepPromise.FEERATE_PER_KW
                : Math.min(SweepPromise.FEERATE_PER_KW, walletSat * 1000 / weight);
    }

    /** What each sweep may spend: its own share, and what no other needs. */
    static Map<Sweep, Long> of(List<Sweep> sweeps, List<ChannelSweeps> channels, long walletSat, long estimatePerKw) {
        List<Item> items = new ArrayList<>();
        sweeps.forEach(sweep -> addItems(sweep, estimatePerKw, items));
        channels.forEach(channel -> addImmature(channel, estimatePerKw, items));
        // Of what can wait, that in the mempool has spent its share already.
        items.sort(Comparator.comparing(Item::canWait)
                .thenComparing(item -> item.canWait && !item.sweep.orElseThrow().batch.ours())
                .thenComparingDouble(item -> -item.worthPerFee()));
        Map<Sweep, Long> allowances = new HashMap<>();
        long leftSat = walletSat;
        long unpromisedSat = Math.max(0, walletSat - estimatePerKw * promisedWeight(channels) / 1000);
        for (Item item : items) {
            long availableSat = item.canWait ? Math.min(leftSat, unpromisedSat) : leftSat;
            long givenSat = Math.min(item.costSat, (long) (availableSat * item.ownShare));
            boolean paid = givenSat >= item.leastSat;
            item.sweep.ifPresent(sweep -> allowances.merge(sweep, paid ? givenSat : 0, Long::sum));
            leftSat = Math.max(0, leftSat - (paid ? item.costSat + item.laterSat : 0));
            unpromisedSat -= paid && item.canWait ? givenSat : 0;
        }
        long spareSat = leftSat;
        long patientSat = Math.min(leftSat, unpromisedSat);
        allowances.replaceAll((sweep, givenSat) -> givenSat + (canWait(sweep) ? patientSat : spareSat));
        return allowances;
    }

    /** HTLCs were admitted because the wallet can claim them. What can wait must leave it so. */
    private static long promisedWeight(List<ChannelSweeps> channels) {
        long weight = channels.stream().mapToLong(ChannelSweeps::admittedWeight).max().orElse(0);
        for (ChannelSweeps channel : channels) {
            weight -= channel.requests().stream().filter(request -> !request.hasDeadline())
                    .filter(request -> request.parent().map(parent -> parent.htlcWeight() > 0).orElse(true))
                    .mapToLong(request -> request.packageWeight() + Batch.overhead(channel)
                            + request.parent().orElse(SweepRequest.Parent.NONE).htlcWeight()).sum();
        }
        return Math.max(0, weight);
    }

    private static boolean canWait(Sweep sweep) {
        return !sweep.batch.hasDeadline() && sweep.batch.parent().bumpPerKw() == 0;
    }

    private static void addImmature(ChannelSweeps channel, long estimatePerKw, List<Item> items) {
        for (SweepRequest request : channel.requests()) {
            long costSat = estimatePerKw * (request.weight() + Batch.overhead(channel)) / 1000;
            if (request.hasDeadline() && request.fromHeight() > channel.height() + 1
                    && costSat <= request.budgetSat()) {
                items.add(new Item(Optional.empty(), request.valueSat(), costSat, costSat, 0, 1, false));
            }
        }
    }

    private static void addItems(Sweep sweep, long estimatePerKw, List<Item> items) {
        SweepRequest.Parent parent = sweep.batch.parent();
        long overhead = Batch.overhead(sweep.batch.channel());
        // With a second UTXO or output, so that a share is never just too small.
        long slack = FeeInput.P2WPKH_WEIGHT;
        for (SweepRequest request : sweep.batch.requests()) {
            long weight = request.packageWeight() + overhead;
            long costSat = Math.clamp(sweep.highestPerKw() * (weight + slack) / 1000 - parent.feeSat(), 0,
                    Math.max(request.budgetSat(), parent.bumpBudgetSat()));
            long leastSat = parent.weight() == 0 || sweep.batch.ours() || parent.bumpPerKw() > 0 ? 0
                    : sweep.leastPerKw() * weight / 1000 - parent.feeSat();
            items.add(new Item(Optional.of(sweep), worthSat(sweep, request), costSat, leastSat,
                    estimatePerKw * parent.htlcWeight() / 1000,
                    (double) weight / (weight + Math.min(parent.htlcWeight(), HTLC_TX_WEIGHT)), canWait(sweep)));
            overhead = 0;
            slack = 0;
        }
    }

    /** What is lost if it gets no money now. */
    static long worthSat(Sweep sweep, SweepRequest request) {
        boolean mayBePinned = sweep.batch.blocksLeft() <= 0 && sweep.last.feeratePerKw() > SweepPromise.FEERATE_PER_KW;
        return !request.hasDeadline() ? 0 : request.valueSat() / (mayBePinned ? LATE_SHARE : 1);
    }
}
