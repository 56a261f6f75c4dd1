package lnhub.ops.service.channels;

import java.util.concurrent.CompletionStage;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.actors.rpc.PendingChannel;
import lnhub.actors.rpc.PendingChannel.Stage;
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
import lnhub.protocol.channel.enforcement.PendingClaim;

/** The outputs that closed channels have still to sweep. */
public final class SweepService implements RpcService {
    private final ChannelQueries channels;
    private final Feerates feerates;

    public SweepService(ChannelQueries channels, Feerates feerates) {
        this.channels = channels;
        this.feerates = feerates;
    }

    @Override
    public void register(Rpcs rpcs) {
        rpcs.unary(WalletKitGrpc.getPendingSweepsMethod(), this::pendingSweeps);
        rpcs.unary(HubGrpc.getPendingClaimsMethod(), this::pendingClaims);
    }

    private CompletionStage<PendingSweepsResponse> pendingSweeps(PendingSweepsRequest request) {
        return channels.pending().thenApply(pending -> PendingSweepsResponse.newBuilder()
                .addAllPendingSweeps(pending.stream().filter(channel -> channel.stage() == Stage.FORCE_CLOSING)
                        .flatMap(channel -> channel.claims().stream()).map(SweepService::sweep).toList()).build());
    }

    private static PendingSweep sweep(PendingClaim claim) {
        return PendingSweep.newBuilder().setOutpoint(WalletMessages.outPoint(claim.outPoint()))
                .setAmountSat((int) claim.amountSat())
                .setSatPerVbyte(claim.published().map(tx -> (tx.feeratePerKw() * 4 + 999) / 1000).orElse(0L))
                .setDeadlineHeight(claim.deadline().orElse(0)).setMaturityHeight(claim.fromHeight()).build();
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
