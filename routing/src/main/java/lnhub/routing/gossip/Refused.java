package lnhub.routing.gossip;

import java.util.Iterator;
import lnhub.protocol.units.ShortChannelId;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.PersistentMap;
import lnhub.routing.graph.Worth;

/**
 * The channels for which the graph had no room: neither peers nor the chain are asked for them again and again. Each
 * gets another chance once a day, since what was better may have ended.
 */
record Refused(PersistentMap<ShortChannelId, Worth> worths) {
    static final Refused NONE = new Refused(PersistentMap.empty());
    static final int BLOCKS = 144;
    /** Some 35 MB, and the outputs of 21 full blocks. One beyond that costs what a forged announcement does. */
    private static final int MAX = 500_000;

    boolean has(ShortChannelId id) {
        return worths.get(id).isPresent();
    }

    /** Whether it was refused, and as it was then would be again. */
    boolean stands(ShortChannelId id, Graph graph, GossipRules rules) {
        return worths.get(id).filter(worth -> !Pruning.hasRoom(graph, rules, worth)).isPresent();
    }

    Refused with(Worth worth) {
        return worths.size() < MAX ? new Refused(worths.with(worth.shortChannelId(), worth)) : this;
    }

    /** Without those whose turn it is with this block. */
    Refused at(int blockHeight) {
        PersistentMap<ShortChannelId, Worth> left = worths;
        for (Iterator<Worth> all = worths.values(); all.hasNext();) {
            ShortChannelId id = all.next().shortChannelId();
            if (Math.floorMod(Long.hashCode(id.value()), BLOCKS) == blockHeight % BLOCKS) {
                left = left.without(id);
            }
        }
        return new Refused(left);
    }
}
