package lnhub.ops.service.channels;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.rpc.ChannelQueries.LiveChannels;
import lnhub.actors.rpc.ChannelView;
import lnhub.actors.rpc.PendingChannel;
import lnhub.actors.rpc.PendingChannel.Stage;
import lnhub.actors.services.NodeFacts;
import lnhub.ops.api.Messages;
import lnhub.ops.hubrpc.ChannelBalanceMsat;
import lnhub.ops.lnrpc.Amount;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.ChannelBalanceResponse;
import lnhub.ops.lnrpc.ChannelConstraints;
import lnhub.ops.lnrpc.ChannelEventUpdate;
import lnhub.ops.lnrpc.ChannelEventUpdate.UpdateType;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.HTLC;
import lnhub.ops.lnrpc.Initiator;
import lnhub.ops.lnrpc.ListChannelsResponse;
import lnhub.ops.lnrpc.PendingSplice;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.commitment.Funding;
import lnhub.protocol.channel.commitment.SideParams;
import lnhub.protocol.channel.limits.Reserves;
import lnhub.protocol.tower.RevokedState;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** Open channels, their balances and their events in lnd's messages. */
public final class ChannelMessages {
    private ChannelMessages() {
    }

    static ListChannelsResponse list(List<ChannelView> channels, Map<Bytes32, String> memos,
            Map<ShortChannelId, String> peerAliases, NodeFacts node) {
        var response = ListChannelsResponse.newBuilder();
        channels.forEach(channel -> response.addChannels(channel(channel, node)
                .setMemo(memos.getOrDefault(openingTxid(channel.funded()), ""))
                .setPeerAlias(channel.funded().routingId().map(peerAliases::get).orElse(""))));
        return response.build();
    }

    /** The memo is stored with the opening, whose output a splice may have replaced. */
    static Bytes32 openingTxid(Funded funded) {
        return funded.splices().former().isEmpty() ? funded.funding().txid()
                : funded.splices().former().getFirst().outPoint().txid();
    }

    private static Channel.Builder channel(ChannelView channel, NodeFacts node) {
        Funded funded = channel.funded();
        ChannelParams params = funded.params();
        Balances balances = channel.balances();
        ChannelConstraints local =
                constraints(params.local(), params.remote(), Reserves.localSat(funded.commitments()));
        ChannelConstraints remote =
                constraints(params.remote(), params.local(), Reserves.enforcedSat(funded.commitments()));
        return Channel.newBuilder()
                .setActive(channel.active()).setRemotePubkey(params.remoteNodeId().toHex())
                .setChannelPoint(Messages.outPoint(channel.channelPoint())).setChanId(chanId(funded.routingId()))
                .setCapacity(channel.capacitySat())
                .setLocalBalance(channel.netLocalMsat() / 1000).setRemoteBalance(channel.netRemoteMsat() / 1000)
                .setCommitFee(balances.commitFeeSat()).setCommitWeight(balances.commitWeight())
                .setFeePerKw(balances.feeratePerKw())
                .setUnsettledBalance((unsettledMsat(channel, true) + unsettledMsat(channel, false)) / 1000)
                .setTotalSatoshisSent(balances.sentMsat() / 1000)
                .setTotalSatoshisReceived(balances.receivedMsat() / 1000)
                .setNumUpdates(balances.commitmentNumber())
                .addAllPendingHtlcs(balances.htlcs().stream().map(htlc -> htlc(htlc, channel)).toList())
                .setCsvDelay(local.getCsvDelay()).setPrivate(!params.announced())
                .setInitiator(params.funder()).setChanStatusFlags("ChanStatusDefault")
                .setLocalChanReserveSat(local.getChanReserveSat()).setRemoteChanReserveSat(remote.getChanReserveSat())
                .setStaticRemoteKey(params.format() instanceof CommitmentFormat.StaticRemoteKey)
                .setCommitmentType(commitmentType(params.format()))
                .setLifetime(channel.shown().seenFor().toSeconds())
                .setUptime(channel.shown().connectedFor().toSeconds())
                .setCloseAddress(params.local().upfrontShutdownScript().flatMap(node::address).orElse(""))
                .setPushAmountSat(balances.pushedMsat() / 1000)
                .setLocalConstraints(local).setRemoteConstraints(remote)
                .addAllAliasScids(params.usesAlias() ? List.of(params.alias().value()) : List.of())
                .setPeerScidAlias(chanId(funded.remoteAlias())).setZeroConf(params.zeroConf())
                .setZeroConfConfirmedScid(params.zeroConf() ? chanId(funded.shortChannelId()) : 0)
                .setWatchtowerEligible(RevokedState.isTaken(params.format()))
                .addAllPendingSplices(pendingSplices(channel))
                .addAllFormerChannelPoints(
                        funded.splices().former().stream().map(old -> Messages.outPoint(old.outPoint())).toList());
    }

