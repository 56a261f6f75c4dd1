package lnhub.actors.peer;

import java.util.ArrayDeque;
import java.util.Queue;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.MessageCodec;
import lnhub.protocol.wire.Pong;

/**
 * What a peer is owed for what it asks. A pong may be ten thousand times as long as its ping, so a peer gets no more
 * answers than it reads: the rest waits here, where each takes a few bytes, and nothing more is read from the peer.
 */
final class PendingAnswers {
    private static final int MAX_UNREAD_BYTES = 128 * 1024;
    private static final int MAX_WAITING = 32_768;
    private static final long PATIENCE_NANOS = 10_000_000_000L;
    /** A pong without what it ignores, as it is on the wire (BOLT 1 and 8); an error is longer, which does no harm. */
    private static final int FRAME_BYTES = 2 + 2 + 18 + 16;

    private final PeerConnection peer;
    private final Queue<Message> waiting = new ArrayDeque<>();
    private long waitingBytes;
    /** Of what we have answered, and what we had sent in all when we looked last. */
    private long unreadBytes;
    private long sentBefore;
    private long movedAt;

    PendingAnswers(PeerConnection peer) {
        this.peer = peer;
    }

    void add(Message answer) {
        movedAt = waiting.isEmpty() ? System.nanoTime() : movedAt;
        waiting.add(answer);
        waitingBytes += memory(answer);
        sendWhatIsRead();
        if (answer instanceof ChannelReestablish zeros) {
            // Made here: between processes the zeros could be lost, and the error arrive alone.
            add(UnknownChannels.error(zeros.channelId()));
        }
    }

    /** To be called now and then while something waits. */
    void sendWhatIsRead() {
        long sent = peer.bytesSent();
        movedAt = sent == sentBefore ? movedAt : System.nanoTime();
        unreadBytes = Math.max(0, unreadBytes - (sent - sentBefore));
        sentBefore = sent;
        while (!waiting.isEmpty() && unreadBytes < MAX_UNREAD_BYTES) {
            Message next = waiting.remove();
            waitingBytes -= memory(next);
            unreadBytes += FRAME_BYTES + length(next);
            peer.send(next);
        }
    }

    private static int length(Message answer) {
        return switch (answer) {
            case Pong pong -> pong.ignoredLength();
            case ErrorMessage error -> error.data().length();
            case ChannelReestablish zeros -> MessageCodec.encode(zeros).length;
            default -> throw new IllegalArgumentException(answer + " answers nothing");
        };
    }

    /** About what waits here takes in memory. */
    long bytes() {
        return waitingBytes;
    }

    /** Of a pong only the length is kept. */
    private static int memory(Message answer) {
        return FRAME_BYTES + (answer instanceof Pong ? 0 : length(answer));
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Whether the peer reads nothing at all, or had asked for far too much before we stopped to listen. */
    boolean isHopeless() {
        return waiting.size() > MAX_WAITING
                || !waiting.isEmpty() && System.nanoTime() - movedAt > PATIENCE_NANOS;
    }
}
