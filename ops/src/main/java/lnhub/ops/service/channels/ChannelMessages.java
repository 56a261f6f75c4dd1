package lnhub.ops.service.channels;

import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import lnhub.actors.api.Channel;
import lnhub.actors.api.ChannelEvent;
import lnhub.actors.api.CloseChannel;
import lnhub.actors.api.CloseUpdate;
import lnhub.actors.api.Htlc;
import lnhub.actors.api.Limits;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.hubrpc.ChannelBalanceMsat;
import lnhub.ops.hubrpc.ChannelBalancesMsatResponse;
import lnhub.ops.lnrpc.ChannelCloseUpdate;
import lnhub.ops.lnrpc.ChannelConstraints;
import lnhub.ops.lnrpc.ChannelEventUpdate;
import lnhub.ops.lnrpc.ChannelEventUpdate.UpdateType;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.HTLC;
import lnhub.ops.lnrpc.InstantUpdate;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListChannelsResponse;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.tower.RevokedState;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.ShortChannelId;

/** Open channels, and the progress of opening and closing, in lnd's messages. */
public final class ChannelMessages {
    private ChannelMessages() {
    }

    public static Predicate<Channel> filter(ListChannelsRequest request) {
        if (request.getActiveOnly() && request.getInactiveOnly()
                || request.getPublicOnly() && request.getPrivateOnly()) {
            throw Requests.invalid("active_only and inactive_only, public_only and private_only exclude each other");
        }
        Optional<PublicKey> peer = request.getPeer().isEmpty()
                ? Optional.empty() : Optional.of(Requests.publicKey("peer", request.getPeer()));
        return channel -> (!request.getActiveOnly() || channel.active())
                && (!request.getInactiveOnly() || !channel.active())
                && (!request.getPublicOnly() || channel.announced())
                && (!request.getPrivateOnly() || !channel.announced())
                && peer.map(channel.remoteNodeId()::equals).orElse(true);
    }

    static ListChannelsResponse list(List<Channel> channels, Predicate<Channel> filter) {
        var response = ListChannelsResponse.newBuilder();
        channels.stream().filter(filter).map(ChannelMessages::channel).forEach(response::addChannels);
        return response.build();
    }

    public static lnhub.ops.lnrpc.Channel channel(Channel channel) {
        return lnhub.ops.lnrpc.Channel.newBuilder()
                .setActive(channel.active()).setRemotePubkey(channel.remoteNodeId().toHex())
                .setChannelPoint(Messages.outPoint(channel.channelPoint())).setChanId(chanId(channel.shortChannelId()))
                .setCapacity(channel.capacitySat())
                .setLocalBalance(netLocalMsat(channel) / 1000).setRemoteBalance(netRemoteMsat(channel) / 1000)
                .setCommitFee(channel.commitFeeSat()).setCommitWeight(channel.commitWeight())
                .setFeePerKw(channel.feeratePerKw()).setUnsettledBalance(unsettledMsat(channel) / 1000)
                .setTotalSatoshisSent(channel.sentMsat() / 1000)
                .setTotalSatoshisReceived(channel.receivedMsat() / 1000)
                .setNumUpdates(channel.commitmentNumber())
                .addAllPendingHtlcs(channel.htlcs().stream().map(ChannelMessages::htlc).toList())
                .setCsvDelay(channel.local().csvDelay()).setPrivate(!channel.announced())
                .setInitiator(channel.initiator()).setChanStatusFlags("ChanStatusDefault")
                .setLocalChanReserveSat(channel.local().reserveSat())
                .setRemoteChanReserveSat(channel.remote().reserveSat())
                .setStaticRemoteKey(channel.format() instanceof CommitmentFormat.StaticRemoteKey)
                .setCommitmentType(commitmentType(channel.format()))
                .setLifetime(channel.lifetime().toSeconds()).setUptime(channel.uptime().toSeconds())
                .setPushAmountSat(channel.pushedMsat() / 1000)
                .setLocalConstraints(constraints(channel.local())).setRemoteConstraints(constraints(channel.remote()))
                .addAllAliasScids(channel.aliases().ours().stream().map(ShortChannelId::value).toList())
                .setPeerScidAlias(chanId(channel.aliases().peers())).setZeroConf(channel.aliases().zeroConf())
                .setZeroConfConfirmedScid(chanId(channel.aliases().confirmed()))
                .setWatchtowerEligible(RevokedState.isTaken(channel.format()))
                .addAllPendingSplices(SpliceService.pending(channel))
                .addAllFormerChannelPoints(
                        channel.splices().former().stream().map(old -> Messages.outPoint(old.outPoint())).toList())
                .build();
    }

    public static CommitmentType commitmentType(CommitmentFormat format) {
        return switch (format) {
            case CommitmentFormat.StaticRemoteKey _ -> CommitmentType.STATIC_REMOTE_KEY;
            case CommitmentFormat.Anchors _ -> CommitmentType.ANCHORS;
            case CommitmentFormat.ZeroFee _ -> CommitmentType.ZERO_FEE_COMMITMENTS;
        };
    }

    /** lnd shows balances as the commitment pays them: the opener's without the fee and the anchors. */
    public static long netLocalMsat(Channel channel) {
        return Math.max(0, channel.localMsat() - (channel.initiator() ? costsMsat(channel) : 0));
    }

    public static long netRemoteMsat(Channel channel) {
        return Math.max(0, channel.remoteMsat() - (channel.initiator() ? 0 : costsMsat(channel)));
    }

    private static long costsMsat(Channel channel) {
        return (channel.commitFeeSat() + channel.format().anchorsSat()) * 1000;
    }

    static long unsettledMsat(Channel channel) {
        return channel.htlcs().stream().mapToLong(Htlc::amountMsat).sum();
    }

