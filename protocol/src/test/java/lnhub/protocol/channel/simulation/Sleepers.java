package lnhub.protocol.channel.simulation;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Entity;
import lnhub.protocol.wire.ChannelMessage;

/**
 * Processes that were only taken for dead, and go on with channels that others have taken over. Some have lost their
 * connections meanwhile, some have not.
 */
final class Sleepers {
    private static final int MOST_MAIL = 4;
    private static final int MOST_MESSAGES = 3;

    private final Simulation simulation;
    private final List<Sleeper> sleepers = new ArrayList<>();

    /** @param mailbox what had reached it already */
    private record Sleeper(SimNode node, Entity entity, Deque<Host.Arrival> mailbox) {
    }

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

    /** Now and then an entity is only taken for dead. */
    void fallAsleep(SimNode node, Entity entity) {
        if (simulation.calm || !simulation.schedule.percent(35)) {
            return;
        }
        Deque<Host.Arrival> mailbox = new ArrayDeque<>(List.of(_ -> Optional.empty()));
        node.mail.stream().filter(mail -> mail.ref().equals(entity.ref())).limit(MOST_MAIL).forEach(mail -> {
            if (mail instanceof SimNode.Mail.ToChannel to) {
                mailbox.add(Host.told(to.command()));
            }
        });
        Cable cable = simulation.cableOf(node, entity.ref());
        cable.to(node).stream().map(End::decode).limit(MOST_MESSAGES).forEach(message -> {
            if (message instanceof ChannelMessage channel && entity.state instanceof Live live
                    && channel.channelId().equals(live.funded().params().channelId())) {
                mailbox.add(Host.received(cable.number, channel));
            }
        });
        sleepers.add(new Sleeper(node, entity, mailbox));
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
        if (sleeper.mailbox().isEmpty() || !resume(sleeper.node(), sleeper.entity(), sleeper.mailbox().remove())) {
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

    /** In a process that does not know yet that its channels are elsewhere. */
    void receive(SimNode node, Entity entity, Host.Arrival arrival) {
        if (!resume(node, entity, arrival)) {
            simulation.unplug(simulation.cableOf(node, entity.ref()));
        }
    }

    private boolean resume(SimNode node, Entity entity, Host.Arrival arrival) {
        Host host = simulation.host(node, entity);
        host.answered();
        host.add(arrival);
        return host.run();
    }
}
