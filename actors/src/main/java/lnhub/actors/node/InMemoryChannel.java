package lnhub.actors.node;

import java.util.function.BiFunction;
import java.util.function.Consumer;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.driver.ChannelDriver;
import lnhub.protocol.channel.fsm.Channel;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.signer.NodeSigner;

/** A channel without actor or journal, whose signer answers at once: for rehearsals and synthetic peers. */
public final class InMemoryChannel {
    private final ChannelDriver driver;
    private final LocalChannelSigner signer;
    private final BiFunction<ChannelState, Event.Recorded, ChannelState> store;
    private final Consumer<Effect> effects;
    private ChannelState state;
    private boolean running;

    /** @param store returns the state after the record */
    public InMemoryChannel(ChannelState state, Context context, LocalChannelSigner signer, NodeSigner nodeSigner,
            BiFunction<ChannelState, Event.Recorded, ChannelState> store, Consumer<Effect> effects) {
        this.driver = new ChannelDriver(state, Channel::decide, _ -> context, nodeSigner, false);
        this.state = state;
        this.signer = signer;
        this.store = store;
        this.effects = effects;
    }

    public ChannelState state() {
        return state;
    }

    public Link link() {
        return driver.link();
    }

    /** An effect may call this too: its command is decided when the effects before it have run. */
    public void tell(Command command) {
        driver.submit(command);
        if (running) {
            return;
        }
        running = true;
        while (running) {
            switch (driver.next(state, false)) {
                case ChannelDriver.Action.Store next -> state = store.apply(state, next.record());
                case ChannelDriver.Action.AskSigner ask -> driver.answered(state, signer.answer(ask.requests()));
                case ChannelDriver.Action.Run run -> run.effects().forEach(effects);
                case ChannelDriver.Action.Idle _ -> running = false;
            }
        }
    }
}
