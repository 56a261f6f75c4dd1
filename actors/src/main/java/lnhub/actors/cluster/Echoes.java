package lnhub.actors.cluster;

import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.Identify;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether messages reach the other members, and theirs come back. Akka's heartbeats have a TCP connection of their own:
 * the one for offers and preimages can stall alone, when a firewall forgets it or only small packets pass, or carry
 * less than is put into it, so that all arrives ever later.
 */
final class Echoes {
    private static final Logger LOG = LoggerFactory.getLogger(Echoes.class);
    /** For each member that is late: so the side that misses fewer is the first to ask who goes on. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration LATE = Duration.ofSeconds(10);
    /** Answers may lag so many times as long as they may stay away: a long list of channels may be ahead of them. */
    private static final int LAG_PER_SILENCE = 4;

    private final ActorSystem system;
    private final ActorRef replyTo;
    private final Map<Address, Calls> calls = new ConcurrentHashMap<>();

    /**
     * Those to one member, by the time that was counted for it.
     *
     * @param heard    when the last answer came
     * @param answered when the call was made that it answered
     */
    private record Calls(Duration now, Duration heard, Duration answered) {
        static final Calls NONE = new Calls(Duration.ZERO, Duration.ZERO, Duration.ZERO);

        Duration silence() {
            return Collections.max(List.of(now.minus(heard), now.minus(answered).dividedBy(LAG_PER_SILENCE)));
        }

        boolean isLate() {
            return silence().compareTo(LATE) >= 0;
        }
    }

    /** @param replyTo gets what is to be {@link #heard} */
    Echoes(ActorSystem system, ActorRef replyTo) {
        this.system = system;
        this.replyTo = replyTo;
    }

    /**
     * Time that says nothing is left out, and what was counted stays: who began anew would lose his lead.
     *
     * @param beating whether a member's heartbeats come
     * @param passed  since the last call; nothing where this process was away
     */
    void call(Set<Address> others, Predicate<Address> beating, Duration passed) {
        calls.keySet().retainAll(others);
        others.stream().filter(beating).forEach(member -> {
            Calls before = calls.getOrDefault(member, Calls.NONE);
            Calls after = new Calls(before.now.plus(passed), before.heard, before.answered);
            calls.put(member, after);
            if (after.isLate() && !before.isLate()) {
                LOG.warn("heartbeats of {} come, and no other answers: if that lasts one of us ends; look at the "
                        + "network between us", member);
            }
            system.actorSelection(member + "/system").tell(new Identify(member + " " + after.now), replyTo);
        });
    }

    void heard(ActorIdentity echo) {
        // One without an actor is this process's own word that the call was not sent.
        if (echo.getActorRef().isPresent()) {
            String[] call = ((String) echo.correlationId()).split(" ");
            calls.computeIfPresent(AddressFromURIString.parse(call[0]),
                    (member, known) -> new Calls(known.now, known.now, Duration.parse(call[1])));
        }
    }

    boolean hasEverAnswered(Address member) {
        return calls.getOrDefault(member, Calls.NONE).heard.isPositive();
    }

    /** Any thread may ask. */
    boolean isSilent(Address member) {
        long late = Math.max(1, calls.values().stream().filter(Calls::isLate).count());
        return calls.getOrDefault(member, Calls.NONE).silence().compareTo(PATIENCE.multipliedBy(late)) >= 0;
    }
}
