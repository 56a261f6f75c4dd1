package lnhub.protocol.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;

/** Gives the wallet's UTXOs to sweeps, the nearest deadline first. A sweep keeps those it spends in the mempool. */
final class UtxoAssignment {
    private final FeeSchedule schedule;
    private final Map<OutPoint, FeeInput> wallet = new HashMap<>();
    private final NavigableSet<FeeInput> free = new TreeSet<>(
            Comparator.comparingLong(FeeInput::amountSat).thenComparing(FeeInput::outPoint));
    /** Our transactions in the mempool that spend UTXOs, and that no order has evicted. */
    private final Set<MempoolTx> holders = new LinkedHashSet<>();
    private final Map<Sweep, SweepOrder> orders = new LinkedHashMap<>();
    private final Map<Sweep, List<FeeInput>> starved = new LinkedHashMap<>();
    private final List<Sweep> sweeps;
    private final Map<Sweep, Long> allowances;
    /** The CPFP children of each channel. Only one of its commitments can confirm, so they share funds and UTXOs. */
    private final Map<ChannelRef, List<Sweep>> children;

    UtxoAssignment(List<Batch> batches, List<ChannelSweeps> channels, FeeSchedule schedule, List<FeeInput> utxos,
            Map<OutPoint, MempoolTx> spenders) {
        this.schedule = schedule;
        for (FeeInput utxo : utxos) {
            wallet.put(utxo.outPoint(), utxo);
            Optional.ofNullable(spenders.get(utxo.outPoint())).ifPresentOrElse(holders::add, () -> free.add(utxo));
        }
        sweeps = batches.stream().sorted(Comparator.comparingInt(Batch::deadline)
                        .thenComparing(batch -> !batch.isChildOfSeen()))
                .map(batch -> new Sweep(batch, schedule)).toList();
        allowances = Allowances.of(sweeps, channels, SweepPlanner.spendableSat(utxos, schedule.estimates()),
                schedule.estimates().nextBlock());
        children = sweeps.stream().filter(sweep -> sweep.batch.isChild())
                .collect(Collectors.groupingBy(sweep -> sweep.batch.channel().channel()));
        sweeps.forEach(this::assign);
    }

    /**
     * Whether a claim lacks UTXOs that others hold, and cannot wait for them: it has less than half a day, beside a
     * block for each claim that waits too.
     */
    boolean isStarved() {
        return starved.keySet().stream()
                .anyMatch(sweep -> sweep.batch.blocksLeft() <= Estimates.DAY_BLOCKS / 2 + starved.size());
    }

    List<SweepOrder> orders() {
        return List.copyOf(orders.values());
    }

    private void assign(Sweep sweep) {
        long allowanceSat = allowanceSat(sweep);
        List<FeeInput> held = sweep.batch.own().map(this::utxosOf)
                .orElseGet(() -> sharing(sweep).flatMap(other -> utxosOf(other).stream()).distinct().toList());
        // A replacement with a further input must pay that much more again (BIP 125, rule 6). So a first transaction
        // takes what it will need at F, and a bump only shrinks its change.
        boolean providesAhead = !schedule.scarce() && sweep.batch.hasDeadline() && !sweep.batch.ours();
        List<FeeInput> utxos = filled(sweep, held, allowanceSat,
                Math.max(sweep.wantedPerKw, providesAhead ? schedule.promisedPerKw() : 0));
        Optional<SweepOrder> order = sweep.order(utxos, allowanceSat, List.of());
        if (yieldsToPeers(sweep, order)) {
            return;
        }
        order.ifPresent(made -> place(sweep, made));
        if (sweep.batch.hasDeadline() && sweep.missingSat(utxos, sweep.wantedPerKw, allowanceSat) > 0) {
            starved.put(sweep, order.isPresent() ? utxos : held);
        }
    }

    /**
     * Our commitment would replace the peer's, and delay our balance by to_self_delay. So it gets a child only if the
     * peer's is too heavy to pay for, or the mempool keeps its child out, or an HTLC is due: miners may lack it.
     */
    private boolean yieldsToPeers(Sweep sweep, Optional<SweepOrder> order) {
        return !sweep.batch.isChildOfSeen() && sweep.batch.blocksLeft() > SweepPromise.LEAD_BLOCKS
                && sharing(sweep).anyMatch(peers -> peers.batch.isChildOfSeen() && !peers.batch.isKeptOut()
                        && peers.isPaidBy(Optional.ofNullable(orders.get(peers)), order));
    }

