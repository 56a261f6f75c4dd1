package lnhub.protocol.sweep;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.protocol.claims.ClaimTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Outputs of one channel for one transaction, and what that transaction may cost. No batch spans channels, so no peer
 * can pin another's claim.
 *
 * @param requests the most valuable for their weight first
 * @param conflict the transaction of the mempool that spends them
 * @param ours whether that is our own
 * @param displaced for the child of our commitment, the peer's commitment that the two must replace
 */
record Batch(ChannelSweeps channel, List<SweepRequest> requests, Optional<MempoolTx> conflict, boolean ours,
        Optional<MempoolTx> displaced) {
    /** Version, counts, lock time and the witness marker. */
    static final int FRAME_WEIGHT = 4 * (4 + 3 + 1 + 4) + 2;
    /** The frame, two change outputs, and the request that reaches the limit. */
    private static final int SPARE_WEIGHT = 1_200;
    /** A sweep without a deadline pays more than F only while that is at most one part in so many of its value. */
    private static final int PATIENT_SHARE = 20;

    private static final Comparator<SweepRequest> BY_VALUE = Comparator
            .comparingDouble((SweepRequest request) -> -(double) request.valueSat() / request.weight())
            .thenComparing(SweepRequest::output);

    /**
     * A replacement must pay more than everything that it replaces (BIP 125, rule 3). So an output that is worth F is
     * kept apart from smaller ones, whose fee it could not outbid alone.
     */
    private record Key(Optional<Bytes32> conflict, int group, boolean hasDeadline, boolean worthPromisedRate) {
    }

    /**
     * What our transaction in the mempool takes stays together, and nothing joins it: either would cost a replacement.
     *
     * @param spenders of the mempool, by their inputs
     * @param mempool the same by their ids, and the commitments that were seen
     */
    static List<Batch> of(ChannelSweeps channel, Map<OutPoint, MempoolTx> spenders, Map<Bytes32, MempoolTx> mempool,
            Set<OutPoint> wallet) {
        Set<Bytes32> own = channel.attempts().stream().map(ChannelSweeps.Attempt::txid).collect(Collectors.toSet());
        Predicate<MempoolTx> isOurs = tx -> own.contains(tx.txid()) || tx.inputs().stream().anyMatch(wallet::contains);
        Map<Key, List<SweepRequest>> groups = new LinkedHashMap<>();
        for (SweepRequest request : channel.mature().stream().sorted(BY_VALUE).toList()) {
            Optional<MempoolTx> spender = Optional.ofNullable(spenders.get(request.output()));
            Key key = spender.filter(isOurs).isPresent() ? new Key(spender.map(MempoolTx::txid), 0, false, false)
                    : new Key(spender.map(MempoolTx::txid), request.group(), request.hasDeadline(),
                            !request.hasDeadline() || isWorthPromisedRate(request, channel));
            groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(request);
        }
        // With a child of ours the peer's commitment can be bumped. It is then not worth outbidding both.
        Optional<MempoolTx> peers = channel.seenAnchor()
                .filter(anchor -> Optional.ofNullable(spenders.get(anchor)).filter(isOurs).isEmpty())
                .map(anchor -> mempool.get(anchor.txid()));
        return groups.values().stream().map(requests -> {
            Optional<MempoolTx> spender = Optional.ofNullable(spenders.get(requests.getFirst().output()));
            return new Batch(channel, withinWeight(requests, channel), spender, spender.filter(isOurs).isPresent(),
                    peers.filter(_ -> requests.getFirst().isAnchor(SweepRequest.PUBLISHED_ANCHOR)));
        }).toList();
    }

    /** The rest is batched once these are in the mempool. */
    private static List<SweepRequest> withinWeight(List<SweepRequest> requests, ChannelSweeps channel) {
        int maxWeight = ClaimTransaction.maxWeight(channel.version(), false);
        int forRequests = maxWeight - maxUtxos(maxWeight / 4) * FeeInput.P2WPKH_WEIGHT - SPARE_WEIGHT;
        int count = 0;
        for (int weight = 0; count < requests.size() && weight < forRequests; count++) {
            weight += requests.get(count).weight();
        }
        return List.copyOf(requests.subList(0, count));
    }

    /** The most that its transaction may weigh. */
    int maxWeight() {
        return ClaimTransaction.maxWeight(channel.version(), isChild());
    }

    /** How many UTXOs its transaction has room for. */
    int maxUtxos() {
        return maxUtxos(maxWeight() - sum(SweepRequest::weight) - FRAME_WEIGHT - 2 * changeWeight(channel));
    }

    private static int maxUtxos(long weight) {
        return (int) Math.min(UtxoWorth.MAX_INPUTS, weight / FeeInput.P2WPKH_WEIGHT);
    }

    static boolean isWorthPromisedRate(SweepRequest request, ChannelSweeps channel) {
        return request.budgetSat() * 1000
                >= SweepPromise.FEERATE_PER_KW * (request.packageWeight() + overhead(channel));
    }

    /** What a transaction weighs beside its requests, with one UTXO if it needs any. */
    static int overhead(ChannelSweeps channel) {
        return FRAME_WEIGHT + changeWeight(channel) + (channel.needsUtxos() ? FeeInput.P2WPKH_WEIGHT : 0);
    }

    static int changeWeight(ChannelSweeps channel) {
        return 4 * (8 + 1 + channel.script().length());
    }

    /** The most valuable ones. */
    Batch first(int count) {
        return new Batch(channel, requests.subList(0, count), conflict, ours, displaced);
    }

    SweepRequest.Parent parent() {
        return requests.getFirst().parent().orElse(SweepRequest.Parent.NONE);
    }

    /** Only a penalty may spend all of its value. */
    boolean isPenalty() {
        return !isChild() && sum(SweepRequest::budgetSat) == sum(SweepRequest::valueSat);
    }

    /** Whether it pays for a commitment. */
    boolean isChild() {
        return requests.getFirst().parent().isPresent();
    }

    /** Whether it pays for a commitment of the peer's that was seen in the mempool. */
    boolean isChildOfSeen() {
        return requests.getFirst().isAnchor(SweepRequest.SEEN_ANCHOR);
    }

    /** Whether the mempool has no transaction for it, though one was published before the last block. */
    boolean isKeptOut() {
        return conflict.isEmpty() && attempts().anyMatch(attempt -> attempt.waited() > 0);
    }

    private Stream<ChannelSweeps.Attempt> attempts() {
        Set<OutPoint> outputs = requests.stream().map(SweepRequest::output).collect(Collectors.toSet());
        return channel.attempts().stream().filter(attempt -> attempt.outputs().stream().anyMatch(outputs::contains));
    }

    Optional<MempoolTx> own() {
        return conflict.filter(_ -> ours);
    }

    long sum(ToLongFunction<SweepRequest> part) {
        long sum = 0;
        for (SweepRequest request : requests) {
            sum += part.applyAsLong(request);
        }
        return sum;
    }

    /** With its commitment, and one UTXO if it needs any. */
    long packageWeight() {
        return sum(SweepRequest::packageWeight) + overhead(channel);
    }

    int deadline() {
        return SweepPromise.mostUrgent(requests.stream().mapToInt(SweepRequest::deadline), channel.height() + 1);
    }

    boolean hasDeadline() {
        return requests.stream().anyMatch(SweepRequest::hasDeadline);
    }

    /** 1 if the next block is the last that is in time. */
    int blocksLeft() {
        return deadline() - (channel.height() + 1);
    }

    /**
     * The most that it may pay now. Only what is due spends its budget on more than F or the estimate: else a small
     * HTLC that expires early would have half of the others spent on its haste.
     *
     * @param usualSat its fee at the higher of those two rates
     * @param promisedSat its fee at F
     */
    long capSat(long usualSat, long promisedSat) {
        int dueHeight = channel.height() + 1 + SweepPromise.LEAD_BLOCKS;
        long allowedSat = hasDeadline()
                ? Math.max(usualSat, sum(request -> request.deadline() <= dueHeight ? request.budgetSat() : 0))
                : Math.max(promisedSat, sum(SweepRequest::valueSat) / PATIENT_SHARE);
        return Math.min(sum(SweepRequest::budgetSat), allowedSat);
    }

    /**
     * The feerate of what waits in the mempool for us: our transaction, or a commitment with whatever child it has.
     * Anybody's child on a shared anchor serves us as well as our own.
     */
    long waitingPerKw() {
        return conflict.filter(_ -> ours || isChild()).map(this::packagePerKw).orElse(parent().feeratePerKw());
    }

    /** The feerate of somebody else's transaction that spends these outputs. */
    Optional<Long> rivalPerKw() {
        return conflict.filter(_ -> !ours).map(this::packagePerKw);
    }

    private long packagePerKw(MempoolTx tx) {
        return (tx.feeSat() + parent().feeSat()) * 1000 / (tx.weight() + parent().weight());
    }

    /**
     * What it has offered, and for how many blocks. No block has passed over a transaction that the mempool lacks,
     * unless a rival has displaced it. Near the deadline it counts anyway: a peer that cycles replacements before each
     * block then has to outbid the whole budget each time.
     */
    Bid lastBid() {
        boolean counts = conflict.isPresent() || blocksLeft() <= SweepPromise.LEAD_BLOCKS;
        // Blocks that pass over a child that has replaced ours show that its feerate is too low as well.
        long replacedAtPerKw = rivalPerKw().filter(_ -> isChild()).orElse(0L);
        return attempts().filter(_ -> counts)
                .map(attempt -> new Bid(Math.max(attempt.feeratePerKw(), replacedAtPerKw), attempt.waited()))
                .max(Comparator.comparingLong(Bid::feeratePerKw))
                .orElseGet(() -> new Bid(waitingPerKw(), ours ? 0 : parent().waited()));
    }

    record Bid(long feeratePerKw, int waited) {
    }
}
