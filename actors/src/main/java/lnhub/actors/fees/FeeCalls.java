package lnhub.actors.fees;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.StoredPolicy;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.FeeHistory;
import lnhub.persistence.tables.FeeHistory.Sample;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.fees.FeeDecision;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.PeerSignals;
import lnhub.routing.fees.Rebalance;
import lnhub.routing.forward.RelayPolicy;

/**
 * What the fee engine has done in the last 30 days, and the operator's overrides. It reads the tables, so it does not
 * matter which process runs the engine, or whether any does. A channel that is not open is refused with NOT_FOUND.
 * Lists over time begin with the oldest.
 */
public final class FeeCalls {
    private final FeeServices services;
    private final Tables tables;
    private final NodeChannels channels;

    /** @param spentMsat on rebalancing in the last 24 hours; an open payment counts with its fee limit */
    public record Overview(FeeSettings settings, long lastRoundMs, List<ChannelFees> channels, long spentMsat,
            List<Rebalanced> rebalances) {
    }

    /** @param last without its result */
    public record ChannelFees(ShortChannelId id, PublicKey peer, PeerSignals.Channel now, Optional<Decided> last) {
    }

    public record Explanation(ChannelFees channel, List<Decided> decisions, List<Sample> samples) {
    }

    /** @param applied false for a suggestion */
    public record Decided(long atMs, boolean applied, FeeDecision decision, Optional<Result> result) {
    }

    /** The forwards that left by a channel after a decision, until the next one or the last round. */
    public record Result(long untilMs, long forwards, long outMsat, long feeMsat) {
    }

    public record Rebalanced(FeeHistory.Rebalance row, Rebalance rebalance) {
    }

    /** It blocks. */
    private interface OnChannels<T> {
        T with(List<ShownChannel> states) throws SQLException;
    }

    public FeeCalls(FeeServices services) {
        this.services = services;
        this.tables = services.tables();
        this.channels = services.channels();
    }

    /** @param wanted empty: all */
    private <T> CompletionStage<T> on(Optional<ShortChannelId> wanted, OnChannels<T> work) {
        return services.states().get().thenCompose(states -> tables.ask(() -> {
            Optional<ChannelRef> ref = wanted.map(this::ref);
            List<ShownChannel> chosen = states.stream()
                    .filter(state -> ref.map(state.ref()::equals).orElse(true)).toList();
            if (wanted.isPresent() && Signals.open(chosen, channels).isEmpty()) {
                throw Refusals.unavailable("the channel " + wanted.get() + " is moving or closing: try again");
            }
            return work.with(chosen);
        }));
    }

    private ChannelRef ref(ShortChannelId id) {
        return channels.get(id).map(NodeChannel::ref)
                .orElseThrow(() -> Refusals.notFound("no open channel has the id " + id));
    }

    public CompletionStage<Overview> overview() {
        return on(Optional.empty(), states -> {
            List<FeeHistory.Rebalance> rebalances = tables.feeHistory().rebalances();
            return new Overview(services.settings(), tables.feeRounds().last().atMs(),
                    fees(states, tables.feeHistory().lastDecisions()),
                    Rebalancer.costs(rebalances, services.codec(), services.clock().millis()).todayMsat(),
                    rebalances.stream().map(this::rebalanced).toList());
        });
    }

    /** @param decisions of each channel the last one counts */
    private List<ChannelFees> fees(List<ShownChannel> states, List<FeeHistory.Decision> decisions) {
        Map<Bytes32, FeeHistory.Decision> last = decisions.stream()
                .collect(Collectors.toMap(FeeHistory.Decision::channel, row -> row, (_, later) -> later));
        return Signals.open(states, channels).stream().map(open -> new ChannelFees(open.channel().shortChannelId(),
                        open.channel().peer(), open.signals(),
                        Optional.ofNullable(last.get(open.ref().value())).map(row -> decided(row, Optional.empty()))))
                .sorted(Comparator.comparingLong(fees -> fees.id().value())).toList();
    }

    private Decided decided(FeeHistory.Decision row, Optional<Result> result) {
        return new Decided(row.atMs(), row.applied(), decision(row), result);
    }

    private FeeDecision decision(FeeHistory.Decision row) {
        return services.codec().decode(row.record(), FeeDecision.class);
    }

    private Rebalanced rebalanced(FeeHistory.Rebalance row) {
        return new Rebalanced(row, services.codec().decode(row.record(), Rebalance.class));
    }

