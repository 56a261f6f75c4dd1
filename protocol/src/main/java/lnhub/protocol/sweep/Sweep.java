package lnhub.protocol.sweep;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.ShutdownScript;

/** Prices the transaction of one batch, within its budget, its funds and the rules of replacement (BIP 125). */
final class Sweep {
    /** What a replacement pays on top for its own relay (rule 4): 1 sat/vB. */
    private static final long INCREMENTAL_PER_KW = 250;
    /** Until it is due, a transaction is replaced only for a feerate that is higher by one part in so many. */
    private static final int LEAST_STEP = 10;
    /** Change is split in two, for the next claims, if each half is worth so many times the fee of its output. */
    private static final int TIMES_ITS_FEE = 100;

    final Batch batch;
    final Batch.Bid last;
    final long wantedPerKw;
    private final FeeSchedule schedule;
    private final long neededPerKw;

    /** The transaction for some of the requests, and the feerate that it would pay if it replaced nothing. */
    private record Priced(SweepOrder order, long valueSat, long weight, long bidPerKw) {
    }

    Sweep(Batch batch, FeeSchedule schedule) {
        this.batch = batch;
        this.schedule = schedule;
        this.last = batch.lastBid();
        this.neededPerKw = schedule.needed(batch, last);
        this.wantedPerKw = schedule.wanted(batch, last);
    }

    /** The highest feerate that it asks for, the operator's included. */
    long highestPerKw() {
        return Math.max(wantedPerKw, batch.parent().bumpPerKw());
    }

    /**
     * Whether this order, or without one what is in the mempool, pays about what the sweep asks for or what an
     * alternative to it would pay.
     */
    boolean isPaidBy(Optional<SweepOrder> order, Optional<SweepOrder> alternative) {
        long paidPerKw = order.map(SweepOrder::feeratePerKw).orElseGet(batch::waitingPerKw);
        return Math.min(highestPerKw(), alternative.map(SweepOrder::feeratePerKw).orElse(Long.MAX_VALUE))
                <= paidPerKw + paidPerKw / LEAST_STEP;
    }

    /** See {@link FeeSchedule#least}. */
    long leastPerKw() {
        return schedule.least(batch);
    }

    /** What these UTXOs lack to pay for all its requests at this feerate, as far as it may; 0 or less if nothing. */
    long missingSat(List<FeeInput> utxos, long feeratePerKw, long allowanceSat) {
        long weight = weight(batch, utxos, 1);
        long feeSat = Math.max(targetSat(batch, weight, feeratePerKw), leastSat(weight, List.of()));
        return Math.min(feeSat, Math.min(mostSat(batch, weight), allowanceSat)) - fundsSat(batch, utxos);
    }

    /**
     * Empty if what is in the mempool is good enough, or nothing better can be paid.
     *
     * @param allowanceSat the most that it may take from the wallet
     * @param evicted transactions of other batches that spend some of the UTXOs
     */
    Optional<SweepOrder> order(List<FeeInput> utxos, long allowanceSat, List<MempoolTx> evicted) {
        List<Priced> all = IntStream.rangeClosed(1, batch.requests().size())
                .mapToObj(count -> priced(batch.first(count), utxos, allowanceSat, evicted))
                .flatMap(Optional::stream).toList();
        Optional<Priced> likely = mostValuable(all, schedule.estimate(batch));
        // To give up most of the value for a feerate that blocks may never ask for would lose more than it protects.
        return mostValuable(all, neededPerKw)
                .filter(sure -> 2 * sure.valueSat >= likely.map(Priced::valueSat).orElse(0L)).or(() -> likely)
                .or(() -> all.stream().max(Comparator.comparingLong(Priced::bidPerKw)))
                .filter(this::isWorthPublishing).map(Priced::order);
    }

    private static Optional<Priced> mostValuable(List<Priced> all, long feeratePerKw) {
        return all.stream().filter(priced -> priced.bidPerKw >= feeratePerKw)
                .max(Comparator.comparingLong(priced -> priced.valueSat - feeratePerKw * priced.weight / 1000));
    }

    private boolean isWorthPublishing(Priced priced) {
        long bid = priced.bidPerKw;
        long waiting = batch.waitingPerKw();
        boolean bumped = batch.parent().bumpPerKw() > waiting;
        if (batch.rivalPerKw().filter(rival -> rival >= bid).isPresent()
                || bid < (batch.ours() || bumped ? schedule.estimates().minimum() : schedule.least(batch))) {
            return false;
        }
        boolean anyStep = bumped || batch.blocksLeft() <= SweepPromise.LEAD_BLOCKS
                || waiting < schedule.estimates().minimum()
                || waiting < schedule.promisedPerKw() && bid >= schedule.promisedPerKw();
        return bid > waiting + (anyStep ? 0 : waiting / LEAST_STEP);
    }

