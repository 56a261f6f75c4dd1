package lnhub.actors.channel;

import akka.actor.typed.Behavior;
import akka.actor.typed.BehaviorSignalInterceptor;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.TypedActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.stream.Stream;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.gossip.GossipCommand;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.candidates.FormerFunding;
import lnhub.protocol.units.ChannelRef;

/**
 * Lets a process forget a channel that may live on in another. The entity cannot: while it waits to be started again
 * after a failure it is not told of its end.
 */
final class Departure extends BehaviorSignalInterceptor<ChannelCommand> {
    private final ChannelRef ref;
    private final ChannelServices services;

    private Departure(ChannelRef ref, ChannelServices services) {
        this.ref = ref;
        this.services = services;
    }

    static Behavior<ChannelCommand> after(Behavior<ChannelCommand> channel, ChannelRef ref, ChannelServices services) {
        return Behaviors.intercept(() -> new Departure(ref, services), channel);
    }

    @Override
    public Behavior<ChannelCommand> aroundSignal(TypedActorContext<ChannelCommand> context, Signal signal,
            SignalTarget<ChannelCommand> channel) {
        if (signal instanceof PostStop) {
            leaveGossip();
            services.node().localEntities().left(ref, context.asJava().getSelf());
            services.node().channels().left(ref);
            services.chain().watcher().tell(new ChainWatcher.Forget(ref));
        }
        return channel.apply(context, signal);
    }

    /** Whoever hosts it next speaks for it. */
    private void leaveGossip() {
        services.node().channels().seen(ref).ifPresent(seen -> {
            if (seen.state() instanceof Live live) {
                Stream.concat(live.funded().routingId().stream(),
                                live.funded().splices().former().stream().map(FormerFunding::shortChannelId))
                        .forEach(id -> services.node().gossip().tell(new GossipCommand.LocalChannelLeft(id)));
            }
        });
    }
}
