package lnhub.actors.gossip;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Graph;

/**
 * Which channel each funding output belongs to, to know it again when a block spends it. Only the gossip actor writes;
 * any thread may read.
 */
public final class FundingOutputs {
    private final Map<OutPoint, ShortChannelId> channels = new ConcurrentHashMap<>();
    private final Map<ShortChannelId, OutPoint> fundings = new ConcurrentHashMap<>();

    public void watch(OutPoint funding, ShortChannelId shortChannelId) {
        channels.put(funding, shortChannelId);
        fundings.put(shortChannelId, funding);
    }

    /** The channel's funding output, if it was looked up. */
    public Optional<OutPoint> funding(ShortChannelId shortChannelId) {
        return Optional.ofNullable(fundings.get(shortChannelId));
    }

    /** The channel that this output funds, if it was looked up. */
    public Optional<ShortChannelId> channel(OutPoint funding) {
        return Optional.ofNullable(channels.get(funding));
    }

    /** The channels that a block's inputs close. */
    List<ShortChannelId> closedBy(List<OutPoint> spent) {
        return spent.stream().map(this::channel).flatMap(Optional::stream).toList();
    }

    /** Spent channels stay in the graph, and here, for a while: the spend may be reorganised out and come again. */
    void keepOnly(Graph graph, Set<ShortChannelId> entering) {
        Predicate<ShortChannelId> gone = id -> graph.channel(id).isEmpty() && !entering.contains(id);
        channels.values().removeIf(gone);
        fundings.keySet().removeIf(gone);
    }
}
