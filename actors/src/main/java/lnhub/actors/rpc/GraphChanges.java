package lnhub.actors.rpc;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import lnhub.actors.api.ChangedPolicy;
import lnhub.actors.api.GraphChange;
import lnhub.actors.api.SpentChannel;
import lnhub.actors.news.Feed;
import lnhub.actors.news.Source;
import lnhub.actors.services.ApiServices;
import lnhub.routing.graph.Channel;
import lnhub.routing.graph.Direction;
import lnhub.routing.graph.Graph;
import lnhub.routing.graph.Node;

/** Tells once a second how the graph has changed, and looks at it only while somebody wants to know. */
final class GraphChanges implements Source<GraphChange> {
    private static final Duration EVERY = Duration.ofSeconds(1);
    /** What is told at once: the first hour of a node brings the whole network. */
    private static final int MOST = 100;

    private final ApiServices services;
    private final GraphQueries queries;
    private final Feed<GraphChange> feed;
    private Optional<Graph> told = Optional.empty();

    GraphChanges(ApiServices services, GraphQueries queries) {
        this.services = services;
        this.queries = queries;
        this.feed = Feed.local(services.system(), "graph", GraphChange.class);
        services.system().scheduler().scheduleWithFixedDelay(EVERY, EVERY,
                () -> services.tables().blocking().execute(this::look), services.system().executionContext());
    }

    @Override
    public synchronized Runnable listen(Consumer<GraphChange> listener) {
        told = told.or(() -> Optional.of(services.network().graph().get()));
        return feed.listen(listener);
    }

    synchronized void look() {
        if (!feed.isWanted()) {
            told = Optional.empty();
            return;
        }
        Graph now = services.network().graph().get();
        told.filter(before -> before != now).ifPresent(before -> compare(before, now));
        told = Optional.of(now);
    }

    private void compare(Graph before, Graph now) {
        List<GraphChange> changes = new ArrayList<>();
        for (Channel channel : now.channels()) {
            Optional<Channel> was = before.channel(channel.shortChannelId());
            if (was.orElse(null) != channel) {
                changed(was, channel, changes);
            }
        }
        for (Node node : now.nodes()) {
            if (node.announced().isPresent()
                    && !before.node(node.nodeId()).flatMap(Node::announced).equals(node.announced())) {
                changes.add(new GraphChange(List.of(GraphQueries.node(node)), List.of(), List.of()));
            }
        }
        for (int i = 0; i < changes.size(); i += MOST) {
            feed.tell(GraphChange.of(changes.subList(i, Math.min(i + MOST, changes.size()))));
        }
    }

    private void changed(Optional<Channel> was, Channel channel, List<GraphChange> changes) {
        for (int direction : List.of(0, 1)) {
            Optional<Direction> update = channel.direction(direction);
            if (update.isPresent() && !was.flatMap(known -> known.direction(direction)).equals(update)) {
                changes.add(new GraphChange(List.of(),
                        List.of(new ChangedPolicy(queries.edge(channel), direction == 1)), List.of()));
            }
        }
        if (channel.isSpent() && !was.map(Channel::isSpent).orElse(false)) {
            changes.add(new GraphChange(List.of(), List.of(), List.of(
                    new SpentChannel(queries.edge(channel), channel.spentHeight().orElseThrow().intValue()))));
        }
    }
}
