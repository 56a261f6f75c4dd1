package lnhub.load.peer;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.ops.hubrpc.ChannelBalanceMsat;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.Unfunded;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.units.Bytes32;

/**
 * The peers' channels as a hub would have them that knew nothing but its journal. For channels at rest.
 *
 * @param balances by funding output; nothing is in a channel that it does not have
 * @param closed how many are being closed, or are
 * @param faults what else is not as the peers have it
 */
public record Journaled(Map<String, ChannelBalanceMsat> balances, int closed, List<String> faults) {

    public static Journaled of(List<ChannelState> journal, List<SyntheticChannel> channels) {
        Map<Bytes32, ChannelState> states = new HashMap<>();
        for (ChannelState state : journal) {
            switch (state) {
                case Live live -> states.put(live.funded().params().channelId(), state);
                case Closed closed -> states.put(closed.params().channelId(), state);
                case Unfunded _ -> { }
            }
        }
        Map<String, ChannelBalanceMsat> balances = new HashMap<>();
        List<String> faults = new ArrayList<>();
        int closed = 0;
        for (SyntheticChannel channel : channels) {
            ChannelState state = states.get(channel.channelId());
            balances.put(channel.point(), state instanceof Live live ? balance(live.funded().commitments())
                    : ChannelBalanceMsat.getDefaultInstance());
            if (!(state instanceof Normal open)) {
                faults.add("channel " + channel.point() + " is " + (state == null ? "missing" : state.name()));
                closed += state == null ? 0 : 1;
            } else if (!mirrors(open.funded().commitments(), channel.commitments())) {
                faults.add("of channel " + channel.point() + " the hub has " + numbers(open.funded().commitments())
                        + ", the peer " + numbers(channel.commitments()));
            }
        }
        return new Journaled(balances, closed, faults);
    }

    private static ChannelBalanceMsat balance(Commitments hub) {
        return ChannelBalanceMsat.newBuilder().setLocalMsat(hub.localMsat()).setRemoteMsat(hub.remoteMsat())
                .setHtlcs(hub.offered().size() + hub.received().size()).build();
    }

    /** Balances may be right though rounds are missing: a hub would then take a revoked commitment for its latest. */
    private static boolean mirrors(Commitments hub, Commitments peer) {
        return hub.localNumber() == peer.remote().number() && hub.remote().number() == peer.localNumber()
                && hub.nextOfferedId() == peer.nextReceivedId() && hub.nextReceivedId() == peer.nextOfferedId();
    }

    private static String numbers(Commitments side) {
        return "commitment " + side.localNumber() + " and the other's " + side.remote().number() + " after "
                + side.nextOfferedId() + " HTLCs sent and " + side.nextReceivedId() + " received";
    }
}
