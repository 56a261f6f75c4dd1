package lnhub.actors.messages;

import java.util.Optional;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Offer;
import lnhub.protocol.channel.candidates.SpliceRequest;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.interactivetx.Contribution;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Accountable;

/**
 * 600 to 699, 812 to 814, 847 to 862, 1060 to 1069: what channels, peers and connections tell each other between the
 * processes of a node. A process of the previous release reads them, so they have versions. What an actor tells itself
 * never leaves its process and has no number; a command of the pure channel has one whoever gives it.
 */
public final class MessageRegistrations {
    private MessageRegistrations() {
    }

    public static void register(KryoRegistry.Builder table) {
        table.with(MessageRegistrations::channelMessages).with(MessageRegistrations::fromPeerAndOperator)
                .with(MessageRegistrations::fromChain).with(MessageRegistrations::fromOtherChannels)
                .with(MessageRegistrations::outcomes).with(MessageRegistrations::peerMessages)
                .with(MessageRegistrations::connectionMessages).with(MessageRegistrations::splicing)
                .with(OpenRegistrations::register);
        table.register(690, ChannelCommand.Tick.class, 1);
    }

    private static void channelMessages(KryoRegistry.Builder table) {
        table.register(600, ChannelCommand.Tell.class, 1);
        table.register(601, ChannelCommand.Ask.class, 1);
        table.register(602, ChannelCommand.FromPeer.class, 1);
        table.register(603, ChannelCommand.PeerConnected.class, 1);
        table.register(604, ChannelCommand.PeerDisconnected.class, 1);
        table.register(605, ChannelCommand.Query.class, 1);
        table.register(606, ChannelCommand.Snapshot.class, 1);
        table.register(607, ChannelCommand.PolicyChanged.class, 1);
        table.register(608, ChannelCommand.Registered.class, 1);
        table.register(609, ChannelCommand.Count.class, 1);
        table.register(955, ChannelCommand.LastError.class, 1);
        table.register(956, ChannelCommand.Order.class, 1);
        table.register(691, ChannelCommand.PeerIsThere.class, 1);
        table.register(694, ChannelCommand.Announce.class, 1);
    }

    private static void fromPeerAndOperator(KryoRegistry.Builder table) {
        table.register(610, Command.FromPeer.class, 1);
        table.register(611, Command.PeerError.class, 1);
        table.register(612, Command.Connected.class, 1);
        table.register(613, Command.Disconnected.class, 1);
        table.message(614, Command.PeerFeatures.class, 2);
        table.message(616, Command.Accept.class, 2);
        table.message(617, Command.Close.class, 4);
        table.register(618, Command.DeclareLost.class, 1);
        table.register(619, Command.ForceClose.class, 1);
        table.register(992, Command.TrustImport.class, 1);
        table.register(620, Command.ChangeFeerate.class, 1);
        table.register(638, Command.GiveUpOpening.class, 1);
        table.register(639, Command.PeerWarning.class, 1);
        table.register(812, Command.ResumeHeld.class, 1);
        table.register(813, Command.EndHeld.class, 1);
        table.register(814, Command.Abandon.class, 1);
        table.register(862, Command.Hasten.class, 1);
        table.register(847, Command.OpenUnfunded.class, 1);
        table.register(890, CoinChoice.class, 1);
        table.register(891, Command.OpenFrom.class, 1);
    }

    private static void fromChain(KryoRegistry.Builder table) {
        table.register(621, Command.FundingPrepared.class, 1);
        table.register(622, Command.FundingFailed.class, 1);
        table.register(623, Command.FundingDeep.class, 1);
        table.register(624, Command.FundingUnconfirmed.class, 1);
        table.register(625, Command.OutputSpent.class, 1);
        table.register(626, Command.OutputSpentUnconfirmed.class, 1);
        table.register(627, Command.BlocksUndone.class, 1);
        table.register(628, Command.RevokedHtlcsFound.class, 1);
        table.register(629, Command.RevokedStored.class, 1);
        table.register(630, Command.RevokedForgotten.class, 1);
        table.register(631, Command.CaughtUp.class, 1);
        // 632 and 695 are retired.
        table.register(958, Command.SweepsOrdered.class, 1);
        table.register(959, SweepOrder.class, 1);
        table.register(633, Command.NewBlock.class, 1);
        table.register(848, Command.FundingWithdrawn.class, 1);
        table.register(879, Command.FundingFound.class, 1);
    }

