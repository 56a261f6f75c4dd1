package lnhub.actors.fees;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.StoredPolicy;
import lnhub.persistence.tables.FeeHistory;
import lnhub.persistence.tables.FeeRounds;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.fees.FeeDecision;
import lnhub.routing.fees.FeeEngine;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.PeerState;
import lnhub.routing.fees.RebalanceCosts;
import lnhub.routing.fees.Traffic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the engine's rounds. Each begins with what is stored and ends with one transaction, so any process can run the
 * next. Nothing is announced or paid before that transaction.
 */
final class Rounds {
    private static final Logger LOG = LoggerFactory.getLogger(Rounds.class);
    /** After a longer pause, and at first, older forwards would pass for the present flow. */
    private static final Duration HISTORY_READ = Duration.ofDays(1);
    /** Bounded, since some peers never answer gossip queries. */
    static final Duration GRAPH_AWAITED_FOR = Duration.ofMinutes(5);

    private final FeeServices services;
    private final Tables tables;
    private final Rebalancer rebalancer;
    private final long startedMs;
    /** That of the policies which this process has. Steps do not overlap. */
    private volatile long loadedRevision = -1;

    Rounds(FeeServices services, Rebalancer rebalancer) {
        this.services = services;
        this.tables = services.tables();
        this.rebalancer = rebalancer;
        this.startedMs = services.clock().millis();
    }

    /** What every process does now and then. @param leads whether this one is to run a round that is due */
    CompletionStage<Void> step(boolean leads) {
        return tables.ask(this::synchronize).thenCompose(last -> leads && !awaitsGraph()
                && FeeEngine.isOver(FeeEngine.INTERVAL.toMillis(), last.atMs(), services.clock().millis())
                ? round(last) : CompletableFuture.completedFuture(null));
    }

    /** A channel without a policy of its own starts from what others ask, which a graph that still loads lacks. */
    private boolean awaitsGraph() {
        return !services.graph().isSynced()
                && !FeeEngine.isOver(GRAPH_AWAITED_FOR.toMillis(), startedMs, services.clock().millis())
                && services.channels().all().stream().anyMatch(one -> services.channels().stored(one.ref()).isEmpty());
    }

    private FeeRounds.Last synchronize() throws SQLException {
        FeeRounds.Last last = tables.feeRounds().last();
        // The process that has stored them tells the others, unless it dies first.
        if (last.revision() != loadedRevision) {
            tables.loadPolicies(services.channels());
            loadedRevision = last.revision();
        }
        return last;
    }

    private CompletionStage<Void> round(FeeRounds.Last last) {
        long began = System.nanoTime();
        return rebalancer.recordOutcomes().thenCompose(_ -> services.states().get())
                .thenCompose(states -> tables.ask(() -> round(last, states, began)))
                .thenAccept(payments -> payments.forEach(rebalancer::pay));
    }

    /** Blocks. @return what is to be paid now */
    private List<Rebalancer.Order> round(FeeRounds.Last last, List<ShownChannel> states, long began)
            throws SQLException {
        long nowMs = services.clock().millis();
        long historyToMs = System.currentTimeMillis();
        Map<ChannelRef, Traffic> traffic = Signals.traffic(tables.history().finalFlows(
                Math.max(last.historyToMs(), historyToMs - HISTORY_READ.toMillis()), historyToMs));
        Map<PublicKey, PeerState> known = new HashMap<>();
        for (FeeRounds.Peer peer : tables.feeRounds().peers()) {
            known.put(peer.id(), services.codec().decode(peer.record(), PeerState.class));
        }
        List<Signals.Open> open = Signals.open(states, services.channels());
        RebalanceCosts costs = Rebalancer.costs(tables.feeHistory().rebalances(), services.codec(), nowMs);

        FeeEngine.Round round = FeeEngine.round(new FeeEngine.State(last.atMs(), known),
                Signals.peers(open, traffic, costs, services.graph()), costs, services.settings(), nowMs);

        boolean auto = services.settings().mode() == FeeSettings.Mode.AUTO;
        List<Rebalancer.Order> orders = round.rebalances().stream().map(rebalancer::order).toList();
        FeeRounds.Round rows = new FeeRounds.Round(last.revision(), nowMs, historyToMs,
                round.state().peers().entrySet().stream().map(peer -> new FeeRounds.Peer(peer.getKey(),
                        services.codec().encode(peer.getValue()))).toList(),
                new FeeHistory.Entries(round.decisions().stream().map(decision -> new FeeHistory.Decision(
                        decision.channel().value(), nowMs, auto, services.codec().encode(decision))).toList(),
                        samples(open, traffic, round.decisions(), auto, nowMs),
                        orders.stream().map(order -> rebalancer.row(order, nowMs)).toList()));
        if (!tables.store(services.channels(), auto ? policies(round.decisions()) : Map.of(),
                policies -> tables.feeRounds().store(rows, policies))) {
            LOG.debug("fee round discarded: policies or another round were stored meanwhile");
            return List.of();
        }
        LOG.info("fee round: {} channels, {} policies {}, {} rebalancings, in {} ms", open.size(),
                round.decisions().size(), auto ? "changed" : "suggested", orders.size(),
                (System.nanoTime() - began) / 1_000_000);
        return orders;
    }

    private Map<ChannelRef, StoredPolicy> policies(List<FeeDecision> decisions) {
        long nowMs = System.currentTimeMillis();
        return decisions.stream().collect(Collectors.toMap(FeeDecision::channel, decision -> new StoredPolicy(
                decision.after(), false, services.channels().stored(decision.channel()).map(StoredPolicy::former)
                        .orElse(StoredPolicy.Former.NONE)
                        .and(decision.before(), nowMs, nowMs + FeeEngine.FORMER_ACCEPTED_FOR.toMillis()))));
    }

    private static List<FeeHistory.Sample> samples(List<Signals.Open> open, Map<ChannelRef, Traffic> traffic,
            List<FeeDecision> decisions, boolean applied, long nowMs) {
        Map<ChannelRef, FeeDecision> decided = decisions.stream()
                .collect(Collectors.toMap(FeeDecision::channel, decision -> decision));
        List<FeeHistory.Sample> samples = new ArrayList<>();
        for (Signals.Open one : open) {
            FeeDecision decision = decided.get(one.ref());
            if (decision != null || traffic.containsKey(one.ref())) {
                Traffic carried = traffic.getOrDefault(one.ref(), Traffic.NONE);
                samples.add(new FeeHistory.Sample(one.ref().value(), nowMs,
                        (decision != null && applied ? decision.after() : one.signals().policy())
                                .feeProportionalMillionths(),
                        one.signals().balanceMsat(), carried.forwards(), carried.outMsat(), carried.feesMsat()));
            }
        }
        return samples;
    }
}
