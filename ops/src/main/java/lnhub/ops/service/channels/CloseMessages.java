package lnhub.ops.service.channels;

import java.util.List;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.funding.CloseUpdate;
import lnhub.ops.api.Messages;
import lnhub.ops.lnrpc.ChannelCloseSummary;
import lnhub.ops.lnrpc.ChannelCloseSummary.ClosureType;
import lnhub.ops.lnrpc.ChannelCloseUpdate;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.ClosedChannelsRequest;
import lnhub.ops.lnrpc.ClosedChannelsResponse;
import lnhub.ops.lnrpc.Initiator;
import lnhub.ops.lnrpc.InstantUpdate;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.ResolutionOutcome;
import lnhub.ops.lnrpc.ResolutionType;
import lnhub.ops.service.wallet.WalletMessages;
import lnhub.persistence.tables.ChannelClosings.Closing;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.units.Bytes32;

/** Closed channels, and the progress of a close, in lnd's messages. */
final class CloseMessages {
    private CloseMessages() {
    }

    /** A request without a filter gets all, as in lnd. */
    static ClosedChannelsResponse list(List<Closing> channels, ClosedChannelsRequest request, Bytes32 chainHash) {
        boolean all = request.getAllFields().isEmpty();
        return ClosedChannelsResponse.newBuilder().addAllChannels(channels.stream()
                .filter(channel -> all || wanted(CloseKind.valueOf(channel.kind()), request))
                .map(channel -> summary(channel, chainHash)).toList()).build();
    }

    private static boolean wanted(CloseKind kind, ClosedChannelsRequest request) {
        return switch (kind) {
            case COOPERATIVE -> request.getCooperative();
            case LOCAL_FORCE -> request.getLocalForce();
            case REMOTE_FORCE -> request.getRemoteForce();
            case BREACH -> request.getBreach();
            case FUNDING_CANCELED -> request.getFundingCanceled();
        };
    }

    static ChannelCloseSummary summary(Closing channel, Bytes32 chainHash) {
        var message = ChannelCloseSummary.newBuilder().setChannelPoint(Messages.outPoint(channel.funding()))
                .setChanId(ChannelMessages.chanId(channel.shortChannelId())).setChainHash(Messages.txid(chainHash))
                .setClosingTxHash(Messages.txid(channel.txid())).setRemotePubkey(channel.peer().toHex())
                .setCapacity(channel.capacitySat()).setCloseHeight(channel.height())
                .setSettledBalance(channel.settledSat())
                .setOpenInitiator(ChannelMessages.initiator(channel.initiator()))
                .addAllResolutions(channel.resolutions().stream().map(CloseMessages::resolution).toList());
        return (switch (CloseKind.valueOf(channel.kind())) {
            case COOPERATIVE -> message.setCloseType(ClosureType.COOPERATIVE_CLOSE).setCloseInitiator(
                    channel.localShutdownFirst().map(ChannelMessages::initiator).orElse(Initiator.INITIATOR_UNKNOWN));
            case LOCAL_FORCE ->
                    message.setCloseType(ClosureType.LOCAL_FORCE_CLOSE).setCloseInitiator(Initiator.INITIATOR_LOCAL);
            case REMOTE_FORCE ->
                    message.setCloseType(ClosureType.REMOTE_FORCE_CLOSE).setCloseInitiator(Initiator.INITIATOR_REMOTE);
            case BREACH -> message.setCloseType(ClosureType.BREACH_CLOSE).setCloseInitiator(Initiator.INITIATOR_REMOTE);
            case FUNDING_CANCELED -> message.setCloseType(ClosureType.FUNDING_CANCELED);
        }).build();
    }

    private static lnhub.ops.lnrpc.Resolution resolution(Resolution resolution) {
        return lnhub.ops.lnrpc.Resolution.newBuilder()
                .setResolutionType(ResolutionType.valueOf(resolution.type().name()))
                .setOutcome(ResolutionOutcome.valueOf(resolution.outcome().name()))
                .setOutpoint(WalletMessages.outPoint(resolution.outPoint())).setAmountSat(resolution.amountSat())
                .setSweepTxid(resolution.spentBy().map(Messages::txid).orElse("")).build();
    }

    static CloseStatusUpdate update(CloseUpdate update) {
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
}
