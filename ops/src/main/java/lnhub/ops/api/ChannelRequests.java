package lnhub.ops.api;

import com.google.protobuf.ByteString;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.CloseChannel;
import lnhub.actors.api.NodeApi.OpenChannel;
import lnhub.actors.api.NodeApi.OpenUpdate;
import lnhub.actors.api.NodeApi.PolicyUpdate;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.actors.api.OpeningApi.Wishes;
import lnhub.actors.api.RoutingApi.InboundFee;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;

/** What lnd's requests about channels ask for. */
final class ChannelRequests {
    private static final long MAX_FEE_MSAT = 0xFFFF_FFFFL;
    /** bos allows a hundred times what it offers: so much is no limit. */
    private static final long MAX_PER_VBYTE = 100_000;

    private ChannelRequests() {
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

    static Subscription open(NodeApi node, OpenChannelRequest request, Updates<OpenUpdate> updates) {
        OpenChannel open = open(request, Requests.currentFeeWithin(node));
        Wishes wishes = wishes(request);
        return wishes.equals(Wishes.NONE) ? node.openChannel(open, updates)
                : node.openings().open(open, wishes, updates);
    }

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

    static Optional<OutPoint> scope(PolicyUpdateRequest request) {
        return switch (request.getScopeCase()) {
            case GLOBAL -> Optional.empty();
            case CHAN_POINT -> Optional.of(Requests.outPoint(request.getChanPoint()));
            case SCOPE_NOT_SET -> throw Requests.invalid("either global or chan_point must be set");
        };
    }

    static PolicyUpdate policy(PolicyUpdateRequest request) {
        Requests.refuse(request, "create_missing_edge");
        if (request.getFeeRate() != 0 && request.getFeeRatePpm() != 0) {
            throw Requests.invalid("fee_rate and fee_rate_ppm are mutually exclusive");
        }
        if (!Double.isFinite(request.getFeeRate())) {
            throw Requests.invalid("the fee rate must be a number, and is " + request.getFeeRate());
        }
        long ppm = request.getFeeRatePpm() != 0 ? Integer.toUnsignedLong(request.getFeeRatePpm())
                : Math.round(request.getFeeRate() * 1_000_000);
        if (request.getBaseFeeMsat() < 0 || request.getBaseFeeMsat() > MAX_FEE_MSAT || ppm < 0 || ppm > MAX_FEE_MSAT) {
            throw Requests.invalid("base_fee_msat and the fee rate in millionths must be 0 to " + MAX_FEE_MSAT);
        }
        int delta = Requests.within("time_lock_delta", Integer.toUnsignedLong(request.getTimeLockDelta()), 1, 0xFFFF);
        boolean minimum = request.getMinHtlcMsatSpecified();
        return new PolicyUpdate(request.getBaseFeeMsat(), ppm, delta,
                minimum ? Optional.of(Requests.amountMsat("min_htlc_msat", 0, request.getMinHtlcMsat()))
                        : Optional.empty(),
                request.getMaxHtlcMsat() == 0 ? Optional.empty()
                        : Optional.of(Requests.amountMsat("max_htlc_msat", 0, request.getMaxHtlcMsat())),
                request.hasInboundFee() ? Optional.of(new InboundFee(request.getInboundFee().getBaseFeeMsat(),
                        request.getInboundFee().getFeeRatePpm())) : Optional.empty());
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
}
