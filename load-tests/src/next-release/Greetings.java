package lnhub.actors.node;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import lnhub.actors.cluster.ServiceKeys;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.kryo.KryoRegistry;
import org.slf4j.LoggerFactory;

/** A feature of the drill's next release: once that is committed, its processes send each other a new message. */
final class Greetings {
    private static final ServiceKey<Hello> KEY = ServiceKeys.named("greetings");
    private static final Duration PAUSE = Duration.ofSeconds(1);

    record Hello() {
    }

    private Greetings() {
    }

    static void register(KryoRegistry.Builder table) {
        table.register(KryoRegistry.HIGHEST_ID, Hello.class, 1)
                .since(Capability.GREETINGS.clusterVersion(), Hello.class);
    }

    static void start(ActorSystem<?> system, ClusterVersion version) {
        AtomicBoolean greeted = new AtomicBoolean();
        ServiceKeys.register(system, KEY, system.systemActorOf(Behaviors.<Hello>receiveMessage(_ -> {
            if (greeted.compareAndSet(false, true)) {
                LoggerFactory.getLogger(Greetings.class).info("the next release's message has arrived");
            }
            return Behaviors.same();
        }), "greetings", Props.empty()));

        AtomicReference<Set<ActorRef<Hello>>> all = new AtomicReference<>(Set.of());
        system.receptionist().tell(Receptionist.subscribe(KEY, system.systemActorOf(
                Behaviors.<Receptionist.Listing>receiveMessage(listing -> {
                    all.set(listing.getServiceInstances(KEY));
                    return Behaviors.same();
                }), "greeted", Props.empty())));
        system.scheduler().scheduleWithFixedDelay(PAUSE, PAUSE, () -> {
            if (version.allows(Capability.GREETINGS)) {
                all.get().stream().filter(other -> other.path().address().hasGlobalScope())
                        .forEach(other -> other.tell(new Hello()));
            }
        }, system.executionContext());
    }
}
