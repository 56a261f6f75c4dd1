package lnhub.actors.directory;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.Receptionist;
import akka.actor.typed.receptionist.ServiceKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import lnhub.actors.BriefFailure;
import lnhub.actors.cluster.ServiceKeys;
import lnhub.actors.forward.BalanceChange;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannels;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps each member's {@link NodeChannels} a picture of all channels of the node. One in every member tells the
 * others what has changed in its own, at most once in an interval, and hears what they tell. Who starts to listen, or
 * has missed something, asks for everything. Alone it tells nobody and costs nothing.
 */
public final class SharedDirectory extends AbstractBehavior<DirectoryMessage> {
    static final ServiceKey<DirectoryMessage> KEY = ServiceKeys.named("channel-directory");
    private static final Logger LOG = LoggerFactory.getLogger(SharedDirectory.class);

    private final TimerScheduler<DirectoryMessage> timers;
    private final NodeChannels channels;
    private final DirectoryTiming timing;
    private final AtomicLong sequence;
    /** Those who have asked, and when; members of this node, so they are few. */
    private final Map<ActorRef<DirectoryMessage>, Long> listeners = new HashMap<>();
    private final Map<ActorRef<DirectoryMessage>, OtherMember> members = new HashMap<>();
    /** As the others know it. */
    private final Map<ChannelRef, HostedChannel> told = new HashMap<>();
    private boolean loading;
    private boolean loadAgain;