    private Optional<Priced> priced(Batch part, List<FeeInput> utxos, long allowanceSat, List<MempoolTx> evicted) {
        long fundsSat = fundsSat(part, utxos);
        long restSat = fundsSat - targetSat(part, weight(part, utxos, 2), wantedPerKw);
        boolean splits = !utxos.isEmpty() && restSat / 2
                >= Math.max(SweepPromise.LEAST_UTXO_SAT,
                TIMES_ITS_FEE * feeSat(wantedPerKw, Batch.changeWeight(part.channel())));
        int changeOutputs = splits ? 2 : 1;
        long weight = weight(part, utxos, changeOutputs);
        long mostSat = Math.min(mostSat(part, weight), Math.min(splits ? fundsSat - SweepPromise.LEAST_UTXO_SAT
                : fundsSat,
                allowanceSat));
        long bidSat = Math.min(targetSat(part, weight, wantedPerKw), mostSat);
        long feeSat = Math.max(bidSat, leastSat(weight, evicted));
        if (feeSat > mostSat || weight > part.maxWeight()) {
            return Optional.empty();
        }
        return Optional.of(new Priced(new SweepOrder(part.channel().channel(),
                part.requests().stream().map(SweepRequest::output).toList(), utxos, feeSat,
                orderedPerKw(feeSat, weight), changeOutputs), part.sum(SweepRequest::valueSat), weight,
                rate(bidSat, weight)));
    }

    /** Without its commitment. */
    static long weight(Batch part, List<FeeInput> utxos, int changeOutputs) {
        return Batch.FRAME_WEIGHT + part.sum(SweepRequest::weight) + utxos.stream().mapToLong(FeeInput::weight).sum()
                + (long) changeOutputs * Batch.changeWeight(part.channel());
    }

    /** What can go to the fee and still leave change that is relayed. */
    private static long fundsSat(Batch part, List<FeeInput> utxos) {
        return part.sum(SweepRequest::inputSat) + utxos.stream().mapToLong(FeeInput::amountSat).sum()
                - ShutdownScript.dustThresholdSat(part.channel().script());
    }

    private long targetSat(Batch part, long weight, long feeratePerKw) {
        SweepRequest.Parent parent = batch.parent();
        return Math.max(Math.min(packageFeeSat(feeratePerKw, weight), capSat(part, weight)),
                Math.min(packageFeeSat(parent.bumpPerKw(), weight), parent.bumpBudgetSat()));
    }

    private long mostSat(Batch part, long weight) {
        return Math.max(capSat(part, weight), batch.parent().bumpBudgetSat());
    }

    /** A quarter above the feerate leaves room for what a replacement must pay more. */
    private long capSat(Batch part, long weight) {
        long promisedPerKw = SweepPromise.FEERATE_PER_KW;
        return part.capSat(packageFeeSat(Math.max(promisedPerKw, schedule.estimate(batch)) * 5 / 4, weight),
                packageFeeSat(promisedPerKw * 5 / 4, weight));
    }

    /** Its own relay, the fees of all that it replaces, and a higher feerate than each of them (rules 3, 4 and 6). */
    private long leastSat(long weight, List<MempoolTx> evicted) {
        long sumSat = feeSat(INCREMENTAL_PER_KW, weight);
        long byRateSat = 0;
        for (MempoolTx old : Stream.concat(batch.conflict().stream(), evicted.stream()).toList()) {
            sumSat += old.feeSat();
            byRateSat = Math.max(byRateSat, old.feeSat() * (weight + 3) / old.weight() + 1);
        }
        return Math.max(Math.max(sumSat, byRateSat), displacingSat(weight, evicted));
    }

    /**
     * Bitcoin Core 31 has no CPFP carve-out, so descendants on the peer's commitment can keep our child out. Our own
     * commitment and its child then replace them as a package, which pays all their fees and its own relay.
     */
    private long displacingSat(long weight, List<MempoolTx> evicted) {
        SweepRequest.Parent parent = batch.parent();
        return batch.displaced().map(peers -> peers.feeSat() + evicted.stream().mapToLong(MempoolTx::feeSat).sum()
                + feeSat(INCREMENTAL_PER_KW, weight) + feeSat(INCREMENTAL_PER_KW, parent.weight()) - parent.feeSat())
                .orElse(0L);
    }

    private long packageFeeSat(long feeratePerKw, long weight) {
        return feeSat(feeratePerKw, weight + batch.parent().weight()) - batch.parent().feeSat();
    }

    private long rate(long feeSat, long weight) {
        return (feeSat + batch.parent().feeSat()) * 1000 / (weight + batch.parent().weight());
    }

    /** The inverse of {@link #feeSat}. Else a refused claim would be ordered a little dearer at every look. */
    private long orderedPerKw(long feeSat, long weight) {
        return rate(feeSat, weight + 3);
    }

    /** Mempools round a size up to whole virtual bytes. */
    private static long feeSat(long feeratePerKw, long weight) {
        return Math.ceilDiv(feeratePerKw * (weight + 3), 1000);
    }
}
