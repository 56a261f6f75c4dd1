package lnhub.ops.service.funding;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.IntUnaryOperator;
import lnhub.actors.funding.FundingCalls.Batch;
import lnhub.actors.funding.FundingCalls.Outside;
import lnhub.actors.funding.FundingStep;
import lnhub.actors.funding.OpenOrder;
import lnhub.actors.funding.OpenUpdate;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.BatchOpenChannel;
import lnhub.ops.lnrpc.BatchOpenChannelRequest;
import lnhub.ops.lnrpc.ChannelOpenUpdate;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.FundingPsbtFinalize;
import lnhub.ops.lnrpc.FundingPsbtVerify;
import lnhub.ops.lnrpc.FundingShim;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.ops.lnrpc.ReadyForPsbtFunding;
import lnhub.ops.service.wallet.CoinWishes;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Maps lnd's requests for opening channels, and the progress of an opening. */
final class FundingMessages {
    private FundingMessages() {
    }

    /** @param feeWithin the chain's estimate for a number of blocks */
    static OpenOrder order(OpenChannelRequest request, IntUnaryOperator feeWithin) {
        Requests.refuse(request);
        Optional<CommitmentFormat> format = format(request.getCommitmentType());
        ByteString key = request.getNodePubkey();
        PublicKey peer = key.isEmpty() ? Requests.publicKey("node_pubkey_string", request.getNodePubkeyString())
                : Requests.publicKey("node_pubkey", key);
        long fundingSat = Requests.checkSat("local_funding_amount", request.getLocalFundingAmount());
        long pushSat = Requests.checkSat("push_sat", request.getPushSat());
        if (request.getFundMax() && fundingSat != 0) {
            throw Refusals.invalid("either local_funding_amount or fund_max must be set, and not both");
        }
        if (!request.getFundMax() && (fundingSat == 0 || pushSat > fundingSat)) {
            throw Refusals.invalid("local_funding_amount must be positive and push_sat at most as much, got "
                    + fundingSat + " and " + pushSat);
        }
        OptionalInt csv = Requests.optionalInt("remote_csv_delay",
                Integer.toUnsignedLong(request.getRemoteCsvDelay()), 2016);
        OptionalInt feerate = Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte(),
                request.getTargetConf(), feeWithin);
        return new OpenOrder(peer, new OpenRequest(fundingSat, pushSat * 1000, !request.getPrivate(), feerate,
                request.getScidAlias(), request.getZeroConf(), limits(request)), format,
                Requests.optional(request.getCloseAddress()), csv, request.getFundMax(),
                CoinWishes.choice(request.getMinConfs(), request.getSpendUnconfirmed(), request.getOutpointsList()),
                fee(request.getUseBaseFee(), request.getBaseFee()), fee(request.getUseFeeRate(), request.getFeeRate()),
                request.getMemo());
    }

    private static OpenLimits limits(OpenChannelRequest request) {
        // bos and ThunderHub always send 1, which must not undercut the node's own minimum.
        long minHtlcMsat = request.getMinHtlcMsat() == 1 ? 0 : request.getMinHtlcMsat();
        return new OpenLimits(request.getRemoteChanReserveSat(), request.getRemoteMaxValueInFlightMsat(),
                request.getRemoteMaxHtlcs(), minHtlcMsat, request.getMaxLocalCsv());
    }

    private static Optional<CommitmentFormat> format(CommitmentType type) {
        return switch (type) {
            case UNKNOWN_COMMITMENT_TYPE -> Optional.empty();
            case ANCHORS -> Optional.of(CommitmentFormat.ANCHORS);
            case ZERO_FEE_COMMITMENTS -> Optional.of(CommitmentFormat.ZERO_FEE);
            default -> throw Refusals.invalid("commitment_type must be ZERO_FEE_COMMITMENTS, ANCHORS or left out, got "
                    + type + ": the node opens no others");
        };
    }

    private static OptionalLong fee(boolean use, long value) {
        if (value != 0 && !use) {
            throw Refusals.invalid("base_fee counts with use_base_fee only, and fee_rate with use_fee_rate");
        }
        return use ? OptionalLong.of(value) : OptionalLong.empty();
    }

    static Outside psbtShim(FundingShim shim) {
        Requests.refuse(shim);
        PsbtShim psbt = shim.getPsbtShim();
        Requests.refuse(psbt);
        return new Outside(id(psbt.getPendingChanId()), bytes(psbt.getBasePsbt()), !psbt.getNoPublish());
    }

    static Bytes32 id(ByteString pendingChanId) {
        return Requests.bytes32("pending_chan_id", pendingChanId);
    }

    static FundingStep verify(FundingPsbtVerify request) {
        return new FundingStep.Verify(Bytes.wrap(request.getFundedPsbt().toByteArray()), request.getSkipFinalize());
    }

    static FundingStep finalise(FundingPsbtFinalize request) {
        Optional<Bytes> psbt = bytes(request.getSignedPsbt());
        Optional<Bytes> transaction = bytes(request.getFinalRawTx());
        if (psbt.isPresent() == transaction.isPresent()) {
            throw Refusals.invalid(psbt.isPresent() ? "cannot set both signed PSBT and final raw TX at the same time"
                    : "PSBT or raw transaction to finalize missing");
        }
        return new FundingStep.Finalise(psbt, transaction);
    }

    private static Optional<Bytes> bytes(ByteString value) {
        return value.isEmpty() ? Optional.empty() : Optional.of(Bytes.wrap(value.toByteArray()));
    }

    static Batch batch(BatchOpenChannelRequest request, IntUnaryOperator feeWithin) {
        Requests.refuse(request, "coin_selection_strategy");
        if (request.getChannelsCount() == 0) {
            throw Refusals.invalid("specify at least one channel");
        }
        List<OpenOrder> channels = request.getChannelsList().stream().map(channel -> {
            Requests.refuse(channel);
            return order(alone(channel), feeWithin);
        }).toList();
        return new Batch(channels, Requests.feeratePerKw(request.getSatPerVbyte(), 0, request.getTargetConf(),
                feeWithin), CoinWishes.leastConfirmations(request.getMinConfs(), request.getSpendUnconfirmed()),
                request.getLabel());
    }

    /** As if it were asked for by itself. The id that it may have is for steps in between, of which there are none. */
    private static OpenChannelRequest alone(BatchOpenChannel channel) {
        return OpenChannelRequest.newBuilder().setNodePubkey(channel.getNodePubkey())
                .setLocalFundingAmount(channel.getLocalFundingAmount()).setPushSat(channel.getPushSat())
                .setPrivate(channel.getPrivate()).setMinHtlcMsat(channel.getMinHtlcMsat())
                .setRemoteCsvDelay(channel.getRemoteCsvDelay()).setCloseAddress(channel.getCloseAddress())
                .setCommitmentType(channel.getCommitmentType())
                .setRemoteMaxValueInFlightMsat(channel.getRemoteMaxValueInFlightMsat())
                .setRemoteMaxHtlcs(channel.getRemoteMaxHtlcs()).setMaxLocalCsv(channel.getMaxLocalCsv())
                .setZeroConf(channel.getZeroConf()).setScidAlias(channel.getScidAlias())
                .setBaseFee(channel.getBaseFee()).setFeeRate(channel.getFeeRate())
                .setUseBaseFee(channel.getUseBaseFee()).setUseFeeRate(channel.getUseFeeRate())
                .setRemoteChanReserveSat(channel.getRemoteChanReserveSat()).setMemo(channel.getMemo()).build();
    }

    /** @param shim of the request: each update repeats its pending_chan_id */
    static OpenStatusUpdate update(OpenUpdate update, FundingShim shim) {
        var message = OpenStatusUpdate.newBuilder().setPendingChanId(shim.getPsbtShim().getPendingChanId());
        switch (update) {
            case OpenUpdate.Pending(OutPoint funding) -> message.setChanPending(pending(funding));
            case OpenUpdate.Opened(OutPoint funding) ->
                    message.setChanOpen(ChannelOpenUpdate.newBuilder().setChannelPoint(Messages.channelPoint(funding)));
            case OpenUpdate.FundingWanted wanted -> message.setPsbtFund(ReadyForPsbtFunding.newBuilder()
                    .setFundingAddress(wanted.address()).setFundingAmount(wanted.amountSat())
                    .setPsbt(Messages.bytes(wanted.psbt())));
        }
        return message.build();
    }

    static PendingUpdate pending(OutPoint funding) {
        return PendingUpdate.newBuilder().setTxid(Messages.bytes(funding.txid())).setOutputIndex(funding.index())
                .build();
    }
}
