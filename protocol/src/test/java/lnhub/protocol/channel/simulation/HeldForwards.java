package lnhub.protocol.channel.simulation;

import java.util.List;
import java.util.function.BooleanSupplier;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.commitment.Htlc;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.onion.BuiltOnion;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** Forwards that wait for a program to decide on them. */
public final class HeldForwards {
    private HeldForwards() {
    }

    /** A relay that holds every forward while the program is there, and has no channel for one that is let go. */
    public static Relay relay(BooleanSupplier programIsThere) {
        return new Relay() {
            @Override
            public Choice choose(Htlc.Received incoming, HopPayload.Forward payload, List<ChannelRef> refused,
                    int height) {
                return new Choice.Decline(Relay.BUSY);
            }

            @Override
            public boolean isHolding() {
                return programIsThere.getAsBoolean();
            }
        };
    }

    /** Alice sends payment 1, for Bob to pass on for a fee of 1 sat, and both sign it. */
    public static void sendToBob(Pair pair, long amountMsat, long cltvExpiry, long onwardExpiry) {
        BuiltOnion onion = Onions.build(1, List.of(
                Onions.between(pair.bob.node, ShortChannelId.of(1, 2, 3), amountMsat - 1_000, onwardExpiry),
                Onions.last(new TestNode(5), amountMsat - 1_000, onwardExpiry, 1)));
        pair.offer(pair.alice, 1, amountMsat, cltvExpiry, onion.onion());
        pair.exchange();
    }
}
