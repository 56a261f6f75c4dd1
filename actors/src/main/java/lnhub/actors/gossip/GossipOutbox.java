package lnhub.actors.gossip;

import akka.actor.typed.ActorRef;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.wire.GossipMessage;

/**
 * What one peer is still to be sent, as iterators that make the messages only when the connection has room: a slow
 * peer costs the ids of what it waits for, however much it has asked for.
 */
final class GossipOutbox {
    /** Rounds of relaying a peer may lag behind before it misses one. */
    private static final int MAX_SOURCES = 8;
    /** Sent between two questions for room, and the most that may be unsent then: thousands may leave as much. */
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final long ROOM_BYTES = 32 * 1024;
    /** Sent without a pause, however fast the peer reads: the uplink and the processor are the channels'. */
    private static final int MAX_CHUNKS = 8;
    /** An hour of ticks: time for the whole graph at 10 KB a second. */
    private static final int MAX_TICKS = 120;

    /** Where messages come from. */
    enum Kind {
        RANGE_ANSWER, CHANNELS_ANSWER, OWN, BACKLOG, RELAY
    }

    private record Source(Kind kind, Iterator<? extends GossipMessage> messages, long sinceTick) {
    }

    private final ActorRef<ConnectionCommand> connection;
    private final Deque<Source> answers = new ArrayDeque<>();
    private final Deque<Source> others = new ArrayDeque<>();
    private boolean asked;
    private boolean full;
    private int chunks;
    private long ticks;

    GossipOutbox(ActorRef<ConnectionCommand> connection) {
        this.connection = connection;
    }

    boolean has(Kind kind) {
        return answers.stream().anyMatch(source -> source.kind() == kind)
                || others.stream().anyMatch(source -> source.kind() == kind);
    }

    /** An answer overtakes what is relayed, because the peer waits for it. */
    void answer(Kind kind, Iterator<? extends GossipMessage> messages) {
        answers.add(new Source(kind, messages, ticks));
        send();
    }

    /**
     * Behind everything that waits: an announcement must not be overtaken by its channel's updates.
     *
     * @return false if the peer lags too far behind to be given any more
     */
    boolean add(Kind kind, Iterator<? extends GossipMessage> messages) {
        if (others.size() >= MAX_SOURCES) {
            return false;
        }
        others.add(new Source(kind, messages, ticks));
        send();
        return true;
    }

    /** The connection says how much is still on its way. @return false if it has to be asked again later */
    boolean unsent(long bytes) {
        asked = false;
        full = bytes >= ROOM_BYTES || chunks > MAX_CHUNKS;
        chunks = full ? 0 : chunks;
        send();
        return !full;
    }

    /** What has waited too long is given up: who reads a little now and then would keep it for ever. */
    void tick() {
        ticks++;
        answers.removeIf(this::isStale);
        others.removeIf(this::isStale);
    }

    private boolean isStale(Source source) {
        return ticks - source.sinceTick() > MAX_TICKS;
    }

    void askForRoom() {
        if (full && !asked) {
            ask();
        }
    }

    private void send() {
        if (asked || full) {
            return;
        }
        int sent = 0;
        while (sent < CHUNK_BYTES) {
            Deque<Source> from = answers.isEmpty() ? others : answers;
            if (from.isEmpty()) {
                break;
            }
            Iterator<? extends GossipMessage> messages = from.getFirst().messages();
            if (messages.hasNext()) {
                GossipMessage message = messages.next();
                connection.tell(new ConnectionCommand.Send(message));
                sent += GossipSize.of(message);
            }
            // Not only when there is room again: whoever has all of an answer may ask for the next.
            if (!messages.hasNext()) {
                from.removeFirst();
            }
        }
        chunks = sent < CHUNK_BYTES ? 0 : chunks + 1;
        if (sent > 0) {
            ask();
        }
    }

    private void ask() {
        asked = true;
        connection.tell(new ConnectionCommand.ReportUnsent());
    }
}
