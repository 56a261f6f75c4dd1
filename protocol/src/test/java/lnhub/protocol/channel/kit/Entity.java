package lnhub.protocol.channel.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.driver.Reservation;
import lnhub.protocol.channel.driver.Signing;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.channel.simulation.Fault;
import lnhub.protocol.signer.KnownKeys;
import lnhub.protocol.signer.LocalNodeSigner;
import lnhub.protocol.signer.SignerAnswer;
import lnhub.protocol.signer.SignerRequest;
import lnhub.protocol.units.ChannelRef;

/** One incarnation of a channel, for tests of its decisions: decide, persist, sign, and only then run the effects. */
public final class Entity {
    public final Journal journal;
    private final Fault fault;
    public ChannelState state;
    public Link link = Link.DOWN;
    private long sequence;
    private final KnownKeys keys = new KnownKeys(_ -> true);
    private final Reservation reservation = new Reservation();

    Entity(Journal journal) {
        this(journal, Fault.NONE);
        ask(Signing.requests(Signing.afterRecovery(state, journal.node.validator.isPresent())));
    }

    public Entity(Journal journal, Fault fault) {
        this.journal = journal;
        this.fault = fault;
        this.state = fault.applied(journal.recover());
        this.sequence = journal.size();
    }

    public ChannelRef ref() {
        return journal.ref;
    }

    /** Whether another incarnation has written since: this one will notice when it next appends. */
    public boolean isStale() {
        return sequence != journal.size();
    }

    public Decision decide(Command command) {
        return approved(context -> Channel.decide(state, command, link, context));
    }

    /** As the driver does, but a validating signer answers at once. */
    private Decision approved(Function<Context, Decision> decide) {
        if (journal.node.validator.isEmpty()) {
            return decide.apply(journal.node.context(journal.ref));
        }
        keys.decided();
        while (true) {
            try {
                return reservation.released(decide.apply(journal.node.context(journal.ref, keys)));
            } catch (KnownKeys.Missing missing) {
                ask(missing.requests);
            }
        }
    }

    private List<SignerAnswer> ask(List<SignerRequest> requests) {
        List<SignerAnswer> answers = journal.signer().answer(requests);
        for (int i = 0; i < requests.size(); i++) {
            keys.learn(requests.get(i), answers.get(i));
            reservation.learn(requests.get(i), answers.get(i));
        }
        return answers;
    }

    /** @return false when the journal has gone on without this incarnation: nothing of the decision may happen */
    public boolean commit(Decision decision) {
        if (decision instanceof Decision.Recorded && !append(new Event.Recorded(decision.events()))) {
            return false;
        }
        link = decision.link();
        return true;
    }

    public boolean append(Event.Recorded record) {
        boolean unseen = fault == Fault.DELETED_FENCE && journal.isInSnapshot(sequence);
        if (!unseen && !journal.append(fault == Fault.NO_FENCE ? journal.size() : sequence, record)) {
            return false;
        }
        sequence++;
        state = fault.applied(state.apply(record));
        return true;
    }

    /** @return a committed decision with its signatures, and with what they have led to, which is committed too */
    Decision sign(Decision committed) {
        List<Event> events = new ArrayList<>(committed.events());
        List<? extends Effect> effects = committed.effects();
        while (!Signing.requests(effects).isEmpty()) {
            List<SignerAnswer> answers = ask(Signing.requests(effects));
            effects = Signing.signed(effects, answers, new LocalNodeSigner(journal.node.key), (asked, signed) -> {
                Decision next = approved(context -> Channel.signed(state, asked, signed, link, context));
                assertThat(commit(next)).as("the signed transaction is stored").isTrue();
                events.addAll(next.events());
                return next.effects();
            });
        }
        return events.isEmpty() ? new Decision.Unrecorded(link, effects.stream().map(Effect.Unbinding.class::cast)
                .toList()) : new Decision.Recorded(link, events, List.copyOf(effects));
    }
}
