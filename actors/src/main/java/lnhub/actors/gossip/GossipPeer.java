package lnhub.actors.gossip;

import akka.actor.typed.ActorRef;
import java.util.ArrayDeque;
import java.util.Optional;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.routing.gossip.GossipFilter;
import lnhub.routing.gossip.SyncState;

/** One connection as gossip sees it. */
final class GossipPeer {
    final ActorRef<ConnectionCommand> connection;
    final PublicKey nodeId;
    /** Whether it keeps gossip that is worth asking for. */
    final boolean queries;
    final GossipOutbox outbox;
    /** Received, and waiting to be judged; {@link GossipInbox} bounds it. */
    final ArrayDeque<GossipMessage> received = new ArrayDeque<>();
    long receivedBytes;
    GossipFilter filter = GossipFilter.NOTHING;
    /** With the latest flush it began to be sent all that its filter lets through. */
    boolean backlogBegun;
    SyncState sync = new SyncState.Idle();
    final EarlyUpdates early;
    final EarlyChannels earlyChannels;
    /** We have given up on an answer, which may still come: it is no use any more, but no wrong either. */
    boolean late;
    /** An answer that has come, while we were not ready to ask for more. */
    Optional<ReplyShortChannelIdsEnd> heldEnd = Optional.empty();
    /** Since when we wait for an answer, or when the last synchronisation ended; milliseconds since the epoch. */
    long syncedAtMs;
    long syncStartedMs;
    /** How many channels it has listed since then. */
    int listed;
    /** Which of {@link PeerSyncs#PARTS} it is asked for whole; none in its first synchronisation. */
    int askedPart = -1;
    /** How often it broke a rule. */
    int wrongs;
    /** It was told that it has passed on what another node has spoilt. */
    boolean warnedOfOthers;
    boolean closing;
    /** Whether it had a public channel with us when that was last looked at. */
    boolean partner;

    GossipPeer(ActorRef<ConnectionCommand> connection, PublicKey nodeId, boolean queries, EarlyChannels.Room room) {
        this.connection = connection;
        this.nodeId = nodeId;
        this.queries = queries;
        this.outbox = new GossipOutbox(connection);
        this.early = new EarlyUpdates(room);
        this.earlyChannels = new EarlyChannels(room);
    }

    /** Who it is and no more, for what may outlast the connection: this one holds megabytes. */
    GossipPeer name() {
        GossipPeer name = new GossipPeer(connection, nodeId, queries, new EarlyChannels.Room());
        name.warnedOfOthers = true; // or each name would be warned anew
        return name;
    }
}
