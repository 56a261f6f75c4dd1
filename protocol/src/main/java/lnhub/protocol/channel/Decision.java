package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.List;

/**
 * What a command leads to. The two kinds make "durable before binding" a matter of type: without an event there is
 * no place for a binding effect.
 */
public sealed interface Decision {

    Link link();

    List<Event> events();

    List<? extends Effect> effects();

    /** @param events at least one; the effects are run only once they are durable */
    record Recorded(Link link, List<Event> events, List<Effect> effects) implements Decision {
        public Recorded {
            if (events.isEmpty()) {
                throw new IllegalArgumentException("a recorded decision has at least one event");
            }
        }
    }

    record Unrecorded(Link link, List<Effect.Unbinding> effects) implements Decision {
        @Override
        public List<Event> events() {
            return List.of();
        }
    }

    /** This decision and the next one as one. @param next made with the link of this one */
    default Decision and(Decision next) {
        if (this instanceof Unrecorded first && next instanceof Unrecorded second) {
            return new Unrecorded(next.link(), joined(first.effects(), second.effects()));
        }
        return new Recorded(next.link(), joined(events(), next.events()), joined(effects(), next.effects()));
    }

    private static <T> List<T> joined(List<? extends T> first, List<? extends T> second) {
        List<T> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    static Decision none(Link link) {
        return new Unrecorded(link, List.of());
    }

    static Decision of(Link link, Effect.Unbinding... effects) {
        return new Unrecorded(link, List.of(effects));
    }

    /** Whoever waits is answered that it cannot be done. */
    static Decision refused(Link link, String reason) {
        return of(link, new Effect.Answer(new Effect.Outcome.Refused(reason)));
    }

    static Decision recorded(Link link, Event event, Effect... effects) {
        return new Recorded(link, List.of(event), List.of(effects));
    }

    /** The state once its events are recorded. */
    default ChannelState appliedTo(ChannelState before) {
        return before.apply(new Event.Recorded(events()));
    }

    /** The decision with more effects, run first. */
    static Decision then(Decision decision, Effect.Unbinding... first) {
        return of(decision.link(), first).and(decision);
    }
}
