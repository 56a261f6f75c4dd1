package lnhub.routing.gossip;

import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Node;
import lnhub.routing.graph.UpdateBudget;

/**
 * What a signer has left for a message. Anybody can replay in a moment what was said over days, so the time between
 * two timestamps refills it where that is more than has passed here. Only that of the last two weeks: timestamps
 * must grow, so who dates his messages back gains each second once.
 */
record Budgets(GossipRules rules, long nowSeconds) {

    UpdateBudget of(Channel channel, ChannelUpdate m) {
        return channel.direction(Direction.of(m))
                .map(last -> refilled(last.budget(), last.update().timestamp(), m.timestamp())).orElseGet(this::full);
    }

    UpdateBudget of(Node node, NodeAnnouncement m) {
        return node.announced().map(last -> refilled(last.budget(), last.announcement().timestamp(), m.timestamp()))
                .orElseGet(this::full);
    }

    private UpdateBudget refilled(UpdateBudget left, long lastTimestamp, long timestamp) {
        long apart = Math.min(timestamp, nowSeconds) - Math.max(lastTimestamp, nowSeconds - GossipRules.STALE_SECONDS);
        long since = apart > 0 ? Math.min(left.atSeconds(), nowSeconds - apart) : left.atSeconds();
        return new UpdateBudget(left.tokensMilli(), since)
                .refilled(rules.updateBurst(), rules.updateRefillSeconds(), nowSeconds);
    }

    private UpdateBudget full() {
        return UpdateBudget.full(rules.updateBurst(), nowSeconds);
    }
}
