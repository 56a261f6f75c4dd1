package lnhub.protocol.channel;

import java.util.ArrayList;
import java.util.List;

/** A decision in the making. Binding effects are taken only together with the event that explains them. */
public final class DecisionDraft {
    private Link link;
    private final List<Event> events = new ArrayList<>();
    private final List<Effect.Binding> binding = new ArrayList<>();
    private final List<Effect.Unbinding> effects = new ArrayList<>();

    public DecisionDraft(Link link) {
        this.link = link;
    }

    public Link link() {
        return link;
    }

    public void link(Link link) {
        this.link = link;
    }

    public void event(Event event) {
        events.add(event);
    }

    public void effect(Effect.Unbinding effect) {
        effects.add(effect);
    }

    /** With the event that explains a binding effect; such effects run before the others. */
    public void bind(Event event, Effect.Binding effect) {
        events.add(event);
        binding.add(effect);
    }

    /** The state once the events so far have happened. */
    public ChannelState applyTo(ChannelState state) {
        return state.apply(new Event.Recorded(events));
    }

    public Decision decision() {
        if (events.isEmpty()) {
            return new Decision.Unrecorded(link, effects);
        }
        List<Effect> all = new ArrayList<>(binding);
        all.addAll(effects);
        return new Decision.Recorded(link, events, all);
    }

    /** With the event that explains binding effects: those come before the draft's own, event and effects alike. */
    public Decision decision(Event first, List<Effect.Binding> binding) {
        return new Decision.Recorded(link, List.of(first), List.copyOf(binding)).and(decision());
    }
}