    public static Behavior<DirectoryMessage> create(NodeChannels channels, DirectoryTiming timing) {
        // Survives a restart, which skips a number: so others notice that they were forgotten.
        AtomicLong sequence = new AtomicLong();
        return Behaviors.<DirectoryMessage>supervise(Behaviors.setup(context -> Behaviors.withTimers(timers ->
                        new SharedDirectory(context, timers, channels, timing, sequence))))
                .onFailure(SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(10), 0.2));
    }

    private SharedDirectory(ActorContext<DirectoryMessage> context, TimerScheduler<DirectoryMessage> timers,
            NodeChannels channels, DirectoryTiming timing, AtomicLong sequence) {
        super(context);
        this.timers = timers;
        this.channels = channels;
        this.timing = timing;
        this.sequence = sequence;
        sequence.incrementAndGet();
        channels.share(false);
        channels.remote().clear();
        timers.startTimerWithFixedDelay(new DirectoryMessage.Check(), timing.check());
        ActorRef<Receptionist.Command> receptionist = context.getSystem().receptionist();
        ServiceKeys.register(context.getSystem(), KEY, context.getSelf());
        receptionist.tell(Receptionist.subscribe(KEY,
                context.messageAdapter(Receptionist.Listing.class, DirectoryMessage.Members::new)));
    }

    @Override
    public Receive<DirectoryMessage> createReceive() {
        return newReceiveBuilder().onMessage(DirectoryMessage.class, this::onMessage).build();
    }

    private Behavior<DirectoryMessage> onMessage(DirectoryMessage message) {
        switch (message) {
            case DirectoryMessage.Ask ask -> asked(ask.replyTo());
            case DirectoryMessage.Everything everything -> of(everything.from(), member -> {
                if (member.told(everything)) {
                    // What was stored while nobody told us of it: before we joined, or in what was lost.
                    load();
                }
            });
            case DirectoryMessage.Changes changes -> of(changes.from(), member -> {
                if (member.told(changes) && changes.policies()) {
                    load();
                }
            });
            case DirectoryMessage.Mark mark -> of(mark.from(), member -> member.told(mark));
            case DirectoryMessage.Tell tell -> tell();
            case DirectoryMessage.Check check -> check();
            case DirectoryMessage.Members members -> found(members.listing());
            case DirectoryMessage.Loaded loaded -> loaded(loaded.failure());
        }
        return this;
    }

    /** One that is gone may still be heard. */
    private void of(ActorRef<DirectoryMessage> from, Consumer<OtherMember> then) {
        Optional.ofNullable(members.get(from)).ifPresent(then);
    }

    // --- telling ---

    private void asked(ActorRef<DirectoryMessage> by) {
        if (listeners.isEmpty()) {
            timers.startTimerWithFixedDelay(new DirectoryMessage.Tell(), timing.interval());
            channels.share(true);
            channels.hosted().forEach(channel -> told.put(channel.ref(), channel));
        } else {
            tell();
        }
        listeners.put(by, System.nanoTime());
        DirectoryBatch.of(List.copyOf(told.values()), getContext().getSelf(), sequence.get()).forEach(by::tell);
    }

    private void tell() {
        if (listeners.isEmpty()) {
            return;
        }
        DirectoryBatch batch = new DirectoryBatch();
        if (channels.takePoliciesStored()) {
            batch.policies();
        }
        for (Map.Entry<ChannelRef, Boolean> change : channels.takeChanged().entrySet()) {
            gather(change.getKey(), change.getValue(), batch);
            if (batch.isFull()) {
                send(batch);
                batch = new DirectoryBatch();
            }
        }
        if (!batch.isEmpty()) {
            send(batch);
        }
    }

    private void gather(ChannelRef ref, boolean ended, DirectoryBatch batch) {
        Optional<HostedChannel> now = channels.hosted(ref);
        HostedChannel before = now.isPresent() ? told.put(ref, now.get()) : told.remove(ref);
        if (now.isEmpty()) {
            if (ended || before != null) {
                batch.gone(ref, ended);
            }
        } else if (before == null || !before.shows(now.get()) && !now.get().differsInBalanceOnly(before)) {
            batch.channel(now.get());
        } else if (!before.shows(now.get())) {
            batch.balance(BalanceChange.of(now.get()));
        }
    }

    private void send(DirectoryBatch batch) {
        DirectoryMessage message = batch.changes(getContext().getSelf(), sequence.incrementAndGet());
        listeners.keySet().forEach(listener -> listener.tell(message));
    }

    private void check() {
        long claimWeight = channels.claimWeight();
        // Which channels have left goes first: else the others take what those weighed for settled.
        tell();
        DirectoryMessage mark = new DirectoryMessage.Mark(getContext().getSelf(), sequence.get(), claimWeight);
        listeners.keySet().forEach(listener -> listener.tell(mark));
        members.values().forEach(member -> member.check(timing.silence()));
        forgetUnlisted();
        if (channels.policiesInDoubt().getAndSet(false)) {
            channels.policiesStored();
            loadAgain = true;
        }
        if (loadAgain) {
            load();
        }
    }

    // --- the others ---

    private void found(Receptionist.Listing listing) {
        Set<ActorRef<DirectoryMessage>> all = new HashSet<>(listing.getAllServiceInstances(KEY));
        all.remove(getContext().getSelf());
        for (ActorRef<DirectoryMessage> other : all) {
            members.computeIfAbsent(other,
                    ref -> new OtherMember(ref, getContext().getSelf(), channels.remote(), System::nanoTime))
                    .reachable(listing.getServiceInstances(KEY).contains(other));
        }
        List<ActorRef<DirectoryMessage>> gone = new ArrayList<>(members.keySet());
        gone.removeAll(all);
        gone.forEach(this::removed);
    }

    /**
     * Only the listing says who is a member. Listeners are not watched: Akka calls one dead that is not let in yet, if
     * a former member had its address. One may ask before it is listed here, or be heard when it is gone.
     */
    private void forgetUnlisted() {
        long now = System.nanoTime();
        List.copyOf(listeners.keySet()).stream().filter(listener -> !members.containsKey(listener)
                && now - listeners.get(listener) >= timing.silence().toNanos()).forEach(this::forget);
    }

    private void forget(ActorRef<DirectoryMessage> listener) {
        if (listeners.remove(listener) != null && listeners.isEmpty()) {
            timers.cancel(new DirectoryMessage.Tell());
            channels.share(false);
            told.clear();
        }
    }

    private void removed(ActorRef<DirectoryMessage> gone) {
        OtherMember member = members.remove(gone);
        if (member != null) {
            member.removed();
            // It may have stored some and not told of it any more.
            load();
        }
        forget(gone);
    }

    // --- policies ---

    /** The table is the truth: so members that change one policy at the same time come to agree. */
    private void load() {
        if (loading) {
            loadAgain = true;
            return;
        }
        loading = true;
        loadAgain = false;
        getContext().pipeToSelf(channels.loadPolicies(), (done, failure) -> new DirectoryMessage.Loaded(failure));
    }

    private void loaded(Throwable failure) {
        loading = false;
        if (failure != null) {
            LOG.warn("policies that another process has stored cannot be read, it will be tried again: {}",
                    new BriefFailure(failure));
            loadAgain = true;
        } else if (loadAgain) {
            load();
        }
    }
}
