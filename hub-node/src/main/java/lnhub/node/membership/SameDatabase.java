package lnhub.node.membership;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.Props;
import akka.pattern.Patterns;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Processes.Row;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A copy of the database lists the processes that run on the original. One that is started on it must not join them:
 * it would host their channels as the copy knows them, behind another fence. So whoever wants to join asks first
 * whether their database lists him.
 */
final class SameDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(SameDatabase.class);
    private static final String NAME = "same-database";
    /** Less than a newcomer waits before it takes the others for dead. */
    private static final long READ_SECONDS = 3;
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);

    private final ActorSystem system;
    private final String id;
    /** By who has answered: whether it may be so. */
    private final Map<Address, Boolean> answers = new ConcurrentHashMap<>();

    /** @param id of this process */
    SameDatabase(ActorSystem system, String id) {
        this.system = system;
        this.id = id;
    }

    /** From now on others are answered. @param away whether this process lacks its database */
    static void answer(ActorSystem system, String id, Processes processes, BooleanSupplier away) {
        system.actorOf(Props.create(Answering.class, () -> new Answering(processes, id, away)), NAME);
    }

    /**
     * Whether one of them has agreed. Until then they are asked with each call.
     *
     * @throws IllegalStateException when one has another database
     */
    boolean isSharedWith(List<Address> others) {
        answers.forEach((other, shared) -> {
            if (!shared) {
                throw new IllegalStateException("the process at " + other + " runs this node, and its database does "
                        + "not list this one. If this one's is a copy, start no hub on it while the node runs; else "
                        + "give both the same hub.journal.url, and start this one again");
            }
        });
        if (others.stream().anyMatch(other -> answers.getOrDefault(other, false))) {
            return true;
        }
        // Who is dead does not answer, and would take nobody in either.
        others.forEach(other -> Patterns.ask(system.actorSelection(other + "/user/" + NAME), id, ANSWER_WITHIN)
                .thenAccept(shared -> answers.merge(other, (Boolean) shared, Boolean::logicalAnd)));
        return false;
    }

    /** One that cannot tell agrees: it may need the newcomer to go on without it. */
    private static final class Answering extends AbstractActor {
        private final Processes processes;
        private final String id;
        private final BooleanSupplier away;

        Answering(Processes processes, String id, BooleanSupplier away) {
            this.processes = processes;
            this.id = id;
            this.away = away;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(String.class, asking -> {
                ActorRef replyTo = getSender();
                CompletableFuture.supplyAsync(() -> away.getAsBoolean() || mayList(asking), Thread::startVirtualThread)
                        .completeOnTimeout(true, READ_SECONDS, TimeUnit.SECONDS)
                        .thenAccept(shared -> replyTo.tell(shared, ActorRef.noSender()));
            }).build();
        }

        private boolean mayList(String asking) {
            try {
                List<String> listed = processes.all().stream().map(Row::id).toList();
                return listed.contains(asking) || !listed.contains(id);
            } catch (SQLException | RuntimeException notNow) {
                LOG.debug("it is not known whether the database lists a newcomer: {}", notNow.toString());
                return true;
            }
        }
    }
}