    private static void fromOtherChannels(KryoRegistry.Builder table) {
        table.message(640, Offer.class, 5).former(Offer.class, 4, OfferV4.class, OfferV4::now)
                .since(Capability.ACCOUNTABLE_HTLCS.clusterVersion(), Offer.class, OfferV4::of);
        table.register(641, Command.OfferHtlc.class, 1);
        table.message(642, Command.UpstreamExpiring.class, 2);
        table.register(643, Command.OfferTaken.class, 1);
        table.register(644, Command.OfferRefused.class, 1);
        table.register(645, Command.Settle.class, 1);
        table.register(646, Command.SettleAcked.class, 1);
        table.register(951, Command.FloorAsked.class, 1);
        table.register(952, Command.FloorTold.class, 1);
        table.register(647, Command.ForwardsStored.class, 1);
        table.register(648, Command.Sign.class, 1);
        table.register(649, Command.PayDebts.class, 1);
        table.register(1232, Command.FailDelayed.class, 1).since(3, Command.FailDelayed.class);
    }

    private static void splicing(KryoRegistry.Builder table) {
        table.register(1060, Command.Splice.class, 1);
        table.register(1061, SpliceRequest.class, 1);
        table.register(1062, Contribution.class, 1);
        table.register(1063, Contribution.WalletInput.class, 1);
        table.register(1064, Command.SplicePrepared.class, 1);
        table.register(1065, Command.SpliceUnprepared.class, 1);
        table.register(1066, Command.RevokedPruned.class, 1);
    }

    private static void outcomes(KryoRegistry.Builder table) {
        table.register(650, Effect.Outcome.FundingPublished.class, 1);
        table.register(651, Effect.Outcome.Ready.class, 1);
        table.register(652, Effect.Outcome.ClosePublished.class, 1);
        table.register(653, Effect.Outcome.Refused.class, 1);
        table.register(849, Effect.Outcome.FundingWanted.class, 1);
        table.register(850, Effect.Outcome.Agreed.class, 1);
        table.register(858, Effect.Outcome.Uncertain.class, 1);
    }

    private static void peerMessages(KryoRegistry.Builder table) {
        table.register(660, PeerCommand.Connected.class, 1);
        table.register(661, PeerCommand.Disconnected.class, 1);
        table.register(662, PeerCommand.Register.class, 1);
        table.register(663, PeerCommand.Ended.class, 1);
        table.register(664, PeerCommand.Opening.class, 1);
        table.register(665, PeerCommand.Unrouted.class, 1);
        table.register(666, PeerCommand.Failed.class, 1);
        table.register(667, PeerCommand.Connect.class, 1);
        table.register(669, PeerCommand.Query.class, 1);
        table.register(670, PeerCommand.Status.class, 1);
        table.register(671, PeerCommand.Answer.Done.class, 1);
        table.register(672, PeerCommand.Answer.AlreadyConnected.class, 1);
        table.register(673, PeerCommand.Answer.Failure.class, 1);
        table.register(674, PeerCommand.Disconnect.class, 1);
        table.register(860, PeerCommand.OpenAs.class, 1);
        table.register(851, PeerCommand.OpenUnfunded.class, 1);
        table.register(892, PeerCommand.OpenFrom.class, 1);
        int details = Capability.PEER_DETAILS.clusterVersion();
        table.register(1270, PeerCommand.Describe.class, 1).since(details, PeerCommand.Describe.class);
        table.register(1271, PeerCommand.Details.class, 1).since(details, PeerCommand.Details.class);
        table.register(1272, PeerCommand.ReceivedError.class, 1).since(details, PeerCommand.ReceivedError.class);
    }

    private static void connectionMessages(KryoRegistry.Builder table) {
        table.register(680, ConnectionCommand.Send.class, 1);
        table.register(681, ConnectionCommand.Attach.class, 1);
        table.register(682, ConnectionCommand.Route.class, 1);
        table.register(683, ConnectionCommand.Consumed.class, 1);
        table.register(684, ConnectionCommand.Close.class, 1);
        table.register(685, ConnectionCommand.FromChannel.class, 1);
        table.register(686, ConnectionCommand.Speaks.class, 1);
        table.register(687, ConnectionCommand.Leaves.class, 1);
        table.register(688, ConnectionCommand.Counted.class, 1);
        table.register(689, ConnectionCommand.AskPeer.class, 1);
    }

    private record OfferV4(Origin origin, long floor, long amountMsat, Bytes32 paymentHash, long cltvExpiry,
            Bytes onion, long untilMs, long upstreamExpiry, Optional<PublicKey> pathKey) {
        static OfferV4 of(Offer now) {
            return new OfferV4(now.origin(), now.floor(), now.amountMsat(), now.paymentHash(), now.cltvExpiry(),
                    now.onion(), now.untilMs(), now.upstreamExpiry(), now.pathKey());
        }

        Offer now() {
            return new Offer(origin, floor, amountMsat, paymentHash, cltvExpiry, onion, untilMs, upstreamExpiry,
                    pathKey, Accountable.NO);
        }
    }
}
