package lnhub.actors.gossip;

import akka.actor.typed.ActorRef;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import lnhub.actors.LogLimit;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.GossipTimestampFilter;
import lnhub.protocol.wire.NodeAnnouncement;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.QueryShortChannelIds;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.Warning;
import lnhub.routing.gossip.GossipAnswers;
import lnhub.routing.gossip.GossipFilter;
import lnhub.routing.gossip.Outcome;
import lnhub.routing.graph.Graph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections that gossip goes over: what is received waits for its turn, what is asked is answered. */
final class GossipPeers {
    private static final Logger LOG = LoggerFactory.getLogger(GossipPeers.class);
    private static final LogLimit WRONG_GOSSIP = new LogLimit(60);
    /** A peer that has broken so many rules is not worth the connection. */
    private static final int MAX_WRONGS = 10;
    /** Begun with one flush. Each goes through the whole graph, even if nothing passes: some seconds for so many. */
    private static final int MAX_BACKLOGS = 250;

    private final GossipServices services;
    private final GossipInbox inbox;
    private final PeerSyncs syncs;
    private final GossipAnswers answers;
    private final Map<ActorRef<ConnectionCommand>, GossipPeer> byConnection = new LinkedHashMap<>();
    private final EarlyChannels.Room room = new EarlyChannels.Room();
    /** Who has a new filter, and is still to be sent what is known already; the first to ask first. */
    private final Set<GossipPeer> wantBacklog = new LinkedHashSet<>();

    GossipPeers(GossipServices services, GossipInbox inbox, PeerSyncs syncs, Supplier<Graph> graph) {
        this.services = services;
        this.inbox = inbox;
        this.syncs = syncs;
        this.answers = new GossipAnswers(services.chainHash(), graph);
    }

    Collection<GossipPeer> all() {
        return byConnection.values();
    }

    /** @param introduction what it is told unasked @return whether the connection is new */
    boolean connected(GossipCommand.PeerConnected m, Iterator<GossipMessage> introduction) {
        GossipPeer peer = new GossipPeer(m.connection(), m.nodeId(), m.queries(), room);
        if (byConnection.putIfAbsent(m.connection(), peer) != null) {
            return false;
        }
        syncs.connected(peer);
        peer.outbox.add(GossipOutbox.Kind.OWN, introduction);
        return true;
    }

    /** @return whether there was such a connection */
    boolean disconnected(ActorRef<ConnectionCommand> connection) {
        GossipPeer peer = byConnection.remove(connection);
        if (peer == null) {
            return false;
        }
        peer.closing = true;
        peer.early.end();
        peer.earlyChannels.end();
        wantBacklog.remove(peer);
        inbox.forget(peer);
        syncs.forget(peer);
        return true;
    }

    Optional<GossipPeer> find(ActorRef<ConnectionCommand> connection) {
        return Optional.ofNullable(byConnection.get(connection));
    }

    /** Queries are answered at once, what tells of the network waits to be judged. */
    void received(GossipPeer peer, GossipMessage message) {
        if (peer.closing) {
            return;
        }
        switch (message) {
            case ChannelAnnouncement m -> inbox.offer(peer, m);
            case ChannelUpdate m -> inbox.offer(peer, m);
            case NodeAnnouncement m -> inbox.offer(peer, m);
            case ReplyShortChannelIdsEnd m -> {
                // What it ends has to be judged first, or we would ask for more than we can take.
                if (syncs.expectsEnd(peer)) {
                    inbox.offer(peer, m);
                } else if (!syncs.isLate(peer)) {
                    wrong(peer, "reply_short_channel_ids_end that was not asked for", false);
                }
            }
            case ReplyChannelRange m -> syncs.receive(peer, m).ifPresent(reason -> wrong(peer, reason, false));
            case QueryChannelRange m -> answer(peer, m);
            case QueryShortChannelIds m -> answer(peer, m);
            case GossipTimestampFilter m -> filter(peer, m);
        }
    }

    /**
     * A node can announce itself so that others pass on what is invalid, see ops/guide/interop.md: that must not cost
     * them the connection of their channels.
     */
    void rejected(GossipPeer peer, GossipMessage message, Outcome.Rejected why) {
        if (!(message instanceof NodeAnnouncement m) || m.nodeId().equals(peer.nodeId)) {
            wrong(peer, why.reason(), why.close());
        } else if (!peer.warnedOfOthers) {
            peer.warnedOfOthers = true;
            warn(peer, why.reason());
        }
    }

    private static void warn(GossipPeer peer, String reason) {
        LOG.atLevel(WRONG_GOSSIP.level()).log("gossip of {} is wrong: {}", peer.nodeId, reason);
        peer.connection.tell(new ConnectionCommand.Send(Warning.ofConnection(reason)));
    }

    /** "SHOULD send a warning. MAY close the connection." */
    void wrong(GossipPeer peer, String reason, boolean close) {
        if (peer.closing) {
            return;
        }
        warn(peer, reason);
        peer.wrongs++;
        if (close || peer.wrongs >= MAX_WRONGS) {
            peer.closing = true;
            inbox.forget(peer);
            syncs.forget(peer);
            peer.connection.tell(new ConnectionCommand.Close(reason));
        }
    }

    /** What came too early is to be judged again. @param isKnown whether the channel of an update is by now */
    void offerEarly(Predicate<ChannelUpdate> isKnown) {
        for (GossipPeer peer : all()) {
            peer.early.take(isKnown).forEach(m -> inbox.offer(peer, m));
            peer.earlyChannels.take().forEach(m -> inbox.offer(peer, m));
        }
    }

    void tick() {
        all().forEach(peer -> peer.outbox.tick());
        syncs.tick(all());
    }

    /** A new filter takes effect at once, and for what is known already with a flush, in its turn. */
    void startBacklogs() {
        all().forEach(peer -> peer.backlogBegun = false);
        int begun = 0;
        for (Iterator<GossipPeer> waiting = wantBacklog.iterator(); waiting.hasNext() && begun < MAX_BACKLOGS;) {
            GossipPeer peer = waiting.next();
            peer.backlogBegun = !peer.outbox.has(GossipOutbox.Kind.BACKLOG)
                    && peer.outbox.add(GossipOutbox.Kind.BACKLOG, answers.backlog(peer.filter));
            if (peer.backlogBegun) {
                waiting.remove();
                begun++;
            }
        }
    }

    private void filter(GossipPeer peer, GossipTimestampFilter m) {
        if (m.chainHash().equals(services.chainHash())) {
            peer.filter = GossipFilter.of(m);
            if (m.timestampRange() > 0) {
                wantBacklog.add(peer);
            } else {
                wantBacklog.remove(peer);
            }
        }
    }

    /** "If it has not sent all reply_channel_range to a previously received query: MAY send a warning." */
    private void answer(GossipPeer peer, QueryChannelRange query) {
        if (peer.outbox.has(GossipOutbox.Kind.RANGE_ANSWER)) {
            wrong(peer, "query_channel_range before the answer to the last one", false);
        } else {
            peer.outbox.answer(GossipOutbox.Kind.RANGE_ANSWER, answers.answer(query));
        }
    }

    private void answer(GossipPeer peer, QueryShortChannelIds query) {
        if (peer.outbox.has(GossipOutbox.Kind.CHANNELS_ANSWER)) {
            wrong(peer, "query_short_channel_ids before the answer to the last one", false);
            return;
        }
        answers.answer(query).ifPresentOrElse(
                messages -> peer.outbox.answer(GossipOutbox.Kind.CHANNELS_ANSWER, messages),
                () -> wrong(peer, "query_short_channel_ids whose ids cannot be decoded", false));
    }
}
