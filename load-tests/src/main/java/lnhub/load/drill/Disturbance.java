package lnhub.load.drill;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import lnhub.load.drill.Gaps.Longest;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.peer.SyntheticPeer;
import lnhub.load.report.DrillReport;
import lnhub.load.report.DrillReport.Spread;

/**
 * What one action does to the busy channels: to all, and to those that are elsewhere. It may touch one process after
 * the other; a channel then counts as elsewhere for those turns in which it is.
 */
final class Disturbance {
    private static final double NANOS_PER_MS = 1e6;

    private final List<SyntheticPeer> peers;
    private final Gaps gaps;
    private final Map<SyntheticChannel, Longest> all = new HashMap<>();
    private final Map<SyntheticChannel, Longest> elsewhere = new HashMap<>();
    /** How many connections each peer had had when the turn began. */
    private final Map<SyntheticPeer, Integer> connections = new HashMap<>();
    private final Set<SyntheticChannel> hostedElsewhere = new HashSet<>();
    private final Set<SyntheticChannel> disconnected = new HashSet<>();
    private final Set<Long> touched = new HashSet<>();
    /** Nothing is elsewhere before the first turn, and so nothing at all when the database is what is touched. */
    private Whereabouts before = Whereabouts.UNKNOWN;

    /** It begins now. */
    Disturbance(List<SyntheticPeer> peers, Gaps gaps) {
        this.peers = peers;
        this.gaps = gaps;
        gaps.begin(peers.stream().flatMap(peer -> peer.channels().stream()).toList());
    }

    /** Ends a turn, and begins the next. */
    void turn(Whereabouts now) {
        Map<SyntheticChannel, Longest> longest = gaps.longest();
        longest.forEach((channel, one) -> all.merge(channel, one, Longest::or));
        peers.stream().filter(peer -> before.isElsewhere(peer.nodeId().toHex(), touched, now))
                .flatMap(peer -> peer.channels().stream())
                .forEach(channel -> elsewhere.merge(channel, longest.get(channel), Longest::or));
        for (SyntheticPeer peer : peers) {
            if (before.isHostedElsewhere(peer.nodeId().toHex(), touched, now)) {
                hostedElsewhere.addAll(peer.channels());
                if (peer.connections() != connections.get(peer)) {
                    disconnected.addAll(peer.channels());
                }
            }
            connections.put(peer, peer.connections());
        }
        touched.clear();
        gaps.reunite();
        before = now;
    }

    boolean hasTurned() {
        return !all.isEmpty();
    }

    /** In this turn. */
    void touch(long pid) {
        touched.add(pid);
        gaps.touch(peers.stream().filter(peer -> before.isAt(peer.nodeId().toHex(), Set.of(pid)))
                .flatMap(peer -> peer.channels().stream()).toList());
    }

    /** Over the turns that have ended. */
    Spread ofAll(ToLongFunction<Longest> nanos) {
        return spread(all.values(), nanos);
    }

    Spread elsewhere(ToLongFunction<Longest> nanos) {
        return spread(elsewhere.values(), nanos);
    }

    DrillReport.OtherHosts otherHosts() {
        return new DrillReport.OtherHosts(hostedElsewhere.size(), disconnected.size());
    }

    private static Spread spread(Collection<Longest> channels, ToLongFunction<Longest> nanos) {
        long[] sorted = channels.stream().mapToLong(nanos).sorted().toArray();
        return new Spread(sorted.length, percentileMs(sorted, 50), percentileMs(sorted, 99), percentileMs(sorted, 100));
    }

    private static double percentileMs(long[] sorted, int percent) {
        return sorted.length == 0 ? 0 : sorted[Math.ceilDiv(sorted.length * percent, 100) - 1] / NANOS_PER_MS;
    }
}
