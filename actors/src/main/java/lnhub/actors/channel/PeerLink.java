package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import java.util.Optional;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.SpliceMessage;
import lnhub.protocol.wire.UpdateMessage;

/**
 * Numbers a channel's messages to and from one connection, which may be in another process. If one is lost, the
 * connection is closed, and over the next one both sides compare what they have (BOLT 2, "Message Retransmission").
 */
final class PeerLink {
    /** After so many messages the connection is told that it may read on. */
    private static final int CREDIT = 32;
    private static final String LOST = "messages of a channel were lost inside this node";

    final ActorRef<ConnectionCommand> connection;
    private final ChannelRef ref;
    private long received;
    private long sent;
    /** Nothing behind a missing message is accepted, though the numbers may fit again. */
    private boolean gap;
    /** Why the connection was told to close. That has no number, and is repeated at the next count. */
    private Optional<String> closed = Optional.empty();

    PeerLink(ChannelRef ref, ActorRef<ConnectionCommand> connection) {
        this.ref = ref;
        this.connection = connection;
    }

    void send(Message message) {
        connection.tell(new ConnectionCommand.FromChannel(ref, ++sent, message));
    }

    /** @return whether none is missing before it */
    boolean accepts(ChannelCommand.FromPeer from) {
        boolean counted = from.number() != ChannelCommand.FromPeer.UNCOUNTED;
        gap |= counted ? from.number() != received + 1 : changesCommitments(from.message());
        if (gap) {
            close(LOST);
        } else if (counted && ++received % CREDIT == 0) {
            connection.tell(new ConnectionCommand.Consumed(ref, received));
        }
        return !gap;
    }

    /** Of these none may be missing: a revocation that is recorded before a signature makes that wrong for good. */
    private static boolean changesCommitments(Message message) {
        return message instanceof UpdateMessage || message instanceof CommitmentSigned
                || message instanceof RevokeAndAck || message instanceof SpliceMessage;
    }

    void count(long sentToUs) {
        if (closed.isPresent() || sentToUs != received) {
            close(closed.orElse(LOST));
        } else {
            tellCounts();
        }
    }

    /** The connection closes if it has not got all that was sent. */
    void tellCounts() {
        connection.tell(new ConnectionCommand.Counted(ref, sent, received));
    }

    void close(String why) {
        closed = Optional.of(why);
        connection.tell(new ConnectionCommand.Close(why));
    }
}
