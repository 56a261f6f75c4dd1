package lnhub.actors.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.typed.Cluster;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Which processes have been at work for a while. One that starts does all for the first time, which is slow: a channel
 * that went there would be away for seconds. Each says so itself, for nobody else knows how long its start takes.
 */
public final class Settled implements Extension {
    private static final ServiceKey<Void> KEY = ServiceKeys.named("settled");
    /** A process that has ended is usually started again by then. */
    private static final Duration BACK_WITHIN = Duration.ofMinutes(5);
    private static final Duration ASK_AGAIN = Duration.ofSeconds(1);

    private final ActorSystem<?> system;
    private volatile Set<Address> addresses = Set.of();
    /** By {@link System#nanoTime}: when one has gone, unless one has come since. */
    private volatile OptionalLong goneAt = OptionalLong.empty();

    private static final class Id extends ExtensionId<Settled> {
        private static final Id ID = new Id();

        @Override
        public Settled createExtension(ActorSystem<?> system) {
            return new Settled(system);
        }
    }

    private Settled(ActorSystem<?> system) {
        this.system = system;
        system.systemActorOf(follow(), "settled-processes", Props.empty());
    }

    /** As this process sees them. */
    public static Settled in(ActorSystem<?> system) {
        return system.registerExtension(Id.ID);
    }

    private Behavior<Receptionist.Listing> follow() {
        return Behaviors.setup(context -> {
            system.receptionist().tell(Receptionist.subscribe(KEY, context.getSelf()));
            return Behaviors.receiveMessage(listing -> {
                changed(listing.getServiceInstances(KEY).stream().map(this::address).collect(Collectors.toSet()));
                return Behaviors.same();
            });
        });
    }

    private void changed(Set<Address> now) {
        if (!now.equals(addresses)) {
            goneAt = addresses.containsAll(now) ? OptionalLong.of(System.nanoTime()) : OptionalLong.empty();
        }
        addresses = now;
    }

    private Address address(ActorRef<?> process) {
        Address address = process.path().address();
        return address.hasLocalScope() ? Cluster.get(system).selfMember().address() : address;
    }

    /** To be called when this process has started. @param able to protect channels: that is waited for too */
    public void after(Duration time, BooleanSupplier able) {
        // It says nothing: that it is there is the message.
        ActorRef<Void> here = system.systemActorOf(Behaviors.empty(), "settled", Props.empty());
        CompletableFuture<Void> done = new CompletableFuture<>();
        done.thenRun(system.scheduler().scheduleWithFixedDelay(time, ASK_AGAIN, () -> {
            if (able.getAsBoolean() && done.complete(null)) {
                system.receptionist().tell(Receptionist.register(KEY, here));
            }
        }, system.executionContext())::cancel);
    }

    public Set<Address> addresses() {
        return addresses;
    }

    /**
     * Whether one has gone lately, and may be back soon. Those that are left keep what they have meanwhile: to even
     * their shares out would cut off peers that had nothing to do with it, and again when it is back.
     */
    public boolean missesOne() {
        return goneAt.stream().anyMatch(since -> System.nanoTime() - since < BACK_WITHIN.toNanos());
    }
}
