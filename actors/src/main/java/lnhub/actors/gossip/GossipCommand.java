package lnhub.actors.gossip;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.GossipMessage;
import lnhub.routing.forward.RelayPolicy;

/** What the gossip actor is told. */
public sealed interface GossipCommand permits GossipCommand.PeerConnected,
        GossipCommand.PeerDisconnected,
        GossipCommand.FromPeer,
        GossipCommand.Unsent,
        GossipCommand.LocalChannelAnnounced,
        GossipCommand.LocalChannelUpdate,
        GossipCommand.LocalChannelClosed,
        GossipCommand.LocalChannelLeft,
        MemberMessage,
        GossipInternal {

    /** @param queries whether both sides support gossip_queries */
    record PeerConnected(ActorRef<ConnectionCommand> connection, PublicKey nodeId, boolean queries)
            implements GossipCommand {
    }

    record PeerDisconnected(ActorRef<ConnectionCommand> connection) implements GossipCommand {
    }

    record FromPeer(ActorRef<ConnectionCommand> connection, PublicKey nodeId, GossipMessage message)
            implements GossipCommand {
    }

    /** Answers {@link ConnectionCommand.ReportUnsent}. @param bytes given to the connection and not sent yet */
    record Unsent(ActorRef<ConnectionCommand> connection, long bytes) implements GossipCommand {
    }

    /** A channel of ours may be announced; both halves are there. Told again after each reconnection. */
    record LocalChannelAnnounced(ChannelAnnouncement announcement, long capacitySat, OutPoint funding)
            implements GossipCommand {
    }

    /**
     * A channel of ours can be used, or cannot any more: its channel_update follows from it. An unannounced channel's
     * update goes to its peer alone (BOLT 7, "The channel_update Message").
     *
     * @param alias by which the peer wants to hear of it
     * @param connection to the peer, while connected
     * @param policy what we ask for forwarding through it
     * @param disabled by the operator
     * @param former its short channel id before the last splice
     */
    record LocalChannelUpdate(ChannelRef ref, ShortChannelId shortChannelId, Optional<ShortChannelId> alias,
            PublicKey peer, long capacitySat, boolean announced, boolean usable, RelayPolicy policy,
            Optional<ActorRef<ConnectionCommand>> connection, boolean disabled, Optional<ShortChannelId> former)
            implements GossipCommand {

        /** Of a channel that was never spliced. */
        public LocalChannelUpdate(ChannelRef ref, ShortChannelId shortChannelId, Optional<ShortChannelId> alias,
                PublicKey peer, long capacitySat, boolean announced, boolean usable, RelayPolicy policy,
                Optional<ActorRef<ConnectionCommand>> connection, boolean disabled) {
            this(ref, shortChannelId, alias, peer, capacitySat, announced, usable, policy, connection, disabled,
                    Optional.empty());
        }
        /** Of a channel that the operator has not disabled. */
        public LocalChannelUpdate(ChannelRef ref, ShortChannelId shortChannelId, Optional<ShortChannelId> alias,
                PublicKey peer, long capacitySat, boolean announced, boolean usable, RelayPolicy policy,
                Optional<ActorRef<ConnectionCommand>> connection) {
            this(ref, shortChannelId, alias, peer, capacitySat, announced, usable, policy, connection, false);
        }

        /** Whether it is a zero-conf channel that has no short channel id yet. */
        boolean goesByAlias() {
            return shortChannelId.equals(ChannelParams.aliasOf(ref));
        }
    }

    /** The channel is closed: no more updates of it. */
    record LocalChannelClosed(ShortChannelId shortChannelId) implements GossipCommand {
    }

    /** The channel lives on, but no longer in this process: another one speaks for it. */
    record LocalChannelLeft(ShortChannelId shortChannelId) implements GossipCommand {
    }
}
