package lnhub.actors.fees;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.api.FeeApi;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.StoredPolicy;
import lnhub.actors.services.Refusals;
import lnhub.persistence.tables.FeeHistory;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.fees.FeeDecision;
import lnhub.routing.fees.FeeSettings;
import lnhub.routing.fees.Rebalance;
import lnhub.routing.forward.RelayPolicy;

/** Answers from the tables, so it does not matter which process runs the engine, or whether any does. */
public final class FeeCalls implements FeeApi {
    private final FeeServices services;
    private final Tables tables;
    private final NodeChannels channels;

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

    @Override
    public CompletionStage<Overview> overview() {
        return on(Optional.empty(), states -> {
            List<FeeHistory.Rebalance> rebalances = tables.feeHistory().rebalances();
            return new Overview(services.settings(), lastRound(), fees(states, tables.feeHistory().lastDecisions()),
                    Rebalancer.costs(rebalances, services.codec(), services.clock().millis()).todayMsat(),
                    rebalances.stream().map(this::rebalanced).toList());
        });
    }

    private Optional<Instant> lastRound() throws SQLException {
        return Optional.of(tables.feeRounds().last().atMs()).filter(atMs -> atMs > 0).map(Instant::ofEpochMilli);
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
        return new Decided(Instant.ofEpochMilli(row.atMs()), row.applied(), decision(row), result);
    }

    private FeeDecision decision(FeeHistory.Decision row) {
        return services.codec().decode(row.record(), FeeDecision.class);
    }

    private Rebalanced rebalanced(FeeHistory.Rebalance row) {
        return new Rebalanced(Instant.ofEpochMilli(row.atMs()), row.paymentHash(),
                services.codec().decode(row.record(), Rebalance.class),
                row.status() == FeeHistory.Status.SUCCEEDED ? OptionalLong.of(row.feeMsat()) : OptionalLong.empty(),
                row.status() == FeeHistory.Status.FAILED);
    }

    @Override
    public CompletionStage<Explanation> explain(ShortChannelId channel) {
        return on(Optional.of(channel), states -> {
            long lastRoundMs = tables.feeRounds().last().atMs();
            List<FeeHistory.Decision> rows = tables.feeHistory().decisions(states.getFirst().ref().value());
            List<Sample> samples = samples(states.getFirst().ref());
            List<Decided> decisions = new ArrayList<>();
            for (int i = 0; i < rows.size(); i++) {
                decisions.add(decided(rows.get(i), result(samples, Instant.ofEpochMilli(rows.get(i).atMs()),
                        Instant.ofEpochMilli(i + 1 < rows.size() ? rows.get(i + 1).atMs() : lastRoundMs))));
            }
            return new Explanation(fees(states, rows).getFirst(), decisions, samples);
        });
    }

    private static Optional<Result> result(List<Sample> samples, Instant from, Instant until) {
        List<Sample> between = samples.stream()
                .filter(sample -> sample.at().isAfter(from) && !sample.at().isAfter(until)).toList();
        return !until.isAfter(from) ? Optional.empty() : Optional.of(new Result(until,
                between.stream().mapToLong(Sample::forwards).sum(), between.stream().mapToLong(Sample::outMsat).sum(),
                between.stream().mapToLong(Sample::feeMsat).sum()));
    }

    @Override
    public CompletionStage<List<Sample>> samples(ShortChannelId channel) {
        return services.settings().mode() == FeeSettings.Mode.OFF ? CompletableFuture.completedFuture(List.of())
                : tables.ask(() -> samples(ref(channel)));
    }

    private List<Sample> samples(ChannelRef ref) throws SQLException {
        return tables.feeHistory().samples(ref.value()).stream().map(row -> new Sample(Instant.ofEpochMilli(row.atMs()),
                row.ppm(), row.balanceMsat(), row.forwards(), row.outMsat(), row.feeMsat())).toList();
    }

    @Override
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

    @Override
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
