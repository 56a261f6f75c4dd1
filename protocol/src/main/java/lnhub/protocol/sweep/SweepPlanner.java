package lnhub.protocol.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Plans the transactions that take what is ours on chain. It remembers nothing: the same requests, UTXOs and mempool
 * give the same orders.
 */
public final class SweepPlanner {
    /** The lowest feerate that is relayed (BOLT 3, "Dust Limits"). */
    private static final Estimates FLOOR = new Estimates(253, 253, 253, 253);

    private SweepPlanner() {
    }

    /**
     * @param channels whose lists need UTXOs must all be here, since they share the wallet
     * @param wallet its confirmed UTXOs; those that an attempt spends in the mempool need not be among them
     * @param mempool what spends any of {@link #watched}, and those of {@link #seenCommitments} that it has
     * @return only what is to be published: a transaction that waits in the mempool and pays enough gets no order
     */
    public static List<SweepOrder> plan(Estimates estimates, List<ChannelSweeps> channels, List<FeeInput> wallet,
            List<MempoolTx> mempool) {
        Map<OutPoint, MempoolTx> spenders = new HashMap<>();
        mempool.forEach(tx -> tx.inputs().forEach(input -> spenders.put(input, tx)));
        Map<Bytes32, MempoolTx> waiting = new HashMap<>();
        mempool.forEach(tx -> waiting.put(tx.txid(), tx));
        List<FeeInput> utxos = Stream.concat(wallet.stream(), channels.stream().map(ChannelSweeps::attempts)
                .flatMap(List::stream).filter(attempt -> waiting.containsKey(attempt.txid()))
                .flatMap(attempt -> attempt.utxos().stream())).distinct().toList();
        Set<OutPoint> own = utxos.stream().map(FeeInput::outPoint).collect(Collectors.toSet());
        Map<Boolean, List<Batch>> batches = channels.stream().sorted(Comparator.comparing(ChannelSweeps::channel))
                .flatMap(channel -> Batch.of(channel, spenders, waiting, own).stream())
                .collect(Collectors.partitioningBy(batch -> batch.channel().needsUtxos()));

        List<ChannelSweeps> sharing = channels.stream().filter(ChannelSweeps::needsUtxos).toList();
        long promisedPerKw = Allowances.promisedPerKw(sharing, spendableSat(utxos, estimates), estimates.nextBlock());
        Function<Boolean, UtxoAssignment> assign = scarce -> new UtxoAssignment(batches.get(true), sharing,
                new FeeSchedule(estimates, promisedPerKw, scarce), utxos, spenders);
        UtxoAssignment ample = assign.apply(false);
        List<SweepOrder> orders = new ArrayList<>(
                (ample.isStarved() ? assign.apply(true).evictingStuck() : ample).orders());

        FeeSchedule schedule = new FeeSchedule(estimates, SweepPromise.FEERATE_PER_KW, false);
        batches.get(false).forEach(batch ->
                new Sweep(batch, schedule).order(List.of(), Long.MAX_VALUE, List.of()).ifPresent(orders::add));
        return orders;
    }

    /** The outputs whose spends in the mempool {@link #plan} must be given. */
    public static Set<OutPoint> watched(List<ChannelSweeps> channels, List<FeeInput> wallet) {
        return Stream.concat(wallet.stream().map(FeeInput::outPoint), channels.stream()
                .flatMap(channel -> channel.mature().stream()).map(SweepRequest::output)).collect(Collectors.toSet());
    }

    /** The peers' commitments that ours may have to replace, with all their descendants. */
    public static List<Bytes32> seenCommitments(List<ChannelSweeps> channels) {
        return channels.stream().flatMap(channel -> channel.seenAnchor().stream()).map(OutPoint::txid).toList();
    }

    /** The outputs that would be taken if they were mature, fees were at their lowest and the wallet had plenty. */
    public static Set<OutPoint> everWorthTaking(ChannelSweeps channel) {
        return taken(new ChannelSweeps(channel.channel(), Integer.MAX_VALUE / 2, FLOOR, channel.script(),
                channel.needsUtxos(), channel.version(), 0, channel.requests(), List.of()), FLOOR.minimum());
    }

    /** The outputs that would be taken now if the wallet had plenty. The others wait for maturity or lower fees. */
    public static Set<OutPoint> worthTaking(ChannelSweeps channel) {
        return taken(channel, SweepPromise.FEERATE_PER_KW);
    }

    private static Set<OutPoint> taken(ChannelSweeps channel, long promisedPerKw) {
        List<FeeInput> plenty = !channel.needsUtxos() ? List.of() : List.of(new FeeInput(
                new OutPoint(Bytes32.ZEROES, 0), Integer.MAX_VALUE, FeeInput.P2WPKH_WITNESS_SIZE));
        FeeSchedule schedule = new FeeSchedule(channel.estimates(), promisedPerKw, false);
        return Batch.of(channel, Map.of(), Map.of(), Set.of()).stream()
                .flatMap(batch -> new Sweep(batch, schedule).order(plenty, Long.MAX_VALUE, List.of()).stream())
                .flatMap(order -> order.outputs().stream()).collect(Collectors.toSet());
    }

    /** Without those that cost more to spend than they are: anybody can send us such ones. */
    static long spendableSat(List<FeeInput> utxos, Estimates estimates) {
        long inputSat = (long) estimates.nextBlock() * FeeInput.P2WPKH_WEIGHT / 1000;
        return utxos.stream().mapToLong(FeeInput::amountSat).filter(sat -> sat > inputSat).sum();
    }
}
