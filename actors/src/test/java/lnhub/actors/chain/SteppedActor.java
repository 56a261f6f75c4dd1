package lnhub.actors.chain;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.function.Consumer;

/** Runs one behaviour after the other, message by message. A kit for each would take longer than all else. */
final class SteppedActor<T> {
    private ActorContext<T> context;
    private Behavior<T> behavior;
    private final BehaviorTestKit<T> kit = BehaviorTestKit.create(Behaviors.setup(given -> {
        context = given;
        return Behaviors.empty();
    }));

    /** Nothing is left of the one before. */
    void start(Behavior<T> next) {
        kit.selfInbox().getAllReceived();
        behavior = Behavior.start(next, context);
    }

    void tell(T message) {
        kit.getRef().tell(message);
    }

    /** @return whether there was a message */
    boolean runOne(Consumer<T> before) {
        if (!kit.selfInbox().hasMessages()) {
            return false;
        }
        T message = kit.selfInbox().receiveMessage();
        before.accept(message);
        behavior = Behavior.canonicalize(Behavior.interpretMessage(behavior, context, message), behavior, context);
        return true;
    }
}
