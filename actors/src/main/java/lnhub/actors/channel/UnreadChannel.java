package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.wakeup.WakingOrder;
import lnhub.protocol.units.ChannelRef;

/** A channel before its turn to wake up: it has read nothing yet, and keeps what it is told. */
final class UnreadChannel {
    private static final int MAX_TOLD = 100_000;
    /** An honest peer waits for an answer long before. Another one may connect again and again, and say long ones. */
    private static final int ENOUGH = 256;

    private UnreadChannel() {
    }

    /** @param awake what it then becomes */
    static Behavior<ChannelCommand> create(ChannelRef ref, WakingOrder order, Behavior<ChannelCommand> awake) {
        return Behaviors.setup(context -> {
            ActorRef<ChannelCommand> self = context.getSelf();
            order.enter(ref, () -> self.tell(new ChannelCommand.Next()));
            return Behaviors.withStash(MAX_TOLD, told -> unread(ref, order, awake, told));
        });
    }

    private static Behavior<ChannelCommand> unread(ChannelRef ref, WakingOrder order, Behavior<ChannelCommand> awake,
            StashBuffer<ChannelCommand> told) {
        return Behaviors.receive(ChannelCommand.class)
                .onMessage(ChannelCommand.Next.class, turn -> told.unstashAll(awake))
                .onMessage(ChannelCommand.Vanish.class, moves -> Behaviors.stopped())
                .onAnyMessage(message -> {
                    told.stash(message);
                    boolean waitedFor = message instanceof ChannelCommand.Tell || message instanceof ChannelCommand.Ask
                            || message instanceof ChannelCommand.Order;
                    if (waitedFor || told.size() >= ENOUGH) {
                        order.hurry(ref);
                    }
                    return Behaviors.same();
                })
                .build();
    }
}