    public static CommitmentType commitmentType(CommitmentFormat format) {
        return switch (format) {
            case CommitmentFormat.StaticRemoteKey _ -> CommitmentType.STATIC_REMOTE_KEY;
            case CommitmentFormat.Anchors _ -> CommitmentType.ANCHORS;
            case CommitmentFormat.ZeroFee _ -> CommitmentType.ZERO_FEE_COMMITMENTS;
        };
    }

    public static long chanId(Optional<ShortChannelId> shortChannelId) {
        return shortChannelId.map(ShortChannelId::value).orElse(0L);
    }

    static Initiator initiator(boolean local) {
        return local ? Initiator.INITIATOR_LOCAL : Initiator.INITIATOR_REMOTE;
    }

    private static long unsettledMsat(ChannelView channel, boolean incoming) {
        return channel.balances().htlcs().stream().filter(htlc -> htlc.incoming() == incoming)
                .mapToLong(Balances.InFlight::amountMsat).sum();
    }

    private static HTLC htlc(Balances.InFlight htlc, ChannelView channel) {
        return HTLC.newBuilder().setIncoming(htlc.incoming()).setAmount(htlc.amountMsat() / 1000)
                .setHashLock(Messages.bytes(htlc.paymentHash())).setExpirationHeight((int) htlc.cltvExpiry())
                .setHtlcIndex(htlc.id()).setForwardingChannel(chanId(htlc.other().map(channel.routingIds()::get)))
                .setLockedIn(htlc.lockedIn()).build();
    }

    /** What binds one side is what the other has asked for, but for the dust limit, which shapes its own commitment. */
    private static ChannelConstraints constraints(SideParams own, SideParams other, long reserveSat) {
        return ChannelConstraints.newBuilder().setCsvDelay(other.toSelfDelay()).setChanReserveSat(reserveSat)
                .setDustLimitSat(own.dustLimitSat()).setMinHtlcMsat(other.htlcMinimumMsat())
                .setMaxPendingAmtMsat(
                        other.maxHtlcValueInFlightMsat() < 0 ? Long.MAX_VALUE : other.maxHtlcValueInFlightMsat())
                .setMaxAcceptedHtlcs(other.maxAcceptedHtlcs()).build();
    }

    static List<PendingSplice> pendingSplices(ChannelView channel) {
        Funding.Spliced now = channel.funded().funding().splicedSat();
        return channel.spliceCandidates().stream().map(candidate -> PendingSplice.newBuilder()
                .setRemoteNodePub(channel.params().remoteNodeId().toHex())
                .setChannelPoint(Messages.outPoint(channel.channelPoint()))
                .setNewChannelPoint(Messages.outPoint(candidate.funding().outPoint()))
                .setNewCapacity(candidate.funding().capacitySat())
                .setLocalContributionSat(candidate.funding().splicedSat().localSat() - now.localSat())
                .setRemoteContributionSat(candidate.funding().splicedSat().remoteSat() - now.remoteSat())
                .setFeeSat(candidate.feeSat()).setFeePerKw(candidate.feeratePerKw())
                .setInitiator(initiator(candidate.initiator()))
                .setConfirmationHeight(channel.funded().splices().unlocked()
                        .filter(splice -> splice.isConfirmed(candidate.txid()))
                        .map(splice -> splice.confirmed().orElseThrow().height()).orElse(0)).build()).toList();
    }

