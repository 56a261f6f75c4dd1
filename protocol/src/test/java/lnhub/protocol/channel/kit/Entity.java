package lnhub.protocol.channel.kit;

import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.simulation.Fault;
import lnhub.protocol.units.ChannelRef;

/** One incarnation of a channel, as the actor drives it: decide, persist, and only then run the effects. */
public final class Entity {
    public final Journal journal;
    private final Fault fault;
    public ChannelState state;
    public Link link = Link.DOWN;
    private long sequence;

    Entity(Journal journal) {
        this(journal, Fault.NONE);
    }

    public Entity(Journal journal, Fault fault) {
        this.journal = journal;
        this.fault = fault;
        this.state = fault.applied(journal.recover());
        this.sequence = journal.size();
        if (fault == Fault.TRUSTED_DATABASE) {
            this.link = Link.DOWN.connected(Link.Phase.UP, TestNode.FEATURES).disconnected();
        }
    }

    public ChannelRef ref() {
        return journal.ref;
    }

    /** Whether another incarnation has written since: this one will notice when it next appends. */
    public boolean isStale() {
        return sequence != journal.size();
    }

    public Decision decide(Command command) {
        Decision decision = Channel.decide(state, command, link, journal.node.context(journal.ref));
        return fault.decided(state, command, decision);
    }

    /** @return false when the journal has gone on without this incarnation: nothing of the decision may happen */
    public boolean commit(Decision decision) {
        if (decision instanceof Decision.Recorded recorded) {
            Event.Recorded record = new Event.Recorded(recorded.events());
            boolean unseen = fault == Fault.DELETED_FENCE && journal.isInSnapshot(sequence);
            if (!unseen && !journal.append(fault == Fault.NO_FENCE ? journal.size() : sequence, record)) {
                return false;
            }
            sequence++;
            state = fault.applied(state.apply(record));
        }
        link = decision.link();
        return true;
    }
}
