package lnhub.actors.gossip;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.Props;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import com.typesafe.config.Config;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.wire.ChannelUpdate;
import scala.Option;

/**
 * What waits for the gossip actor. Peers can say more than it takes in, so theirs is dropped at a bound, as in
 * {@link GossipInbox}; all else is kept. To stop reading instead would let strangers, who can keep the actor busy, hold
 * up the HTLCs of every peer that gossips.
 */
public final class GossipMailbox implements MailboxType {
    public static final Props PROPS = MailboxSelector.fromConfig("hub-gossip-mailbox");

    private static final long MAX_BYTES = 4L << 20;
    private static final long MAX_TOTAL_BYTES = 64L << 20;
    /** So much of each account finds room however much others say, unless they are more than can be here at once. */
    private static final long SURE_BYTES = 4L << 10;
    /** For that too: what a connection has said stays when it ends, and strangers come and go. */
    private static final long MAX_WITH_SURE_BYTES = 2 * MAX_TOTAL_BYTES;
    /** Another member waits for no more: one that joins needs hundreds of answers, each after the last. */
    private static final int MOST_AHEAD = 6;

    /** As Akka calls it. */
    public GossipMailbox(ActorSystem.Settings settings, Config config) {
    }

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Waiting();
    }

    /** Queries and their answers are counted apart: somebody waits for them, and news must not crowd them out. */
    private record Account(akka.actor.typed.ActorRef<ConnectionCommand> connection, boolean news) {
        Account(GossipCommand.FromPeer m) {
            this(m.connection(), m.message().type() <= ChannelUpdate.TYPE);
        }
    }

    /** What another member says. @param after so many of the other messages have been taken */
    private record Overtaking(Envelope envelope, long after) {
    }

    static final class Waiting implements MessageQueue {
        private final Deque<Envelope> queue = new ArrayDeque<>();
        private final Deque<Overtaking> members = new ArrayDeque<>();
        private final Map<Account, Long> bytes = new HashMap<>();
        private long totalBytes;
        private long taken;

        @Override
        public synchronized void enqueue(ActorRef receiver, Envelope envelope) {
            if (envelope.message() instanceof GossipCommand.FromPeer m) {
                int size = GossipSize.of(m.message());
                long own = bytes.getOrDefault(new Account(m), 0L) + size;
                if (own > MAX_BYTES || totalBytes + size > (own > SURE_BYTES ? MAX_TOTAL_BYTES : MAX_WITH_SURE_BYTES)) {
                    return;
                }
                count(m, size);
            }
            if (envelope.message() instanceof GossipInternal.TurnOver) {
                // Else strangers' queries, which are answered first, would let nothing be judged, not even our own.
                queue.addFirst(envelope);
            } else if (envelope.message() instanceof MemberMessage) {
                members.add(new Overtaking(envelope, taken + Math.min(queue.size(), MOST_AHEAD)));
            } else {
                queue.add(envelope);
            }
        }

        @Override
        public synchronized Envelope dequeue() {
            if (!members.isEmpty() && members.element().after() <= taken) {
                return members.remove().envelope();
            }
            Envelope envelope = queue.poll();
            taken++;
            if (envelope != null && envelope.message() instanceof GossipCommand.FromPeer m) {
                count(m, -GossipSize.of(m.message()));
            }
            return envelope;
        }

        private void count(GossipCommand.FromPeer m, long more) {
            bytes.merge(new Account(m), more, (before, added) -> before + added == 0 ? null : before + added);
            totalBytes += more;
        }

        @Override
        public synchronized int numberOfMessages() {
            return queue.size() + members.size();
        }

        @Override
        public synchronized boolean hasMessages() {
            return numberOfMessages() > 0;
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            for (Envelope envelope = dequeue(); envelope != null; envelope = dequeue()) {
                deadLetters.enqueue(owner, envelope);
            }
        }
    }
}