    static ChannelBalanceResponse balance(LiveChannels channels) {
        List<ChannelView> open = channels.open();
        List<Balances> opening = channels.pending().stream().filter(channel -> channel.stage() == Stage.OPENING)
                .map(PendingChannel::balances).toList();
        Amount local = sum(open, ChannelView::netLocalMsat);
        Amount pendingLocal = sum(opening, Balances::localMsat);
        return ChannelBalanceResponse.newBuilder()
                .setBalance(local.getSat()).setPendingOpenBalance(pendingLocal.getSat())
                .setLocalBalance(local).setRemoteBalance(sum(open, ChannelView::netRemoteMsat))
                .setUnsettledLocalBalance(sum(open, channel -> unsettledMsat(channel, true)))
                .setUnsettledRemoteBalance(sum(open, channel -> unsettledMsat(channel, false)))
                .setPendingOpenLocalBalance(pendingLocal)
                .setPendingOpenRemoteBalance(sum(opening, Balances::remoteMsat)).build();
    }

    private static <T> Amount sum(List<T> channels, ToLongFunction<T> msat) {
        long sum = channels.stream().mapToLong(msat).sum();
        return Amount.newBuilder().setSat(sum / 1000).setMsat(sum).build();
    }

    static ChannelBalanceMsat exactBalance(ChannelView channel) {
        Balances balances = channel.balances();
        return ChannelBalanceMsat.newBuilder().setChannelPoint(Messages.outPoint(channel.channelPoint()))
                .setChanId(chanId(channel.funded().routingId()))
                .setRemotePubkey(channel.params().remoteNodeId().toHex())
                .setCapacityMsat(channel.capacitySat() * 1000).setLocalMsat(balances.localMsat())
                .setRemoteMsat(balances.remoteMsat()).setIncomingHtlcsMsat(unsettledMsat(channel, true))
                .setOutgoingHtlcsMsat(unsettledMsat(channel, false)).setHtlcs(balances.htlcs().size())
                .setInitiator(channel.params().funder()).setCommitFeeSat(balances.commitFeeSat())
                .setAnchorsSat(balances.anchorsSat()).build();
    }

    /** Empty for a candidate of a splice, for which lnd has no event. */
    static Optional<ChannelEventUpdate> event(ChannelNews event, NodeFacts node) {
        var message = ChannelEventUpdate.newBuilder();
        switch (event) {
            case ChannelNews.Pending(OutPoint funding) -> message.setType(UpdateType.PENDING_OPEN_CHANNEL)
                    .setPendingOpenChannel(PendingUpdate.newBuilder().setTxid(Messages.bytes(funding.txid()))
                            .setOutputIndex(funding.index()));
            case ChannelNews.Opened opened -> message.setType(UpdateType.OPEN_CHANNEL)
                    .setOpenChannel(channel(ChannelView.of(opened.channel(), Map.of()), node));
            case ChannelNews.Active now when now.active() -> message.setType(UpdateType.ACTIVE_CHANNEL)
                    .setActiveChannel(Messages.channelPoint(now.funding()));
            case ChannelNews.Active now -> message.setType(UpdateType.INACTIVE_CHANNEL)
                    .setInactiveChannel(Messages.channelPoint(now.funding()));
            case ChannelNews.Closed closed -> message.setType(UpdateType.CLOSED_CHANNEL).setClosedChannel(
                    CloseMessages.summary(ClosingTransactions.confirmed(closed.channel()), node.chainHash()));
            case ChannelNews.Resolved over when over.funded() -> message.setType(UpdateType.FULLY_RESOLVED_CHANNEL)
                    .setFullyResolvedChannel(Messages.channelPoint(over.funding()));
            case ChannelNews.Resolved never -> message.setType(UpdateType.CHANNEL_FUNDING_TIMEOUT)
                    .setChannelFundingTimeout(Messages.channelPoint(never.funding()));
            case ChannelNews.Splicing _ -> {
                return Optional.empty();
            }
        }
        return Optional.of(message.build());
    }
}
