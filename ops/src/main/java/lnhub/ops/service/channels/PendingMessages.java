package lnhub.ops.service.channels;

import java.util.Map;
import lnhub.actors.rpc.ChannelQueries.LiveChannels;
import lnhub.actors.rpc.PendingChannel;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.PendingChannelsResponse;
import lnhub.ops.lnrpc.PendingChannelsResponse.Commitments;
import lnhub.ops.lnrpc.PendingChannelsResponse.ForceClosedChannel;
import lnhub.ops.lnrpc.PendingChannelsResponse.PendingOpenChannel;
import lnhub.ops.lnrpc.PendingChannelsResponse.WaitingCloseChannel;
import lnhub.ops.lnrpc.PendingHTLC;
import lnhub.protocol.channel.Balances;
import lnhub.protocol.channel.CurrentCommitments;
import lnhub.protocol.channel.Funded;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.enforcement.OnChainBalances;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Channels that are opening or closing in lnd's messages. @param memos by the txid of the opening */
record PendingMessages(Map<Bytes32, String> memos, int blockHeight) {
    /** @param raw whether an unconfirmed closing transaction is included */
    PendingChannelsResponse list(LiveChannels channels, boolean raw) {
        var response = PendingChannelsResponse.newBuilder()
                .setTotalLimboBalance(channels.pending().stream().mapToLong(each -> each.funds().limboSat()).sum());
        for (PendingChannel channel : channels.pending()) {
            switch (channel.stage()) {
                case OPENING -> response.addPendingOpenChannels(opening(channel));
                case WAITING_CLOSE -> response.addWaitingCloseChannels(waitingClose(channel, raw));
                case FORCE_CLOSING -> response.addPendingForceClosingChannels(forceClosing(channel));
            }
        }
        channels.open().forEach(channel -> response.addAllPendingSplices(ChannelMessages.pendingSplices(channel)));
        return response.build();
    }

    private PendingOpenChannel opening(PendingChannel channel) {
        Balances balances = channel.balances();
        return PendingOpenChannel.newBuilder().setChannel(base(channel)).setCommitFee(balances.commitFeeSat())
                .setCommitWeight(balances.commitWeight()).setFeePerKw(balances.feeratePerKw())
                .setConfirmationsUntilActive(channel.confirmationsNeeded()).build();
    }

    private WaitingCloseChannel waitingClose(PendingChannel channel, boolean raw) {
        return WaitingCloseChannel.newBuilder().setChannel(base(channel)).setLimboBalance(channel.funds().limboSat())
                .setCommitments(channel.commitments().map(PendingMessages::commitments)
                        .orElse(Commitments.getDefaultInstance()))
                .setClosingTxid(channel.closingTxid().map(Messages::txid).orElse(""))
                .setClosingTxHex(raw ? channel.closingTransaction().map(Bytes::toHex).orElse("") : "").build();
    }

    private static Commitments commitments(CurrentCommitments current) {
        Commitments.Builder message = Commitments.newBuilder()
                .setLocalTxid(Messages.txid(current.local().txid())).setLocalCommitFeeSat(current.local().feeSat())
                .setRemoteTxid(Messages.txid(current.remote().txid())).setRemoteCommitFeeSat(current.remote().feeSat());
        current.remotePending().ifPresent(next ->
                message.setRemotePendingTxid(Messages.txid(next.txid())).setRemotePendingCommitFeeSat(next.feeSat()));
        return message.build();
    }

    private ForceClosedChannel forceClosing(PendingChannel channel) {
        OnChainBalances funds = channel.funds();
        return ForceClosedChannel.newBuilder().setChannel(base(channel))
                .setClosingTxid(channel.closingTxid().map(Messages::txid).orElse(""))
                .setLimboBalance(funds.limboSat()).setMaturityHeight(funds.maturityHeight())
                .setBlocksTilMaturity(blocksLeft(funds.maturityHeight())).setRecoveredBalance(funds.recoveredSat())
                .addAllPendingHtlcs(funds.htlcs().stream().map(this::htlc).toList()).build();
    }

    private PendingHTLC htlc(OnChainBalances.PendingHtlc htlc) {
        return PendingHTLC.newBuilder().setIncoming(htlc.incoming()).setAmount(htlc.amountSat())
                .setOutpoint(Messages.outPoint(htlc.outPoint())).setMaturityHeight(htlc.maturityHeight())
                .setBlocksTilMaturity(blocksLeft(htlc.maturityHeight())).setStage(htlc.stage()).build();
    }

    /** Negative once it is mature, as in lnd. */
    private int blocksLeft(int maturityHeight) {
        return maturityHeight == 0 ? 0 : maturityHeight - blockHeight;
    }

    private PendingChannelsResponse.PendingChannel base(PendingChannel channel) {
        Funded funded = channel.state().funded();
        ChannelParams params = funded.params();
        return PendingChannelsResponse.PendingChannel.newBuilder().setRemoteNodePub(params.remoteNodeId().toHex())
                .setChannelPoint(Messages.outPoint(channel.channelPoint())).setCapacity(funded.funding().capacitySat())
                .setLocalBalance(channel.balances().localMsat() / 1000)
                .setRemoteBalance(channel.balances().remoteMsat() / 1000)
                .setLocalChanReserveSat(params.remote().channelReserveSat())
                .setRemoteChanReserveSat(params.local().channelReserveSat())
                .setInitiator(ChannelMessages.initiator(params.funder()))
                .setCommitmentType(ChannelMessages.commitmentType(params.format())).setPrivate(!params.announced())
                .setMemo(memos.getOrDefault(ChannelMessages.openingTxid(funded), "")).build();
    }
}
