package lnhub.actors.rpc;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Updates;
import lnhub.actors.peer.PeerMessage;

/** What peers say to one program, no faster than it reads: strangers may say at once what would end its stream. */
final class HeardMessages {
    /** Twice what all strangers may say in a while. For all streams together too: they share the latest messages. */
    private static final int MAX_BYTES = 8 << 20;
    private static final int AT_ONCE_BYTES = 1 << 16;
    private static final int LEAST_BYTES = 256;

    private final Updates<PeerMessage> program;
    private final Queue<PeerMessage> unsent = new ArrayDeque<>();
    private int unsentBytes;
    private boolean sending;

    HeardMessages(Updates<PeerMessage> program) {
        this.program = program;
    }

    void heard(PeerMessage message) {
        if (keeps(message)) {
            send(false);
        } else {
            program.failed(new Refused(Refused.Code.RESOURCE_EXHAUSTED,
                    "the stream has ended, since messages were not read in time"));
        }
    }

    private synchronized boolean keeps(PeerMessage message) {
        if (unsentBytes > MAX_BYTES) {
            // A call that nobody reads stays open behind its error. The count stays, so that no more are kept.
            unsent.clear();
            return false;
        }
        unsentBytes += bytes(message);
        return unsent.add(message);
    }

    private void send(boolean read) {
        List<PeerMessage> next = next(read);
        if (!next.isEmpty()) {
            next.forEach(program::next);
            // Of a fast program that is at once: the stack would grow for as long as peers speak.
            program.whenRead(() -> CompletableFuture.runAsync(() -> send(true)));
        }
    }

    private synchronized List<PeerMessage> next(boolean read) {
        List<PeerMessage> next = new ArrayList<>();
        if (read || !sending) {
            for (int rest = unsentBytes - AT_ONCE_BYTES; unsentBytes > rest && !unsent.isEmpty();) {
                next.add(unsent.remove());
                unsentBytes -= bytes(next.getLast());
            }
            sending = !next.isEmpty();
        }
        return next;
    }

    private static int bytes(PeerMessage message) {
        return Math.max(LEAST_BYTES, message.data().length());
    }
}
