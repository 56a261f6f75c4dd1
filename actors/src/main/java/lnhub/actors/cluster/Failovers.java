package lnhub.actors.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent.MemberDowned;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Tells whether the channels of a dead or frozen process are being taken over. Every member sees that process downed
 * before it is removed, and so before any of its entities starts elsewhere.
 */
public final class Failovers {
    /** A restarted process joins for at least this long, so the moves back to it come later. */
    public static final Duration DURATION = Duration.ofSeconds(10);

    private final InstantSource clock;
    private volatile Instant downedAt = Instant.EPOCH;

    /** One for each actor system. */
    public Failovers(ActorSystem<?> system, InstantSource clock) {
        this.clock = clock;
        ActorRef<MemberDowned> listener = system.systemActorOf(Behaviors.receiveMessage(_ -> {
            downedAt = clock.instant();
            return Behaviors.same();
        }), "failovers", Props.empty());
        Cluster.get(system).subscriptions().tell(Subscribe.create(listener, MemberDowned.class));
    }

    public boolean isUnderWay() {
        return Duration.between(downedAt, clock.instant()).abs().compareTo(DURATION) < 0;
    }
}
