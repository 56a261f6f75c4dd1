package lnhub.actors.rpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import lnhub.actors.news.Feed;
import lnhub.actors.rpc.GraphQueries.Edge;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** Tells once a second how the graph has changed, and looks at it only while somebody wants to know. */
public final class GraphChanges {
    private static final Duration EVERY = Duration.ofSeconds(1);
    /** What is told at once: the first hour of a node brings the whole network. */
    private static final int MOST = 100;

    private final ApiServices services;
    private final Function<Channel, Edge> edges;
    private final Feed<Batch> feed;
    private Optional<Graph> told = Optional.empty();

    public record Batch(List<Change> changes) {
    }

    public sealed interface Change {
    }

    public record NodeAnnounced(NodeAnnouncement announcement) implements Change {
    }

    public record ChannelUpdated(Edge edge, int direction) implements Change {
    }

    /** @param height of the block that has spent its funding output */
    public record ChannelSpent(Edge edge, int height) implements Change {
    }

    GraphChanges(ApiServices services, Function<Channel, Edge> edges) {
        this.services = services;
        this.edges = edges;
        this.feed = Feed.local(services.system(), "graph", Batch.class);
        services.system().scheduler().scheduleWithFixedDelay(EVERY, EVERY,
                () -> services.tables().blocking().execute(this::look), services.system().executionContext());
    }

    synchronized Runnable listen(Consumer<Batch> listener) {
        told = told.or(() -> Optional.of(services.graph()));
        return feed.listen(listener);
    }

    synchronized void look() {
        if (!feed.isWanted()) {
            told = Optional.empty();
            return;
        }
        Graph now = services.graph();
        told.filter(before -> before != now).ifPresent(before -> compare(before, now));
        told = Optional.of(now);
    }

    private void compare(Graph before, Graph now) {
        List<Change> changes = new ArrayList<>();
        for (Channel channel : now.channels()) {
            Optional<Channel> was = before.channel(channel.shortChannelId());
            if (was.orElse(null) != channel) {
                changed(was, channel, changes);
            }
        }
        for (Node node : now.nodes()) {
            if (node.announced().isPresent()
                    && !before.node(node.nodeId()).flatMap(Node::announced).equals(node.announced())) {
                changes.add(new NodeAnnounced(node.announcement().orElseThrow()));
            }
        }
        for (int i = 0; i < changes.size(); i += MOST) {
            feed.tell(new Batch(changes.subList(i, Math.min(i + MOST, changes.size()))));
        }
    }

    private void changed(Optional<Channel> was, Channel channel, List<Change> changes) {
        for (int direction : List.of(0, 1)) {
            Optional<Direction> update = channel.direction(direction);
            if (update.isPresent() && !was.flatMap(known -> known.direction(direction)).equals(update)) {
                changes.add(new ChannelUpdated(edges.apply(channel), direction));
            }
        }
        if (channel.isSpent() && !was.map(Channel::isSpent).orElse(false)) {
            changes.add(new ChannelSpent(edges.apply(channel), channel.spentHeight().orElseThrow().intValue()));
        }
    }
}
