package lnhub.actors.cluster;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.ReceiveTimeout;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Subscribe;
import java.time.Duration;

/**
 * Ends the wait for the answer of a process that has gone. Where a shard lives is written to all members, and read from
 * all by a new coordinator. Akka waits ten seconds for each of them, also when it is no member any more, and places no
 * shard of that kind meanwhile. Here that time is up early: the coordinator then asks again, those that are left. The
 * setting itself cannot be shorter, for it also ends a shard whose journal is slow.
 */
final class AbandonedWrites implements Extension {
    /** Whoever asks again must have heard of it too. */
    private static final Duration KNOWN_TO_ALL = Duration.ofMillis(200);

    private static final class Id extends ExtensionId<AbandonedWrites> {
        private static final Id ID = new Id();

        @Override
        public AbandonedWrites createExtension(ActorSystem<?> system) {
            return new AbandonedWrites(system);
        }
    }

    private AbandonedWrites(ActorSystem<?> system) {
        system.systemActorOf(follow(system), "abandoned-writes", Props.empty());
    }

    /** Once for all kinds of entities, however often it is called. */
    static void endIn(ActorSystem<?> system) {
        system.registerExtension(Id.ID);
    }

    private static Behavior<MemberRemoved> follow(ActorSystem<?> system) {
        // No part of Akka's API: each write or read that waits is a child of the replicator.
        ActorSelection waiting = Adapter.toClassic(system).actorSelection("/system/sharding/replicator/$*");
        return Behaviors.setup(context -> {
            Cluster.get(system).subscriptions().tell(Subscribe.create(context.getSelf(), MemberRemoved.class));
            return Behaviors.receiveMessage(removed -> {
                system.scheduler().scheduleOnce(KNOWN_TO_ALL,
                        () -> waiting.tell(ReceiveTimeout.getInstance(), ActorRef.noSender()),
                        system.executionContext());
                return Behaviors.same();
            });
        });
    }
}