    static long unsettledMsat(Channel channel, boolean incoming) {
        return channel.htlcs().stream().filter(htlc -> htlc.incoming() == incoming).mapToLong(Htlc::amountMsat).sum();
    }

    public static long chanId(Optional<ShortChannelId> shortChannelId) {
        return shortChannelId.map(ShortChannelId::value).orElse(0L);
    }

    private static HTLC htlc(Htlc htlc) {
        return HTLC.newBuilder().setIncoming(htlc.incoming()).setAmount(htlc.amountMsat() / 1000)
                .setHashLock(Messages.bytes(htlc.paymentHash())).setExpirationHeight(htlc.cltvExpiry())
                .setHtlcIndex(htlc.id()).setForwardingChannel(chanId(htlc.forwardingChannel()))
                .setLockedIn(htlc.lockedIn()).build();
    }

    private static ChannelConstraints constraints(Limits limits) {
        return ChannelConstraints.newBuilder().setCsvDelay(limits.csvDelay()).setChanReserveSat(limits.reserveSat())
                .setDustLimitSat(limits.dustLimitSat()).setMaxPendingAmtMsat(limits.maxInFlightMsat())
                .setMinHtlcMsat(limits.minHtlcMsat()).setMaxAcceptedHtlcs(limits.maxAcceptedHtlcs()).build();
    }

    static ChannelBalancesMsatResponse exactBalances(List<Channel> channels) {
        var response = ChannelBalancesMsatResponse.newBuilder();
        for (Channel channel : channels) {
            response.addChannels(ChannelBalanceMsat.newBuilder()
                    .setChannelPoint(Messages.outPoint(channel.channelPoint()))
                    .setChanId(chanId(channel.shortChannelId())).setRemotePubkey(channel.remoteNodeId().toHex())
                    .setCapacityMsat(channel.capacitySat() * 1000).setLocalMsat(channel.localMsat())
                    .setRemoteMsat(channel.remoteMsat()).setIncomingHtlcsMsat(unsettledMsat(channel, true))
                    .setOutgoingHtlcsMsat(unsettledMsat(channel, false)).setHtlcs(channel.htlcs().size())
                    .setInitiator(channel.initiator()).setCommitFeeSat(channel.commitFeeSat())
                    .setAnchorsSat(channel.format().anchorsSat()));
        }
        return response.build();
    }

    static CloseStatusUpdate closing(CloseUpdate update) {
        return switch (update) {
            case CloseUpdate.Begun begun -> CloseStatusUpdate.newBuilder()
                    .setCloseInstant(InstantUpdate.newBuilder().setNumPendingHtlcs(begun.pendingHtlcs())).build();
            case CloseUpdate.Pending pending -> CloseStatusUpdate.newBuilder()
                    .setClosePending(PendingUpdate.newBuilder().setTxid(Messages.bytes(pending.closingTxid()))).build();
            case CloseUpdate.Closed closed -> CloseStatusUpdate.newBuilder()
                    .setChanClose(ChannelCloseUpdate.newBuilder().setClosingTxid(Messages.bytes(closed.closingTxid()))
                            .setSuccess(true)).build();
        };
    }

    static ChannelEventUpdate event(ChannelEvent event) {
        var message = ChannelEventUpdate.newBuilder();
        return switch (event) {
            case ChannelEvent.Pending pending -> message.setType(UpdateType.PENDING_OPEN_CHANNEL)
                    .setPendingOpenChannel(PendingUpdate.newBuilder().setTxid(Messages.bytes(pending.funding().txid()))
                            .setOutputIndex(pending.funding().index())).build();
            case ChannelEvent.Opened opened -> message.setType(UpdateType.OPEN_CHANNEL)
                    .setOpenChannel(ChannelMessages.channel(opened.channel())).build();
            case ChannelEvent.Active now when now.active() -> message.setType(UpdateType.ACTIVE_CHANNEL)
                    .setActiveChannel(Messages.channelPoint(now.funding())).build();
            case ChannelEvent.Active now -> message.setType(UpdateType.INACTIVE_CHANNEL)
                    .setInactiveChannel(Messages.channelPoint(now.funding())).build();
            case ChannelEvent.Closed closed -> message.setType(UpdateType.CLOSED_CHANNEL)
                    .setClosedChannel(PendingMessages.summary(closed.channel())).build();
            case ChannelEvent.Resolved over when over.funded() -> message.setType(UpdateType.FULLY_RESOLVED_CHANNEL)
                    .setFullyResolvedChannel(Messages.channelPoint(over.funding())).build();
            case ChannelEvent.Resolved never -> message.setType(UpdateType.CHANNEL_FUNDING_TIMEOUT)
                    .setChannelFundingTimeout(Messages.channelPoint(never.funding())).build();
        };
    }

    /** bos allows a hundred times what it offers: so much is no limit. */
    private static final long MAX_PER_VBYTE = 100_000;

    /** @param feeWithin the chain's estimate for a number of blocks */
    static CloseChannel close(CloseChannelRequest request, IntUnaryOperator feeWithin) {
        Requests.refuse(request);
        if (request.getForce() && !request.getDeliveryAddress().isEmpty()) {
            throw Requests.invalid("delivery_address and force exclude each other: a commitment transaction pays to"
                    + " the node's wallet");
        }
        return new CloseChannel(Requests.outPoint(request.getChannelPoint()), request.getForce(),
                Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte(), request.getTargetConf(),
                        feeWithin), Requests.optional(request.getDeliveryAddress()),
                Requests.feeratePerKw(Math.min(request.getMaxFeePerVbyte(), MAX_PER_VBYTE), 0), request.getNoWait());
    }
}
