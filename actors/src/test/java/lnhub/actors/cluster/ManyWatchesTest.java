package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.eventstream.EventStream;
import akka.actor.typed.javadsl.Behaviors;
import akka.remote.artery.QuarantinedEvent;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Who has no room for what it must tell another process of watched actors shuns that one: see {@link ShunnedTest}. */
@Tag("proof")
@Timeout(300)
@Isolated("it takes both cores, and a process of another test would be taken for dead")
class ManyWatchesTest extends ProcessesFixture {
    private static final int WATCHED = 60_000;
    private static final String ALL = "all have ended";
    /** A hub lets an actor's last words arrive before its end. That takes half a minute here. */
    private static final Config NO_FLUSH =
            ConfigFactory.parseString("akka.remote.artery.advanced.death-watch-notification-flush-timeout = off");
    private final CompletableFuture<String> outcome = new CompletableFuture<>();

    @Test
    void nobodyIsShunnedForAsManyWatchesAsALargeNodeHas() throws Exception {
        ActorSystem<Void> stays = undecided(NO_FLUSH);
        ActorSystem<Void> stops = undecided(NO_FLUSH);
        for (ActorSystem<Void> system : systems) {
            join(system, address(stays)).join();
            system.eventStream().tell(new EventStream.Subscribe<>(QuarantinedEvent.class, system.systemActorOf(
                    Behaviors.receiveMessage(shunned -> {
                        outcome.complete("one was shunned");
                        return Behaviors.same();
                    }), "listener", Props.empty())));
        }
        stays.systemActorOf(watcher(stops), "watcher", Props.empty());
        assertThat(outcome.get()).isEqualTo(ALL);
    }

    /** None of them is there, so each is said to have ended. */
    private Behavior<Void> watcher(ActorSystem<?> other) {
        return Behaviors.setup(context -> {
            for (int n = 1; n <= WATCHED; n++) {
                ActorRef<Void> channel = ActorRefResolver.get(context.getSystem())
                        .resolveActorRef(address(other) + "/system/channel-" + n + "#" + n);
                context.watch(channel);
            }
            AtomicInteger left = new AtomicInteger(WATCHED);
            return Behaviors.receive(Void.class).onSignal(Terminated.class, ended -> {
                if (left.decrementAndGet() == 0) {
                    outcome.complete(ALL);
                }
                return Behaviors.same();
            }).build();
        });
    }
}
