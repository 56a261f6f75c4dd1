package lnhub.actors.peer;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.UnknownMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What programs beside the node say over the connections of this process, and what peers say to them. */
public final class PeerMessages {
    private static final Logger LOG = LoggerFactory.getLogger(PeerMessages.class);
    /** What a peer may have unread before no more is sent to it: its connection is its channels' first. */
    static final long MAX_UNREAD_BYTES = 1 << 18;
    /** What one peer may say in a while: it must not drown what others say. */
    static final long MAX_HEARD_BYTES = 1 << 18;
    /** The same of all without an open channel: it waits in memory, and in the queue that channels use too. */
    private static final long MAX_OF_STRANGERS = 4 << 20;
    /** What a message counts however short it is. */
    private static final long LEAST_BYTES = 256;
    private static final long WHILE_NANOS = 30_000_000_000L;

    private final Connections connections;
    private final Consumer<PeerMessage> programs;
    private final LongSupplier nanoTime;
    private final Map<PublicKey, Long> heardBytes = new HashMap<>();
    private long ofStrangers;
    private long since;

    PeerMessages(Connections connections, Consumer<PeerMessage> programs, LongSupplier nanoTime) {
        this.connections = connections;
        this.programs = programs;
        this.nanoTime = nanoTime;
        this.since = nanoTime.getAsLong();
    }

    /** @param programs told of what peers say; never blocks. @return takes what is to be said */
    public static Consumer<PeerMessage> start(Connections connections, Consumer<PeerMessage> programs) {
        PeerMessages messages = new PeerMessages(connections, programs, System::nanoTime);
        connections.listen(messages::heard);
        return messages::say;
    }

    /** Of a type that the node does not know: others than those of programs are ignored. */
    void heard(PublicKey peer, UnknownMessage message) {
        if (message.type() >= PeerMessage.FIRST_TYPE && mayBeHeard(peer, message.payload().length())) {
            programs.accept(new PeerMessage(peer, message.type(), message.payload()));
        }
    }

    private synchronized boolean mayBeHeard(PublicKey peer, int bytes) {
        if (nanoTime.getAsLong() - since > WHILE_NANOS) {
            heardBytes.clear();
            ofStrangers = 0;
            since = nanoTime.getAsLong();
        }
        long counted = Math.max(bytes, LEAST_BYTES);
        return heardBytes.merge(peer, counted, Long::sum) <= MAX_HEARD_BYTES
                && (connections.hasOpenChannel(peer) || (ofStrangers += counted) <= MAX_OF_STRANGERS);
    }

    /** Nothing, when the peer is connected to another process. */
    void say(PeerMessage message) {
        connections.to(message.peer()).ifPresent(connection -> {
            if (connection.unflushedBytes() < MAX_UNREAD_BYTES) {
                connection.send(new UnknownMessage(message.type(), message.data()));
            } else {
                LOG.info("a message of type {} is not sent to {}, which does not read", message.type(),
                        message.peer());
            }
        });
    }
}
