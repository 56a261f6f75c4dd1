package lnhub.ops.service.channels;

import java.util.concurrent.CompletionStage;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.actors.rpc.PendingChannel;
import lnhub.ops.api.Feerates;
import lnhub.ops.api.Messages;
import lnhub.ops.api.RpcService;
import lnhub.ops.api.Rpcs;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.PendingClaim.WaitsFor;
import lnhub.ops.hubrpc.PendingClaimsRequest;
import lnhub.ops.hubrpc.PendingClaimsResponse;
import lnhub.ops.service.wallet.WalletMessages;
import lnhub.ops.walletrpc.PendingSweep;
import lnhub.ops.walletrpc.PendingSweepsRequest;
import lnhub.ops.walletrpc.PendingSweepsResponse;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.ops.walletrpc.WitnessType;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.channel.enforcement.Resolution;
import lnhub.protocol.transactions.CommitmentFormat;

/** The outputs that closed channels have still to sweep. */
public record SweepService(ChannelQueries channels, Feerates feerates) implements RpcService {
    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(WalletKitGrpc.getPendingSweepsMethod(), this::pendingSweeps);
        rpcs.unary(HubGrpc.getPendingClaimsMethod(), this::pendingClaims);
    }

    private CompletionStage<PendingSweepsResponse> pendingSweeps(PendingSweepsRequest request) {
        return channels.pending().thenApply(pending -> {
            var response = PendingSweepsResponse.newBuilder();
            pending.forEach(each -> each.claims().forEach(claim -> claim.sweep().ifPresent(sweep ->
                    response.addPendingSweeps(sweep(claim, sweep, each.state().funded().params().format())))));
            return response.build();
        });
    }

    /** lnd's deadline is the last block that is in time, and ours the first that is too late. */
    private static PendingSweep sweep(PendingClaim claim, PendingClaim.Sweep sweep, CommitmentFormat format) {
        return PendingSweep.newBuilder().setOutpoint(WalletMessages.outPoint(claim.outPoint()))
                .setWitnessType(witnessType(sweep, format)).setAmountSat((int) claim.amountSat())
                .setSatPerVbyte(claim.published().map(tx -> (tx.feeratePerKw() * 4 + 999) / 1000).orElse(0L))
                .setBudget(sweep.budgetSat()).setDeadlineHeight(claim.deadline().map(late -> late - 1).orElse(0))
                .setMaturityHeight(claim.fromHeight()).build();
    }

    /** lnd calls an HTLC of ours "offered", and one of the peer's "accepted". */
    static WitnessType witnessType(PendingClaim.Sweep sweep, CommitmentFormat format) {
        boolean balance = sweep.type() == Resolution.Type.COMMIT;
        boolean offered = sweep.type() == Resolution.Type.OUTGOING_HTLC;
        return switch (sweep.kind()) {
            case DELAYED -> balance ? WitnessType.COMMITMENT_TIME_LOCK : offered
                    ? WitnessType.HTLC_OFFERED_TIMEOUT_SECOND_LEVEL : WitnessType.HTLC_ACCEPTED_SUCCESS_SECOND_LEVEL;
            case TO_REMOTE -> format.outputCsv() > 0 ? WitnessType.COMMITMENT_TO_REMOTE_CONFIRMED
                    : WitnessType.COMMITMENT_NO_DELAY_TWEAKLESS;
            case HTLC_TIMEOUT -> WitnessType.HTLC_OFFERED_TIMEOUT_SECOND_LEVEL_INPUT_CONFIRMED;
            case HTLC_SUCCESS -> WitnessType.HTLC_ACCEPTED_SUCCESS_SECOND_LEVEL_INPUT_CONFIRMED;
            case HTLC_EXPIRED -> WitnessType.HTLC_OFFERED_REMOTE_TIMEOUT;
            case HTLC_PREIMAGE -> WitnessType.HTLC_ACCEPTED_REMOTE_SUCCESS;
            case PENALTY_DELAYED -> balance ? WitnessType.COMMITMENT_REVOKE : WitnessType.HTLC_SECOND_LEVEL_REVOKE;
            case PENALTY_HTLC -> offered ? WitnessType.HTLC_OFFERED_REVOKE : WitnessType.HTLC_ACCEPTED_REVOKE;
            case ANCHOR -> WitnessType.COMMITMENT_ANCHOR;
        };
    }

    private CompletionStage<PendingClaimsResponse> pendingClaims(PendingClaimsRequest request) {
        return channels.pending().thenApply(pending -> {
            var response = PendingClaimsResponse.newBuilder();
            pending.forEach(each -> each.claims().forEach(claim -> response.addPendingClaims(claim(each, claim))));
            return response.build();
        });
    }

    private lnhub.ops.hubrpc.PendingClaim claim(PendingChannel channel, PendingClaim claim) {
        var message = lnhub.ops.hubrpc.PendingClaim.newBuilder().setOutpoint(Messages.outPoint(claim.outPoint()))
                .setChannelPoint(Messages.outPoint(channel.channelPoint())).setAmount(claim.amountSat());
        WaitsFor waitsFor = WaitsFor.valueOf(claim.waitsFor(channels.blockHeight(), feerates.minimum()).name());
        claim.published().ifPresent(ours -> message.setTxid(Messages.txid(ours.txid())).setFee(ours.feeSat())
                .setPublishedHeight(ours.height()));
        return message.setWaitsFor(waitsFor).setUntilHeight(waitsFor == WaitsFor.MATURITY ? claim.fromHeight()
                : claim.deadline().orElse(0)).build();
    }
}
