package lnhub.protocol.channel.fsm;

import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Context;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Link;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Unfunded;

/** Decides what a command leads to in one state. It has no effect of its own. */
interface StateHandler {
    static StateHandler of(ChannelState state) {
        return switch (state) {
            case Unfunded unfunded -> new UnfundedHandler(unfunded);
            case Live live -> LiveHandler.of(live);
            case Closed closed -> new ClosedHandler(closed);
        };
    }

    /** @throws Violation for a message that breaks a rule; {@link Channel#decide} turns that into a decision */
    Decision decide(Command command, Link link, Context context);
}
