package lnhub.protocol.channel.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.Entity;

/**
 * Processes that were only taken for dead, and go on with channels that others have taken over. Some have lost their
 * connections meanwhile, some have not.
 */
final class Sleepers {
    private final Simulation simulation;
    private final List<Sleeper> sleepers = new ArrayList<>();

    Sleepers(Simulation simulation) {
        this.simulation = simulation;
    }

    boolean isEmpty() {
        return sleepers.isEmpty();
    }

    /** None of this node's ever wakes up. */
    void forget(SimNode node) {
        sleepers.removeIf(sleeper -> sleeper.node() == node);
    }

    /** Now and then an entity is only taken for dead. @param next what it was about to handle */
    void fallAsleep(SimNode node, Entity entity, Optional<Command> next) {
        if (!simulation.calm && simulation.schedule.percent(35)) {
            sleepers.add(Sleeper.of(node, entity, next, simulation.cableOf(node, entity.ref())));
        }
    }

    void wakeAny() {
        wake(simulation.schedule.pick(sleepers));
    }

    void wakeAll() {
        while (!sleepers.isEmpty()) {
            wake(sleepers.getFirst());
        }
    }

    /** An old incarnation goes on where it was. Its connection is gone; its mail within the node is not. */
    private void wake(Sleeper sleeper) {
        if (sleeper.mailbox().isEmpty()) {
            sleepers.remove(sleeper);
            return;
        }
        Command command = sleeper.mailbox().remove();
        trace(sleeper.node(), sleeper.entity(), command);
        Decision decision = sleeper.entity().decide(command);
        if (simulation.commit(sleeper.node(), sleeper.entity(), decision)) {
            decision.effects().forEach(effect ->
                    simulation.perform(sleeper.node(), sleeper.entity(), effect, false));
        } else {
            sleepers.remove(sleeper);
        }
    }

    /**
     * The process that a peer is connected to stands still for so long that another takes its channels over. Its
     * connection stays, and when it wakes up it goes on with it.
     */
    void freeze(SimNode node, Cable cable) {
        if (cable.up && cable.late.isEmpty()) {
            simulation.schedule.trace(() -> node + " is taken over while " + cable + " stays");
            for (Topology.Edge edge : cable.edges) {
                Entity entity = node.entities.get(node.keys.ref(edge.index()));
                simulation.recover(node, entity);
                cable.late.put(entity.ref(), entity);
            }
        }
    }

    /** As {@link Simulation#handle}, in a process that does not know yet that its channels are elsewhere. */
    void handle(SimNode node, Entity entity, Command command) {
        trace(node, entity, command);
        Decision decision = entity.decide(command);
        if (!simulation.commit(node, entity, decision)) {
            simulation.unplug(simulation.cableOf(node, entity.ref()));
            return;
        }
        decision.effects().stream().filter(effect -> !(effect instanceof Effect.RequestSign))
                .forEach(effect -> simulation.perform(node, entity, effect, true));
        if (decision.effects().stream().anyMatch(Effect.RequestSign.class::isInstance)) {
            handle(node, entity, new Command.Sign());
        }
    }

    private void trace(SimNode node, Entity entity, Command command) {
        simulation.schedule.trace(() -> "late " + node + " " + entity.ref() + " <- " + Trace.of(command));
    }
}