    public CompletionStage<Explanation> explain(ShortChannelId channel) {
        return on(Optional.of(channel), states -> {
            long lastRoundMs = tables.feeRounds().last().atMs();
            List<FeeHistory.Decision> rows = tables.feeHistory().decisions(states.getFirst().ref().value());
            List<Sample> samples = tables.feeHistory().samples(states.getFirst().ref().value());
            List<Decided> decisions = new ArrayList<>();
            for (int i = 0; i < rows.size(); i++) {
                decisions.add(decided(rows.get(i), result(samples, rows.get(i).atMs(),
                        i + 1 < rows.size() ? rows.get(i + 1).atMs() : lastRoundMs)));
            }
            return new Explanation(fees(states, rows).getFirst(), decisions, samples);
        });
    }

    private static Optional<Result> result(List<Sample> samples, long fromMs, long untilMs) {
        List<Sample> between = samples.stream()
                .filter(sample -> sample.atMs() > fromMs && sample.atMs() <= untilMs).toList();
        return untilMs <= fromMs ? Optional.empty() : Optional.of(new Result(untilMs,
                between.stream().mapToLong(Sample::forwards).sum(), between.stream().mapToLong(Sample::outMsat).sum(),
                between.stream().mapToLong(Sample::feeMsat).sum()));
    }

    /** None while the engine is off: they would be out of date. */
    public CompletionStage<List<Sample>> samples(ShortChannelId channel) {
        return services.settings().mode() == FeeSettings.Mode.OFF ? CompletableFuture.completedFuture(List.of())
                : tables.ask(() -> tables.feeHistory().samples(ref(channel).value()));
    }

    /**
     * Takes channels from the engine, or gives them back. Pinning keeps the outbound fee, and ends the engine's inbound
     * discount and its limit on HTLCs.
     *
     * @param channel empty: all
     * @return those channels afterwards
     */
    public CompletionStage<List<ChannelFees>> pin(Optional<ShortChannelId> channel, boolean pinned) {
        return on(channel, states -> {
            // Another process may have stored a policy a moment ago.
            tables.loadPolicies(channels);
            List<NodeChannel> open = Signals.open(states, channels).stream().map(Signals.Open::channel).toList();
            if (channel.isEmpty()) {
                tables.requireAll(open);
            }
            Map<ChannelRef, StoredPolicy> changes = new HashMap<>();
            for (NodeChannel one : open) {
                if (channels.isPinned(one.ref()) != pinned) {
                    changes.put(one.ref(),
                            new StoredPolicy(channels.operatorsPolicy(one), pinned, StoredPolicy.Former.NONE));
                }
            }
            tables.store(channels, changes);
            return fees(states, tables.feeHistory().lastDecisions());
        });
    }

    /**
     * Returns to the fee before the last decision that was applied, and pins it. Refuses with FAILED_PRECONDITION if
     * there is none, or the channel has been pinned or changed since.
     */
    public CompletionStage<ChannelFees> undo(ShortChannelId channel) {
        return on(Optional.of(channel), states -> {
            ChannelRef ref = states.getFirst().ref();
            List<FeeHistory.Decision> rows = tables.feeHistory().decisions(ref.value());
            List<FeeDecision> applied = rows.stream().filter(FeeHistory.Decision::applied).map(this::decision).toList();
            if (applied.isEmpty()) {
                throw Refusals.precondition("the fee engine has not changed " + channel + " in the last 30 days");
            }
            tables.loadPolicies(channels);
            if (channels.isPinned(ref) || applied.getLast().after().feeProportionalMillionths()
                    != channels.policy(ref).feeProportionalMillionths()) {
                throw Refusals.precondition("the channel " + channel + " has been pinned or changed since the last"
                        + " decision; set the policy that you want with updatechanpolicy");
            }
            RelayPolicy before = applied.getLast().before();
            boolean byEngine = applied.subList(0, applied.size() - 1).stream()
                    .anyMatch(decision -> decision.after().equals(before));
            RelayPolicy restored = byEngine ? StoredPolicy.withoutEngine(before) : before;
            RelayPolicy now = channels.policy(ref);
            // A decision has the largest HTLC as it was announced. One that was no limit must stay none after a splice.
            long maximumMsat = restored.htlcMaximumMsat() < channels.get(ref).map(NodeChannel::largestHtlcMsat)
                    .orElse(Long.MAX_VALUE) ? restored.htlcMaximumMsat() : Long.MAX_VALUE;
            tables.storePolicies(channels, Map.of(ref, new RelayPolicy(now.feeBaseMsat(),
                    restored.feeProportionalMillionths(), now.cltvExpiryDelta(), now.htlcMinimumMsat(),
                    maximumMsat, restored.inbound())));
            return fees(states, rows).getFirst();
        });
    }
}
