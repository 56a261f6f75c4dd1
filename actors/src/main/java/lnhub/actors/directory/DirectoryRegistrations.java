package lnhub.actors.directory;

import lnhub.actors.forward.BalanceChange;
import lnhub.actors.forward.HostedChannel;
import lnhub.actors.forward.NodeChannel;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;

/** 700 to 719: what members tell each other of their channels and connections. */
public final class DirectoryRegistrations {
    private record RelayPolicyV1(long feeBaseMsat, long feeProportionalMillionths, int cltvExpiryDelta,
            long htlcMinimumMsat, long htlcMaximumMsat) {
        RelayPolicy now() {
            return new RelayPolicy(feeBaseMsat, feeProportionalMillionths, cltvExpiryDelta, htlcMinimumMsat,
                    htlcMaximumMsat);
        }
    }

    private DirectoryRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.message(700, NodeChannel.class, 2);
        table.register(701, RelayPolicy.class, 2);
        table.former(RelayPolicy.class, 1, RelayPolicyV1.class, RelayPolicyV1::now);
        table.register(708, InboundFee.class, 1);
        table.message(702, HostedChannel.class, 2);
        table.register(703, BalanceChange.class, 1);
        table.register(704, DirectoryMessage.Ask.class, 1);
        table.register(705, DirectoryMessage.Everything.class, 1);
        table.register(706, DirectoryMessage.Changes.class, 1);
        table.message(707, DirectoryMessage.Mark.class, 2);
        table.register(710, ShownChannel.class, 1);
        table.register(711, ChannelSummary.class, 1);
        table.register(712, QueryMessage.Page.class, 1);
        table.register(713, QueryMessage.Answer.class, 1);
        table.register(714, ShownConnection.class, 1);
        table.register(715, MemberQuery.Channels.class, 1);
        table.register(716, MemberQuery.Summaries.class, 1);
        table.register(717, MemberQuery.Connections.class, 1);
        table.register(718, MemberQuery.Load.class, 1);
        table.register(719, MemberLoad.class, 1);
    }
}
