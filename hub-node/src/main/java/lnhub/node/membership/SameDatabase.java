package lnhub.node.membership;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.Props;
import akka.pattern.Patterns;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    /** A supervisor starts a refused one again and again: it must not get in when the database fails for a moment. */
    private static final Duration WARY = Duration.ofMinutes(10);

    private final ActorSystem system;
    /** Two lines: the id of this process, and the URL of its database. */
    private final String question;
    /** By who has answered: whether it may be so. */
    private final Map<Address, Boolean> answers = new ConcurrentHashMap<>();
    /** When the first of the others was asked, when the first was reached, and when the first has answered. */
    private final CompletableFuture<Long> asked = new CompletableFuture<>();
    private final CompletableFuture<Long> reached = new CompletableFuture<>();
    private final CompletableFuture<Long> answered = new CompletableFuture<>();

    /** @param id of this process. @param url of its database */
    SameDatabase(ActorSystem system, String id, String url) {
        this.system = system;
        this.question = id + "\n" + url;
    }

    /** From now on others are answered. @param away whether this process lacks its database */
    static void answer(ActorSystem system, String id, Processes processes, BooleanSupplier away) {
        system.actorOf(Props.create(Answering.class, () -> new Answering(processes, id, away)), NAME);
    }

    /**
     * Who is reached gets all its time to answer, and who has answered all its time to let this one in. Nothing counts
     * before one is asked: this process may have waited for the database, as they have.
     */
    Duration waited() {
        long now = System.nanoTime();
        return Duration.ofNanos(now - answered.getNow(reached.getNow(asked.getNow(now))));
    }

    /**
     * Those of them that have agreed: none speaks for another. The rest are asked with each call.
     *
     * @throws IllegalStateException when one has another database
     */
    List<Address> sharedWith(List<Address> others) {
        answers.forEach((other, shared) -> {
            if (!shared) {
                throw new IllegalStateException("the process at " + other + " runs this node, and its database does "
                        + "not list this one. If this one's is a copy, start no hub on it while the node runs; else "
                        + "give both the same hub.journal.url, and start this one again. Where that process has lost "
                        + "its database since it has refused a copy by the same URL, stop it first");
            }
        });
        others.stream().filter(other -> !answers.containsKey(other)).forEach(this::ask);
        return others.stream().filter(other -> answers.getOrDefault(other, false)).toList();
    }

    /** For the last line of one that was not let in: to start it again does not help where TLS fails. */
    String adviceOn(List<Address> others) {
        if (others.isEmpty()) {
            return ", since one that started earlier is no member yet: look at that one's log";
        }
        return others.stream().anyMatch(answers::containsKey) ? ": start it again"
                : ", and none has answered: all must reach each other at hub.cluster.host and port, and have "
                        + "hub.cluster.tls alike; see whether their certificates have expired";
    }

    /** Who is dead does not answer, and would take nobody in either. */
    private void ask(Address other) {
        asked.complete(System.nanoTime());
        ActorSelection there = system.actorSelection(other + "/user/" + NAME);
        there.resolveOne(ANSWER_WITHIN).thenRun(() -> reached.complete(System.nanoTime()));
        Patterns.ask(there, question, ANSWER_WITHIN).thenAccept(shared -> {
            answered.complete(System.nanoTime());
            answers.merge(other, (Boolean) shared, Boolean::logicalAnd);
        });
    }

    /** One that cannot tell agrees, unless it is wary of that URL: it may take the newcomer to go on without it. */
    private static final class Answering extends AbstractActor {
        private final Processes processes;
        private final String id;
        private final BooleanSupplier away;
        /** When a newcomer was last refused, by the URL of its database. */
        private final Map<String, Long> refusedNanos = new ConcurrentHashMap<>();

        Answering(Processes processes, String id, BooleanSupplier away) {
            this.processes = processes;
            this.id = id;
            this.away = away;
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(String.class, question -> {
                ActorRef replyTo = getSender();
                String asking = question.lines().findFirst().orElse("");
                String url = question.substring(asking.length()).strip();
                refusedNanos.values().removeIf(then -> System.nanoTime() - then >= WARY.toNanos());
                boolean inDoubt = !refusedNanos.containsKey(url);
                CompletableFuture.supplyAsync(() -> lists(asking, url).orElse(inDoubt), Thread::startVirtualThread)
                        .completeOnTimeout(inDoubt, READ_SECONDS, TimeUnit.SECONDS)
                        .thenAccept(shared -> replyTo.tell(shared, ActorRef.noSender()));
            }).build();
        }

        /** Empty when it cannot tell. */
        private Optional<Boolean> lists(String asking, String url) {
            try {
                List<String> listed = away.getAsBoolean() ? List.of() : processes.all().stream().map(Row::id).toList();
                if (!listed.contains(id)) {
                    return Optional.empty();
                }
                if (!listed.contains(asking)) {
                    refusedNanos.put(url, System.nanoTime());
                }
                return Optional.of(listed.contains(asking));
            } catch (SQLException | RuntimeException notNow) {
                LOG.debug("it is not known whether the database lists a newcomer: {}", notNow.toString());
                return Optional.empty();
            }
        }
    }
}
