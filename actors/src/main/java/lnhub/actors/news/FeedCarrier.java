package lnhub.actors.news;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import lnhub.actors.cluster.ServiceKeys;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.protocol.units.Bytes;

/** Tells the news of its process to who listens here, and to the other processes in which somebody does. */
final class FeedCarrier<T> extends AbstractBehavior<FeedMessage> {
    private static final Duration REPEAT = Duration.ofSeconds(3);

    private final ServiceKey<FeedMessage> key;
    private final Class<T> type;
    private final Listeners<T> listeners;
    private final Optional<KryoCodec> codec;
    /** The feeds of the other processes. */
    private Set<ActorRef<FeedMessage>> others = Set.of();
    /** Those of them where somebody listens. */
    private final Set<ActorRef<FeedMessage>> followers = new HashSet<>();

    /** @param codec empty: nothing is shared with other processes */
    static <T> Behavior<FeedMessage> create(String name, Class<T> type, Listeners<T> listeners,
            Optional<KryoCodec> codec) {
        return Behaviors.<FeedMessage>supervise(Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            FeedCarrier<T> carrier = new FeedCarrier<>(context, name, type, listeners, codec);
            if (codec.isPresent()) {
                timers.startTimerWithFixedDelay(new FeedMessage.Repeat(), REPEAT);
                carrier.meet();
            }
            return carrier;
        }))).onFailure(SupervisorStrategy.resume());
    }

    private FeedCarrier(ActorContext<FeedMessage> context, String name, Class<T> type, Listeners<T> listeners,
            Optional<KryoCodec> codec) {
        super(context);
        this.key = ServiceKeys.named("news-of-" + name);
        this.type = type;
        this.listeners = listeners;
        this.codec = codec;
    }

    private void meet() {
        ActorRef<Receptionist.Command> receptionist = getContext().getSystem().receptionist();
        ServiceKeys.register(getContext().getSystem(), key, getContext().getSelf());
        receptionist.tell(Receptionist.subscribe(key,
                getContext().messageAdapter(Receptionist.Listing.class, FeedMessage.Members::new)));
    }

    @Override
    public Receive<FeedMessage> createReceive() {
        return newReceiveBuilder().onMessage(FeedMessage.class, this::onMessage)
                .onSignal(Terminated.class, gone -> left(gone.getRef().unsafeUpcast())).build();
    }

    private Behavior<FeedMessage> onMessage(FeedMessage message) {
        switch (message) {
            case FeedMessage.Happened happened -> happened(type.cast(happened.news()));
            case FeedMessage.Told told -> told(told);
            case FeedMessage.Follow follow -> follow(follow.from());
            case FeedMessage.Leave leave -> {
                getContext().unwatch(leave.from());
                return left(leave.from());
            }
            case FeedMessage.Listening listening -> sayWhetherAnybodyListens();
            case FeedMessage.Repeat repeat when listeners.areHere() -> sayWhetherAnybodyListens();
            case FeedMessage.Repeat nothing -> { }
            case FeedMessage.Members members -> {
                others = new HashSet<>(members.listing().getAllServiceInstances(key));
                others.remove(getContext().getSelf());
                sayWhetherAnybodyListens();
            }
        }
        return this;
    }

    private void happened(T news) {
        listeners.tell(news);
        if (!followers.isEmpty()) {
            FeedMessage told = new FeedMessage.Told(Bytes.wrap(codec.orElseThrow().encode(news)));
            followers.forEach(follower -> follower.tell(told));
        }
    }

    private void told(FeedMessage.Told told) {
        if (listeners.areHere()) {
            listeners.tell(codec.orElseThrow().decode(told.news().unsafeArray(), type));
        } else {
            // That nobody listens any more was not heard there.
            sayWhetherAnybodyListens();
        }
    }

    private void sayWhetherAnybodyListens() {
        ActorRef<FeedMessage> self = getContext().getSelf();
        FeedMessage word = listeners.areHere() ? new FeedMessage.Follow(self) : new FeedMessage.Leave(self);
        others.forEach(other -> other.tell(word));
    }

    private void follow(ActorRef<FeedMessage> from) {
        if (followers.add(from)) {
            getContext().watch(from);
            listeners.elsewhere(true);
        }
    }

    private Behavior<FeedMessage> left(ActorRef<FeedMessage> gone) {
        followers.remove(gone);
        listeners.elsewhere(!followers.isEmpty());
        return this;
    }
}