    private Stream<Sweep> sharing(Sweep sweep) {
        return sweep.batch.isChild() ? children.get(sweep.batch.channel().channel()).stream() : Stream.of(sweep);
    }

    private long allowanceSat(Sweep sweep) {
        return sharing(sweep).mapToLong(allowances::get).max().orElseThrow();
    }

    private void place(Sweep sweep, SweepOrder order) {
        orders.put(sweep, order);
        order.utxos().forEach(free::remove);
    }

    /** Adds the smallest UTXO that suffices or, while none does, the largest. */
    private List<FeeInput> filled(Sweep sweep, List<FeeInput> held, long allowanceSat, long feeratePerKw) {
        List<FeeInput> utxos = new ArrayList<>(held);
        long inputSat = Math.min(feeratePerKw, Math.min(allowanceSat, sweep.batch.sum(SweepRequest::budgetSat)) * 1000
                / sweep.batch.packageWeight()) * FeeInput.P2WPKH_WEIGHT / 1000;
        Iterator<FeeInput> largest = free.descendingIterator();
        long missingSat = sweep.missingSat(utxos, feeratePerKw, allowanceSat);
        while (missingSat > 0 && largest.hasNext() && utxos.size() < sweep.batch.maxUtxos()) {
            FeeInput next = largest.next();
            if (next.amountSat() <= inputSat) {
                break;
            }
            long enoughSat = missingSat + inputSat + 1;
            utxos.add(next.amountSat() < enoughSat ? next : free.stream()
                    .filter(utxo -> utxo.amountSat() >= enoughSat && !utxos.contains(utxo)).findFirst().orElseThrow());
            missingSat = next.amountSat() < enoughSat ? sweep.missingSat(utxos, feeratePerKw, allowanceSat) : 0;
        }
        return utxos;
    }

    /**
     * A starved sweep replaces a transaction of ours that holds UTXOs and does not confirm, if that saves less. Nothing
     * is ever paid just to withdraw a transaction.
     */
    UtxoAssignment evictingStuck() {
        Map<MempoolTx, Sweep> owners = new HashMap<>();
        sweeps.forEach(sweep -> sweep.batch.own().ifPresent(tx -> owners.put(tx, sweep)));
        ToLongFunction<MempoolTx> worth = tx -> owners.containsKey(tx) ? worthSat(owners.get(tx)) : 0;
        for (Sweep sweep : starved.keySet().stream()
                .sorted(Comparator.comparingLong(UtxoAssignment::worthSat).reversed()).toList()) {
            if (sweep.batch.own().filter(tx -> !holders.contains(tx)).isEmpty()) {
                holders.stream().filter(tx -> worth.applyAsLong(tx) < worthSat(sweep) && isStuck(owners.get(tx)))
                        .sorted(Comparator.comparingLong(worth).thenComparingLong(MempoolTx::feeSat))
                        .filter(tx -> evicts(sweep, tx)).findFirst().ifPresent(tx -> {
                            holders.remove(tx);
                            orders.remove(owners.get(tx));
                        });
            }
        }
        return this;
    }

    private boolean evicts(Sweep sweep, MempoolTx holder) {
        List<FeeInput> utxos = Stream.concat(starved.get(sweep).stream(), utxosOf(holder).stream()).toList();
        long beforePerKw = orders.containsKey(sweep) ? orders.get(sweep).feeratePerKw() : 0;
        Optional<SweepOrder> order = sweep.order(utxos, allowanceSat(sweep) + holder.feeSat(), List.of(holder))
                .filter(better -> better.feeratePerKw() > beforePerKw);
        order.ifPresent(made -> place(sweep, made));
        return order.isPresent();
    }

    /** @param owner null if no channel asks for the outputs of that transaction any more */
    private boolean isStuck(Sweep owner) {
        return owner == null || owner.last.waited() > 0
                && (!orders.containsKey(owner) || owner.last.feeratePerKw() >= schedule.promisedPerKw());
    }

    private static long worthSat(Sweep sweep) {
        return sweep.batch.sum(request -> Allowances.worthSat(sweep, request));
    }

    private List<FeeInput> utxosOf(Sweep sweep) {
        return orders.containsKey(sweep) ? orders.get(sweep).utxos()
                : sweep.batch.own().filter(holders::contains).map(this::utxosOf).orElse(List.of());
    }

    private List<FeeInput> utxosOf(MempoolTx tx) {
        return tx.inputs().stream().filter(wallet::containsKey).map(wallet::get).toList();
    }
}
