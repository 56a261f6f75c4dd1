package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.TimerScheduler;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.forward.ChannelRecords;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.tables.WakeTable;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.driver.ChannelDriver;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.signer.ChannelPublicKeys;
import lnhub.protocol.units.ChannelRef;

/**
 * Keeps the rest of the node informed of one channel, from its recovery to its end: the peer's entity, the chain
 * watcher, the directory and gossip. It also gives the channel's decisions what only the node knows.
 */
final class ChannelLifecycle {
    private final ChannelRef ref;
    private final ChannelServices services;
    private final Entities entities;
    private final ActorRef<ChannelCommand> self;
    private final ChannelConnections connections;
    private final ChannelEffects effects;
    private final Consumer<ActorRef<ChannelCommand>> passivate;
    private final LocalChannelEntities here;
    private final long incarnation;
    private final ChannelGossip gossip;
    private final Pulse pulse;
    private final OpeningDeadline opening;
    private final EndedAttempts attempts;
    private final ClusterVersion clusterVersion;
    private ChannelDriver driver;
    /** The state that was published last, if a record has been stored since. */
    private Optional<ChannelState> outdated = Optional.empty();
    private long revision;
    private boolean usable;
    /** How many connections had ended when the peer's entity last said that it has this channel durably. */
    private OptionalInt registered = OptionalInt.empty();
    private int recoveredAtHeight;

    ChannelLifecycle(ChannelRef ref, ChannelServices services, Entities entities, ActorContext<ChannelCommand> context,
            TimerScheduler<ChannelCommand> timers, ChannelConnections connections, ChannelEffects effects,
            Consumer<ActorRef<ChannelCommand>> passivate) {
        this.ref = ref;
        this.services = services;
        this.entities = entities;
        this.self = context.getSelf();
        this.connections = connections;
        this.effects = effects;
        this.passivate = passivate;
        this.here = services.node().localEntities();
        this.incarnation = here.nextIncarnation();
        this.gossip = new ChannelGossip(ref, services, connections);
        this.pulse = new Pulse(timers, services.settings().tick(), this::sleep);
        this.opening = new OpeningDeadline(timers, services.settings().openWithin());
        this.attempts = new EndedAttempts(services.settings().clock());
        this.clusterVersion = AkkaKryoSerializer.registry(context.getSystem()).clusterVersion();
    }

    Context context(ChannelPublicKeys keys) {
        // What an earlier incarnation has recorded may have reached no mempool, whatever this process has followed.
        return services.context(ref, keys, Math.max(services.chain().view().followedSince(), recoveredAtHeight),
                effects.onChain.walletScript(), clusterVersion);
    }

    Decision decide(ChannelState state, Command command, Link link, Context context) {
        if (command instanceof Command.CaughtUp) {
            here.waking().done(ref);
        }
        opening.notice(command);
        Decision decision = Channel.decide(state, attempts.checked(command), link, context);
        return Reflection.isAcceptedBy(state, decision, services)
                ? Channel.decide(state, Reflection.REFUSAL, link, context) : decision;
    }

    void onRecovered(ChannelState state, ChannelDriver recovered, long sequenceNumber) {
        driver = recovered;
        revision = sequenceNumber;
        here.htlcs().holds(ref, state, Link.DOWN);
        here.arrived(ref, self, !(state instanceof Unfunded));
        // The watcher must repeat what an earlier incarnation may have failed to record.
        watcher(new ChainWatcher.Forget(ref));
        watcher(new ChainWatcher.InTurn(() -> here.answers(ref, incarnation)));
        // Weeks of blocks may be searched for a stranger's funding: no other channel waits for that.
        if (!driver.awaitsChain() || state instanceof Live live && live.funded().awaitsFunding()) {
            here.waking().done(ref);
        }
        pulse.begin();
        if (state instanceof Unfunded) {
            return;
        }
        // It may have ended right before an exception restarted it.
        services.node().channels().seen(ref).ifPresent(last -> stateChanged(last.state(), state));
        publish(state);
        recoveredAtHeight = services.chain().view().height();
        if (state instanceof Live live) {
            register(live);
            watcher(new ChainWatcher.Blocks(ref));
            gossip.updateIfEnding(live);
        }
        self.tell(new ChannelCommand.Tick());
        services.node().channels().stateChanges().tell(ref, Optional.empty(), state, revision);
    }

