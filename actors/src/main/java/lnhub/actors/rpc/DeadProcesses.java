package lnhub.actors.rpc;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import lnhub.actors.services.ApiServices;

/** The processes that the cluster has given up in the last day, and in whose place none has joined. */
public final class DeadProcesses {
    private static final Duration KEPT = Duration.ofDays(1);
    private static final int MOST = 16;

    private final InstantSource clock;
    private final SequencedMap<String, Instant> dead = new LinkedHashMap<>();

    /** It knows of those that die from now on. */
    public DeadProcesses(ApiServices services) {
        this.clock = services.facts().clock();
        ActorRef<ClusterEvent.MemberEvent> listener = services.system().systemActorOf(
                Behaviors.<ClusterEvent.MemberEvent>receiveMessage(event -> {
                    hear(event);
                    return Behaviors.same();
                }), "dead-processes", Props.empty());
        Cluster.get(services.system()).subscriptions().tell(Subscribe.create(listener, ClusterEvent.MemberEvent.class));
    }

    /** One that is started again may have another address. */
    private synchronized void hear(ClusterEvent.MemberEvent event) {
        String address = MemberQueries.hostPort(event.member().address());
        if (event instanceof ClusterEvent.MemberRemoved removed && removed.previousStatus() == MemberStatus.down()) {
            dead.put(address, clock.instant());
        }
        if (event instanceof ClusterEvent.MemberUp && dead.remove(address) == null || dead.size() > MOST) {
            dead.pollFirstEntry();
        }
    }

    /** As host:port. */
    public synchronized List<String> addresses() {
        dead.values().removeIf(since -> since.plus(KEPT).isBefore(clock.instant()));
        return List.copyOf(dead.keySet());
    }
}
