package lnhub.actors.node;

import lnhub.actors.acceptor.AcceptorRegistrations;
import lnhub.actors.backup.BackupRegistrations;
import lnhub.actors.directory.DirectoryRegistrations;
import lnhub.actors.fees.FeeRegistrations;
import lnhub.actors.funding.FundingRegistrations;
import lnhub.actors.gossip.GossipRegistrations;
import lnhub.actors.messages.MessageRegistrations;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.news.NewsRegistrations;
import lnhub.actors.onionmessage.AddressedMessage;
import lnhub.actors.payment.PaymentRegistrations;
import lnhub.actors.peer.PeerEvent;
import lnhub.actors.peer.PeerState;
import lnhub.actors.wallet.WalletRegistrations;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.persistence.kryo.Registrations;

/**
 * Everything a node stores and its processes tell each other: the table of {@link Registrations} with the entities of
 * this module.
 */
public final class NodeRegistry {

    private NodeRegistry() {
    }

    public static KryoRegistry create() {
        return create(ClusterVersion.latest());
    }

    /** For a process that runs the node. */
    public static KryoRegistry create(ClusterVersion clusterVersion) {
        return KryoRegistry.builder(clusterVersion).with(Registrations::protocol).with(NodeRegistry::peers)
                .with(PaymentRegistrations::register).with(MessageRegistrations::register)
                .with(DirectoryRegistrations::register).with(WalletRegistrations::register)
                .with(GossipRegistrations::register).with(NewsRegistrations::register)
                .with(BackupRegistrations::register).with(FeeRegistrations::register)
                .with(AcceptorRegistrations::register).with(FundingRegistrations::register).build();
    }

    /** 400 to 499: peers. */
    private static void peers(KryoRegistry.Builder table) {
        table.register(400, PeerEvent.Reached.class, 1);
        table.register(401, PeerState.class, 1);
        table.register(402, PeerCommand.Address.class, 1);
        table.register(403, PeerEvent.ChannelBegun.class, 1);
        table.register(404, PeerEvent.ChannelEnded.class, 1);
        table.register(405, AddressedMessage.class, 1);
    }
}