    void receive(ChannelCommand message, ChannelState state) {
        switch (message) {
            case ChannelCommand.CaughtUp all when all.incarnation() == incarnation -> driver.submit(all.command());
            case ChannelCommand.Published published -> effects.answer(published.outcome());
            // The process that has stored it may be another one, whose table this one has not read yet.
            case ChannelCommand.Announce announce -> services.node().channels().setDisabled(ref, announce.disabled());
            case ChannelCommand.PolicyChanged _ -> services.node().channels().get(ref).ifPresent(gossip::update);
            case ChannelCommand.Registered _ -> registered = OptionalInt.of(connections.ended());
            case ChannelCommand.Tick _ -> tick(state);
            default -> { }
        }
    }

    private void tick(ChannelState state) {
        if (state instanceof Unfunded) {
            // It was woken by a late message for a channel that came to nothing, and would be remembered for ever.
            if (opening.peer(state).isEmpty()) {
                leave(state);
            }
            return;
        }
        // A failover can take the registration from the peer's entity, which would then call the channel unknown.
        if ((!isRegistered() || connections.inUse().isEmpty()) && state instanceof Live live) {
            register(live);
        }
        gossip.endRetiredIds();
        pulse.onTick(isIdle(state));
        driver.submit(new Command.PayDebts());
    }

    void onStored(List<ChannelDriver.Step> steps, long sequenceNumber) {
        revision = sequenceNumber;
        outdated = outdated.or(() -> Optional.of(steps.getFirst().before()));
        steps.forEach(step -> services.node().channels().records().tell(new ChannelRecords.Step(step.before(),
                step.cause(), step.decision(), services.identity().nodeKey(), services.settings().clock().millis())));
    }

    void afterEffects(ChannelState state) {
        here.htlcs().holds(ref, state, driver.link());
        if (outdated.isPresent() || usable != driver.link().takesHtlcs()) {
            publish(state);
        }
        outdated.ifPresent(before -> {
            stateChanged(before, state);
            services.node().channels().stateChanges().tell(ref, Optional.of(before), state, revision);
        });
        outdated = Optional.empty();
        pulse.onActivity(() -> isIdle(state));
        boolean isOver = state instanceof Closed closed ? closed.debts().isEmpty()
                : state instanceof Unfunded && driver.link().negotiation().isEmpty() && effects.hasAnswered();
        if (isOver) {
            leave(state);
        }
    }

    /** To the directory, by which forwards are routed. */
    private void publish(ChannelState state) {
        usable = driver.link().takesHtlcs();
        services.node().channels().update(ref, state, usable, revision).ifPresent(gossip::update);
    }

    private void stateChanged(ChannelState before, ChannelState after) {
        if (after instanceof Live live && !(before instanceof Live)) {
            register(live);
            watcher(new ChainWatcher.Blocks(ref));
            pulse.begin();
        } else if (before instanceof Live && !(after instanceof Live)) {
            watcher(new ChainWatcher.Forget(ref));
        }
        gossip.stateChanged(before, after);
        effects.splices.stateChanged(before, after);
    }

    private void register(Live live) {
        ChannelParams params = live.funded().params();
        entities.peer(params.remoteNodeId()).tell(new PeerCommand.Register(ref, params.channelId()));
    }

    private boolean isRegistered() {
        return registered.equals(OptionalInt.of(connections.ended()));
    }

    private boolean isIdle(ChannelState state) {
        return driver.isIdle() && isRegistered() && state instanceof Normal open
                && open.isIdle(driver.link(), services.chain().view().height(), services.settings().policy());
    }

    private void sleep(boolean asleep) {
        services.node().channels().seen(ref).ifPresent(seen -> {
            if (asleep && seen.state() instanceof Live live) {
                here.fallenAsleep().put(ref, new WakeTable.Sleeper(ref.toHex(), seen.revision(),
                        live.funded().funding().outPoint(), live.funded().funding().spliced().isPresent()));
            }
        });
        watcher(asleep ? new ChainWatcher.Sleeps(ref) : new ChainWatcher.Blocks(ref));
    }

    private void watcher(ChainWatcher.Message message) {
        services.chain().watcher().tell(message);
    }

    /** It was never funded, or has ended and owes nobody anything. */
    private void leave(ChannelState state) {
        opening.peer(state).ifPresent(peer -> entities.peer(peer).tell(new PeerCommand.Ended(ref)));
        connections.leave();
        passivate.accept(self);
    }

    void onStop() {
        effects.onChain.stop();
        connections.closeAll();
    }

    void onRestart() {
        onStop();
        services.node().channels().restarting(ref).ifPresent(gossip::update);
    }
}
