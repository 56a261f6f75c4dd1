package lnhub.ops.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.forward.ForwardCounts.Sum;
import lnhub.actors.rpc.Figures;
import lnhub.actors.rpc.Figures.ChainFigures;
import lnhub.actors.rpc.Figures.ChannelFigures;
import lnhub.actors.rpc.Figures.Held;
import lnhub.actors.rpc.Figures.JournalFigures;
import lnhub.actors.tower.TowerCalls;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.enforcement.PendingClaim.WaitsFor;

/** Asks the node at each scrape. What takes longer than a look is as it was at the scrape before. */
final class NodeCollector implements MultiCollector {
    private static final double MSAT_PER_SAT = 1_000;
    private static final double MS_PER_SECOND = 1_000;
    /** All channels that are not told of by themselves. */
    private static final String OTHER = "other";

    private final MetricSources sources;
    private final Latest<WalletBalance> wallet;
    private final Latest<List<NodeMember>> members;
    private final Latest<List<PendingClaim>> claims;
    private final Latest<TowerCalls.Stats> towers;

    NodeCollector(MetricSources sources) {
        this.sources = sources;
        this.wallet = new Latest<>(sources.wallet());
        this.members = new Latest<>(sources.members());
        this.claims = new Latest<>(sources.claims());
        this.towers = new Latest<>(sources.towers());
    }

