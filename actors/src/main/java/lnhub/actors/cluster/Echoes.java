package lnhub.actors.cluster;

import akka.actor.ActorIdentity;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.AddressFromURIString;
import akka.actor.Identify;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether messages reach the other members, and theirs come back. Akka's heartbeats have a TCP connection of their own:
 * the one for offers and preimages can stall alone, when a firewall forgets it or only small packets pass.
 */
final class Echoes {
    private static final Logger LOG = LoggerFactory.getLogger(Echoes.class);
    /** For each member that is late: so the side that misses fewer is the first to ask who goes on. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Duration LATE = Duration.ofSeconds(10);

    private final ActorSystem system;
    private final ActorRef replyTo;
    private final Map<Address, Duration> silence = new ConcurrentHashMap<>();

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
        silence.keySet().retainAll(others);
        others.stream().filter(beating).forEach(member -> {
            Duration now = silence.merge(member, passed, Duration::plus);
            if (isLate(now) && !isLate(now.minus(passed))) {
                LOG.warn("heartbeats of {} come, and no other answers: if that lasts one of us ends; look at the "
                        + "network between us", member);
            }
            system.actorSelection(member + "/system").tell(new Identify(member.toString()), replyTo);
        });
    }

    private static boolean isLate(Duration silent) {
        return silent.compareTo(LATE) >= 0;
    }

    void heard(ActorIdentity echo) {
        // One without an actor is this process's own word that the call was not sent.
        if (echo.getActorRef().isPresent()) {
            silence.remove(AddressFromURIString.parse((String) echo.correlationId()));
        }
    }

    /** Any thread may ask. */
    boolean isSilent(Address member) {
        long late = Math.max(1, silence.values().stream().filter(Echoes::isLate).count());
        return silence.getOrDefault(member, Duration.ZERO).compareTo(PATIENCE.multipliedBy(late)) >= 0;
    }
}
