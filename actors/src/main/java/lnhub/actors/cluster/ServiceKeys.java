package lnhub.actors.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import akka.cluster.Cluster;

/** Under which names the actors of one node's processes find each other, whatever their classes are called. */
public final class ServiceKeys {
    private ServiceKeys() {
    }

    /**
     * Akka sends the name of the messages' class with a key, and compares it: processes of two releases would not find
     * each other after a class has been renamed. So every key says that it takes any message.
     */
    @SuppressWarnings("unchecked")
    public static <T> ServiceKey<T> named(String name) {
        return (ServiceKey<T>) (ServiceKey<?>) ServiceKey.create(Object.class, name);
    }

    /**
     * Has the actor listed once this process is up. A leader that tidies up while it knows actors of one that still
     * joins takes that process for removed: for six hours all that it registers is dropped, and more if it leads.
     * Where they seem a minute old, by a slow start or a wrong clock, it also strikes those actors off for good.
     */
    public static <T> void register(ActorSystem<?> system, ServiceKey<T> key, ActorRef<T> actor) {
        Runnable register = () -> system.receptionist().tell(Receptionist.register(key, actor));
        if (areShared(system)) {
            Cluster.get(system).registerOnMemberUp(register);
        } else {
            register.run();
        }
    }

    /** Whether the system is, or will be, a member of a cluster. */
    public static boolean areShared(ActorSystem<?> system) {
        return system.settings().config().getString("akka.actor.provider").contains("cluster");
    }
}