    @Override
    public MetricSnapshots collect() {
        Samples samples = new Samples();
        Figures figures = sources.figures().get();
        figures.states().forEach((state, count) -> samples.gauge(Metric.CHANNELS, count, word(state)));
        figures.channels().forEach(channel -> channel(samples, channel));
        figures.peers().forEach(peer -> {
            samples.gauge(Metric.REPUTATION, peer.reputationMsat() / MSAT_PER_SAT, peer.peer().toHex());
            samples.gauge(Metric.REFUSED, peer.refusedForwards(), peer.peer().toHex());
        });
        figures.failures().forEach((failure, count) ->
                samples.count(Metric.FAILURES, count, word(failure.fault()), failure.code()));
        samples.durations(Metric.FORWARD_DURATION, figures.forwards());
        journal(samples, figures.journal());
        sources.databaseChecks().get().forEach(check ->
                samples.gauge(Metric.DATABASE_UNSAFE, check.failed() ? 1 : 0, check.name()));
        chain(samples, figures.chain());
        claims.get().ifPresent(pending -> claims(samples, pending, figures.chain().height(),
                sources.mempoolMinimum().getAsInt()));
        wallet.get().ifPresent(balance -> wallet(samples, balance));
        towers.get().ifPresent(stats -> towers(samples, stats));
        sources.signer().ifPresent(signer -> SignerSamples.add(samples, signer.status()));
        members.get().ifPresent(all -> members(samples, all));
        return samples.all();
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static void channel(Samples samples, ChannelFigures figures) {
        String channel = figures.name().map(name -> name.channel().toString()).orElse(OTHER);
        String peer = figures.name().map(name -> name.peer().toHex()).orElse(OTHER);
        figures.held().ifPresent(held -> held(samples, held, channel, peer));
        sum(samples, figures.carried().in(), channel, peer, "in");
        sum(samples, figures.carried().out(), channel, peer, "out");
        samples.count(Metric.FEES, figures.carried().feesMsat() / MSAT_PER_SAT, channel, peer);
        figures.carried().failures().forEach((fault, count) ->
                samples.count(Metric.CHANNEL_FAILURES, count, channel, peer, word(fault)));
    }

    private static void held(Samples samples, Held held, String channel, String peer) {
        samples.gauge(Metric.ACTIVE, held.active(), channel, peer);
        samples.gauge(Metric.LOCAL, held.localMsat() / MSAT_PER_SAT, channel, peer);
        samples.gauge(Metric.REMOTE, held.remoteMsat() / MSAT_PER_SAT, channel, peer);
        samples.gauge(Metric.IN_FLIGHT, held.inFlightMsat() / MSAT_PER_SAT, channel, peer);
        samples.gauge(Metric.HTLCS, held.htlcsIn(), channel, peer, "in");
        samples.gauge(Metric.HTLCS, held.htlcsOut(), channel, peer, "out");
        samples.gauge(Metric.COMMON_PART_FULL, held.full(), channel, peer);
    }

    private static void sum(Samples samples, Sum sum, String channel, String peer, String direction) {
        samples.count(Metric.FORWARDS, sum.forwards(), channel, peer, direction);
        samples.count(Metric.FORWARDED, sum.amountMsat() / MSAT_PER_SAT, channel, peer, direction);
    }

    private static void journal(Samples samples, JournalFigures journal) {
        samples.durations(Metric.JOURNAL_DURATION, journal.writes());
        samples.count(Metric.JOURNAL_TRANSACTIONS, journal.written().transactions());
        samples.count(Metric.JOURNAL_EVENTS, journal.written().events());
        samples.count(Metric.JOURNAL_BYTES, journal.written().bytes());
        samples.gauge(Metric.JOURNAL_LAG, journal.lagMs() / MS_PER_SECOND);
    }

    private static void chain(Samples samples, ChainFigures chain) {
        samples.gauge(Metric.HEIGHT, chain.height());
        samples.gauge(Metric.BLOCK, chain.block().getEpochSecond());
        samples.gauge(Metric.AWAKE, chain.audience());
        samples.gauge(Metric.HEARD, chain.heard().getEpochSecond());
    }

    /** @param leastPerKw the mempool's minimum */
    private static void claims(Samples samples, List<PendingClaim> pending, int height, int leastPerKw) {
        Map<WaitsFor, Integer> counts = new EnumMap<>(WaitsFor.class);
        Map<WaitsFor, Long> amounts = new EnumMap<>(WaitsFor.class);
        for (PendingClaim claim : pending) {
            WaitsFor waitsFor = claim.waitsFor(height, leastPerKw);
            counts.merge(waitsFor, 1, Integer::sum);
            amounts.merge(waitsFor, claim.amountSat(), Long::sum);
        }
        for (WaitsFor waitsFor : WaitsFor.values()) {
            samples.gauge(Metric.CLAIMS, counts.getOrDefault(waitsFor, 0), word(waitsFor));
            samples.gauge(Metric.CLAIMED, amounts.getOrDefault(waitsFor, 0L), word(waitsFor));
        }
        pending.stream().map(PendingClaim::deadline).flatMap(Optional::stream).min(Integer::compare)
                .ifPresent(deadline -> samples.gauge(Metric.CLAIM_DEADLINE, deadline));
    }

    private static void wallet(Samples samples, WalletBalance balance) {
        samples.gauge(Metric.WALLET, balance.confirmedSat(), "confirmed");
        samples.gauge(Metric.WALLET, balance.unconfirmedSat(), "unconfirmed");
        samples.gauge(Metric.WALLET, balance.lockedSat(), "locked");
        samples.gauge(Metric.FEE_RESERVE, balance.feeReserveSat());
        samples.gauge(Metric.PROMISED_FEERATE, balance.promisedSatPerVbyte());
    }

    private static void towers(Samples samples, TowerCalls.Stats stats) {
        samples.gauge(Metric.TOWER_BACKLOG, stats.totals().pending());
        samples.gauge(Metric.TOWER_WAIT, stats.longestWait().toSeconds());
        samples.count(Metric.TOWER_SENT, stats.totals().sent());
        samples.count(Metric.TOWER_DROPPED, stats.totals().dropped());
    }

    private static void members(Samples samples, List<NodeMember> members) {
        for (NodeMember.State state : NodeMember.State.values()) {
            samples.gauge(Metric.MEMBERS, members.stream().filter(member -> member.state() == state).count(),
                    word(state));
        }
        members.stream().filter(NodeMember::answers).findFirst().ifPresent(self -> {
            self.hosted().ifPresent(hosted -> {
                samples.gauge(Metric.SHARDS, hosted.shards());
                samples.gauge(Metric.SHARDS_MOVING, hosted.moving());
            });
            self.load().ifPresent(load -> samples.gauge(Metric.CONNECTIONS, load.connections()));
        });
    }
}
