package lnhub.actors.cluster;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.sharding.ShardCoordinator;
import java.lang.reflect.Constructor;
import java.util.Map;
import java.util.Set;
import scala.collection.immutable.IndexedSeq;
import scala.concurrent.Future;

/**
 * Ends the moves of shards whose process has gone. Akka first tells all processes of a move, and then asks the one that
 * has the shard to let it go. If that has gone in between, as one that is stopped does after three seconds, it is asked
 * all the same, and the shard is nowhere until {@code handoff-timeout}. Here the answer is given in its place.
 */
final class AbandonedMoves extends ShardCoordinator.AbstractShardAllocationStrategy {
    /** No part of Akka's API. */
    private static final String STOPPED = "akka.cluster.sharding.ShardCoordinator$Internal$ShardStopped";

    private final PlacementStrategy placement;
    /** Each move of this kind is a child of the coordinator, and ignores what is said of another shard. */
    private final ActorSelection moves;

    AbandonedMoves(ActorSystem<?> system, String kind, PlacementStrategy placement) {
        this.placement = placement;
        this.moves = Adapter.toClassic(system)
                .actorSelection("/system/sharding/" + kind + "Coordinator/singleton/coordinator/$*");
    }

    @Override
    public Future<ActorRef> allocateShard(ActorRef requester, String shardId,
            Map<ActorRef, IndexedSeq<String>> current) {
        return placement.allocateShard(requester, shardId, current);
    }

    /** A shard that moves counts as being where it was until the move is over, or that region has ended. */
    @Override
    public Future<Set<String>> rebalance(Map<ActorRef, IndexedSeq<String>> current, Set<String> inProgress) {
        inProgress.stream().filter(shard -> current.values().stream().noneMatch(hosted -> hosted.contains(shard)))
                .forEach(shard -> moves.tell(stopped(shard), ActorRef.noSender()));
        return placement.rebalance(current, inProgress);
    }

    private static Object stopped(String shard) {
        try {
            Constructor<?> stopped = Class.forName(STOPPED).getConstructor(String.class);
            return stopped.newInstance(shard);
        } catch (ReflectiveOperationException otherAkka) {
            throw new IllegalStateException(otherAkka);
        }
    }
}
