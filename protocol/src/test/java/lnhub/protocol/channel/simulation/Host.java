package lnhub.protocol.channel.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.driver.ChannelDriver;
import lnhub.protocol.channel.driver.ChannelDriver.Action;
import lnhub.protocol.channel.driver.Input;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.channel.simulation.Simulation.Situation;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.wire.ChannelMessage;

/**
 * Stands in for the actor of one incarnation: it runs the real {@link ChannelDriver}, and tells its connections apart.
 * The signer may answer late, and the process may die at any point between two of the driver's actions.
 */
final class Host {
    private static final int NO_CONNECTION = 0;

    /** What has reached the actor. Its meaning depends on the connections when its turn comes. */
    interface Arrival extends Function<Host, Optional<Input>> {
    }

    private final Simulation simulation;
    private final SimNode node;
    private final Entity entity;
    private final ChannelDriver driver;
    private final Deque<Arrival> backlog = new ArrayDeque<>();
    /** Present while the signer's answer is late. The signer may not even have the request yet. */
    private Optional<Supplier<List<SignerAnswer>>> answer = Optional.empty();
    private int inUse = NO_CONNECTION;
    private int opened = NO_CONNECTION;
    private int receivedEarly;
    private boolean running;
    /** Of {@link Fault#EFFECTS_FIRST}. */
    private final List<Event.Recorded> unwritten = new ArrayList<>();

    Host(Simulation simulation, SimNode node, Entity entity) {
        this.simulation = simulation;
        this.node = node;
        this.entity = entity;
        this.driver = new ChannelDriver(entity.state, this::decide, keys -> node.keys.context(entity.ref(), keys),
                new LocalNodeSigner(node.keys.key), node.keys.validator.isPresent());
    }

    private record Told(Command command) implements Arrival {
        @Override
        public Optional<Input> apply(Host host) {
            return Optional.of(new Input.Tell(command));
        }
    }

    static Arrival told(Command command) {
        return new Told(command);
    }

    static Arrival connected(int connection, Command.PeerFeatures features) {
        return host -> {
            if (host.driver.awaitsChain()) {
                host.simulation.reached.add(Situation.CONNECTION_BEFORE_CAUGHT_UP);
            }
            host.opened = connection;
            host.receivedEarly = 0;
            return Optional.of(new Input.Opened(features));
        };
    }

    static Arrival disconnected(int connection) {
        return host -> {
            if (host.opened == connection) {
                host.opened = NO_CONNECTION;
                return Optional.of(new Input.ClosedEarly());
            }
            boolean wasInUse = host.inUse == connection;
            host.inUse = wasInUse ? NO_CONNECTION : host.inUse;
            return wasInUse ? told(new Command.Disconnected()).apply(host) : Optional.empty();
        };
    }

    static Arrival received(int connection, ChannelMessage message) {
        return host -> Optional.of(host.inUse == connection ? new Input.Tell(new Command.FromPeer(message))
                : host.opened == connection ? new Input.EarlyMessage(message, host.receivedEarly++ == 0)
                : new Input.StaleMessage(message));
    }

    static Arrival pong(int connection) {
        return host -> host.inUse == connection || host.opened == connection
                ? Optional.of(new Input.Pong(host.opened == connection)) : Optional.empty();
    }

    boolean uses(int connection) {
        return inUse == connection;
    }

    boolean awaitsSigner() {
        return answer.isPresent();
    }

    void add(Arrival arrival) {
        backlog.add(arrival);
    }

    private Decision decide(ChannelState state, Command command, Link link, Context context) {
        simulation.schedule.trace(() -> (isCurrent() ? "" : "late ") + node + " " + entity.ref() + " " + state.name()
                + " " + link.phase() + " <- " + Trace.of(command));
        return simulation.decide(entity, state, command, link, context);
    }

    private boolean isCurrent() {
        return node.entities.get(entity.ref()) == entity;
    }

    /** The signer's answer has come. */
    void answered() {
        answer.ifPresent(late -> {
            simulation.reached.add(Situation.LATE_ANSWER);
            driver.answered(entity.state, late.get());
        });
        answer = Optional.empty();
    }

    /**
     * Works until nothing waits, or the signer is late. An incarnation that was replaced neither dies nor waits.
     *
     * @return false if it has stopped: it has died, or could not append
     */
    boolean run() {
        if (running) {
            return true;
        }
        running = true;
        boolean wasCurrent = isCurrent();
        boolean alive = true;
        while (alive && answer.isEmpty() && isCurrent() == wasCurrent) {
            Action action = driver.next(entity.state, !backlog.isEmpty());
            entity.link = driver.link();
            if (action instanceof Action.Idle && backlog.isEmpty()) {
                break;
            }
            switch (action) {
                case Action.Idle _ -> submitNext();
                case Action.Store store -> alive = store(store.record()) && survives();
                case Action.AskSigner(List<SignerRequest> requests) -> alive = ask(requests);
                case Action.Run(List<Effect> effects) -> alive = run(effects);
            }
        }
        running = false;
        return alive;
    }

    /** As the entity does: for a validating signer, with the offers that wait behind an offer. */
    private void submitNext() {
        boolean together = node.keys.validator.isPresent() && backlog.peek() instanceof Told(Command.OfferHtlc _);
        do {
            backlog.remove().apply(this).ifPresent(driver::submit);
        } while (together && backlog.peek() instanceof Told(Command.OfferHtlc _));
    }

    private boolean store(Event.Recorded record) {
        if (simulation.fault == Fault.EFFECTS_FIRST) {
            unwritten.add(record);
            return true;
        }
        return simulation.commit(node, entity, record);
    }

    private boolean ask(List<SignerRequest> requests) {
        Supplier<List<SignerAnswer>> signer = () -> entity.journal.signer().answer(requests,
                !isCurrent() || entity.isStale());
        if (!isCurrent() || !simulation.isSignerLate()) {
            driver.answered(entity.state, signer.get());
            return survives();
        }
        simulation.schedule.trace(() -> "    waits for the signer");
        List<SignerAnswer> early = simulation.schedule.percent(50) ? signer.get() : List.of();
        answer = Optional.of(early.isEmpty() ? signer : () -> early);
        node.mail.add(new SimNode.Mail.FromSigner(entity.ref()));
        return true;
    }

    private boolean run(List<Effect> effects) {
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.UseNewConnection _ -> {
                    if (inUse != NO_CONNECTION) {
                        simulation.reached.add(Situation.CONNECTION_REPLACED);
                    }
                    inUse = opened;
                    opened = NO_CONNECTION;
                }
                case Effect.Ping ping -> simulation.ping(node, entity, ping.overNewConnection() ? opened : inUse);
                case Effect.CloseNewConnection close -> simulation.disconnects(node, entity, close.reason());
                default -> simulation.perform(node, entity, effect);
            }
            if (effects.size() > 1 && !survives()) {
                return false;
            }
        }
        List<Event.Recorded> late = List.copyOf(unwritten);
        unwritten.clear();
        return late.stream().allMatch(record -> simulation.commit(node, entity, record));
    }

    private boolean survives() {
        if (!isCurrent() || !simulation.dies()) {
            return true;
        }
        simulation.sleepers.fallAsleep(node, entity);
        simulation.crash(node, entity);
        return false;
    }
}
