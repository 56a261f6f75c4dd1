package lnhub.actors;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.Props;
import akka.dispatch.Envelope;
import akka.dispatch.MailboxType;
import akka.dispatch.MessageQueue;
import com.typesafe.config.Config;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import scala.Option;

/** For an actor that may block, and is asked again until it answers: what waits already is not added once more. */
public final class DistinctMailbox implements MailboxType {
    public static final Props PROPS = MailboxSelector.fromConfig("hub-distinct-mailbox");

    /** A message that makes older ones about the same thing needless. */
    public interface Revised {
        Object about();

        long revision();
    }

    /** As Akka calls it. */
    public DistinctMailbox(ActorSystem.Settings settings, Config config) {
    }

    @Override
    public MessageQueue create(Option<ActorRef> owner, Option<ActorSystem> system) {
        return new Waiting();
    }

    private static final class Waiting implements MessageQueue {
        private final SequencedMap<Object, Envelope> queue = new LinkedHashMap<>();

        @Override
        public synchronized void enqueue(ActorRef receiver, Envelope envelope) {
            if (envelope.message() instanceof Revised news) {
                Envelope waiting = queue.get(news.about());
                if (waiting == null || news.revision() > ((Revised) waiting.message()).revision()) {
                    queue.putLast(news.about(), envelope);
                }
            } else {
                queue.putIfAbsent(envelope.message(), envelope);
            }
        }

        @Override
        public synchronized Envelope dequeue() {
            Map.Entry<Object, Envelope> first = queue.pollFirstEntry();
            return first == null ? null : first.getValue();
        }

        @Override
        public synchronized int numberOfMessages() {
            return queue.size();
        }

        @Override
        public synchronized boolean hasMessages() {
            return !queue.isEmpty();
        }

        @Override
        public void cleanUp(ActorRef owner, MessageQueue deadLetters) {
            for (Envelope envelope = dequeue(); envelope != null; envelope = dequeue()) {
                deadLetters.enqueue(owner, envelope);
            }
        }
    }
}
