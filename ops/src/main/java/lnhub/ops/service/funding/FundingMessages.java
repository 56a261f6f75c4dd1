package lnhub.ops.service.funding;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import lnhub.actors.api.OpenChannel;
import lnhub.actors.api.OpenUpdate;
import lnhub.actors.api.OpeningApi;
import lnhub.actors.api.OpeningApi.Wishes;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.ChannelOpenUpdate;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.ReadyForPsbtFunding;
import lnhub.ops.service.wallet.CoinWishes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;

/** Openings of channels in lnd's messages. */
public final class FundingMessages {
    private FundingMessages() {
    }

    /** @param feeWithin the chain's estimate for a number of blocks */
    static OpenChannel open(OpenChannelRequest request, IntUnaryOperator feeWithin) {
        Requests.refuse(request, "remote_max_value_in_flight_msat", "remote_max_htlcs", "max_local_csv",
                "remote_chan_reserve_sat");
        if (request.getMinHtlcMsat() < 0 || request.getMinHtlcMsat() > 1) {
            throw Requests.invalid("min_htlc_msat must be 0 or 1, got " + request.getMinHtlcMsat() + ": the node has"
                    + " one minimum for all of its channels, hub.channel.htlc-minimum-msat");
        }
        Optional<CommitmentFormat> format = format(request.getCommitmentType());
        ByteString key = request.getNodePubkey();
        PublicKey nodeId = key.isEmpty() ? Requests.publicKey("node_pubkey_string", request.getNodePubkeyString())
                : Requests.publicKey("node_pubkey", key);
        long capacitySat = Requests.checkSat("local_funding_amount", request.getLocalFundingAmount());
        long pushSat = Requests.checkSat("push_sat", request.getPushSat());
        if (request.getFundMax() && capacitySat != 0) {
            throw Requests.invalid("either local_funding_amount or fund_max must be set, and not both");
        }
        if (!request.getFundMax() && (capacitySat == 0 || pushSat > capacitySat)) {
            throw Requests.invalid("local_funding_amount must be positive and push_sat at most as much, got "
                    + capacitySat + " and " + pushSat);
        }
        OptionalInt csv = Requests.optionalInt("remote_csv_delay",
                Integer.toUnsignedLong(request.getRemoteCsvDelay()), 2016);
        return new OpenChannel(nodeId, capacitySat, pushSat * 1000, !request.getPrivate(),
                Requests.feeratePerKw(request.getSatPerVbyte(), request.getSatPerByte(), request.getTargetConf(),
                        feeWithin), csv, Requests.optional(request.getCloseAddress()), request.getScidAlias(),
                request.getZeroConf(), format);
    }

    static Subscription open(OpeningApi openings, Feerates feerates, OpenChannelRequest request,
            Updates<OpenUpdate> updates) {
        OpenChannel open = open(request, feerates::current);
        return openings.open(open, wishes(request), updates);
    }

    private static Optional<CommitmentFormat> format(CommitmentType type) {
        return switch (type) {
            case UNKNOWN_COMMITMENT_TYPE -> Optional.empty();
            case ANCHORS -> Optional.of(CommitmentFormat.ANCHORS);
            case ZERO_FEE_COMMITMENTS -> Optional.of(CommitmentFormat.ZERO_FEE);
            default -> throw Requests.invalid("commitment_type must be ZERO_FEE_COMMITMENTS, ANCHORS or left out, got "
                    + type + ": the node opens no others");
        };
    }

    /** The same for one that the wallet does not open by itself. */
    static OpenChannel plain(OpenChannelRequest request, IntUnaryOperator feeWithin) {
        if (!wishes(request).equals(Wishes.NONE)) {
            throw Requests.invalid("fund_max, base_fee, fee_rate, memo, outpoints and min_confs are for a channel that"
                    + " the wallet alone pays for, with a transaction of its own");
        }
        return open(request, feeWithin);
    }

    private static Wishes wishes(OpenChannelRequest request) {
        if (request.getBaseFee() != 0 && !request.getUseBaseFee()
                || request.getFeeRate() != 0 && !request.getUseFeeRate()) {
            throw Requests.invalid("base_fee counts with use_base_fee only, and fee_rate with use_fee_rate");
        }
        return new Wishes(request.getFundMax(),
                request.getUseBaseFee() ? OptionalLong.of(request.getBaseFee()) : OptionalLong.empty(),
                request.getUseFeeRate() ? OptionalLong.of(request.getFeeRate()) : OptionalLong.empty(),
                request.getMemo(), CoinWishes.choice(
                        request.getMinConfs(), request.getSpendUnconfirmed(), request.getOutpointsList()));
    }

    /** Completes with the funding when it is published; what follows is not listened to. */
    static final class Funding extends CompletableFuture<OutPoint> implements Updates<OpenUpdate> {
        @Override
        public void next(OpenUpdate update) {
            switch (update) {
                case OpenUpdate.Pending(OutPoint funding) -> complete(funding);
                case OpenUpdate.Opened(OutPoint funding) -> complete(funding);
                case OpenUpdate.FundingWanted other -> { }
            }
        }

        @Override
        public void completed() {
            completeExceptionally(new IllegalStateException("the opening ended before its funding was published"));
        }

        @Override
        public void failed(Throwable cause) {
            completeExceptionally(cause);
        }
    }

    static OpenStatusUpdate opening(OpenUpdate update) {
        return switch (update) {
            case OpenUpdate.Pending(OutPoint funding) -> OpenStatusUpdate.newBuilder()
                    .setChanPending(PendingUpdate.newBuilder().setTxid(Messages.bytes(funding.txid()))
                            .setOutputIndex(funding.index())).build();
            case OpenUpdate.Opened(OutPoint funding) -> OpenStatusUpdate.newBuilder()
                    .setChanOpen(ChannelOpenUpdate.newBuilder().setChannelPoint(Messages.channelPoint(funding)))
                    .build();
            case OpenUpdate.FundingWanted wanted -> OpenStatusUpdate.newBuilder()
                    .setPsbtFund(ReadyForPsbtFunding.newBuilder().setFundingAddress(wanted.address())
                            .setFundingAmount(wanted.amountSat()).setPsbt(Messages.bytes(wanted.psbt()))).build();
        };
    }
}
