package lnhub.ops.service.channels;

import java.util.List;
import lnhub.actors.api.PendingChannel;
import lnhub.actors.api.PendingState;
import lnhub.ops.api.Messages;
import lnhub.ops.hubrpc.PendingClaim.WaitsFor;
import lnhub.ops.hubrpc.PendingClaimsResponse;
import lnhub.ops.service.wallet.WalletMessages;
import lnhub.ops.walletrpc.PendingSweep;
import lnhub.ops.walletrpc.PendingSweepsResponse;
import lnhub.protocol.channel.enforcement.PendingClaim;

/** Pending sweeps in lnd's messages. */
public final class SweepMessages {
    private SweepMessages() {
    }

    static PendingSweepsResponse pendingSweeps(List<PendingChannel> channels) {
        return PendingSweepsResponse.newBuilder().addAllPendingSweeps(channels.stream()
                .filter(channel -> channel.state() == PendingState.FORCE_CLOSING)
                .flatMap(channel -> channel.claims().stream()).map(SweepMessages::sweep).toList()).build();
    }

    private static PendingSweep sweep(PendingClaim claim) {
        return PendingSweep.newBuilder().setOutpoint(WalletMessages.outPoint(claim.outPoint())).setAmountSat((
                int) claim.amountSat())
                .setSatPerVbyte(claim.published().map(tx -> (tx.feeratePerKw() * 4 + 999) / 1000).orElse(0L))
                .setDeadlineHeight(claim.deadline().orElse(0)).setMaturityHeight(claim.fromHeight()).build();
    }

    /** @param leastPerKw the mempool's minimum */
    static PendingClaimsResponse claims(List<PendingChannel> channels, int blockHeight, int leastPerKw) {
        var response = PendingClaimsResponse.newBuilder();
        channels.forEach(channel -> channel.claims().forEach(claim ->
                response.addPendingClaims(claim(channel, claim, blockHeight, leastPerKw))));
        return response.build();
    }

    private static lnhub.ops.hubrpc.PendingClaim claim(
            PendingChannel channel, PendingClaim claim, int blockHeight, int leastPerKw) {
        var message = lnhub.ops.hubrpc.PendingClaim.newBuilder().setOutpoint(Messages.outPoint(claim.outPoint()))
                .setChannelPoint(Messages.outPoint(channel.channelPoint())).setAmount(claim.amountSat());
        WaitsFor waitsFor = WaitsFor.valueOf(claim.waitsFor(blockHeight, leastPerKw).name());
        claim.published().ifPresent(ours -> message.setTxid(Messages.txid(ours.txid())).setFee(ours.feeSat())
                .setPublishedHeight(ours.height()));
        return message.setWaitsFor(waitsFor).setUntilHeight(waitsFor == WaitsFor.MATURITY ? claim.fromHeight()
                : claim.deadline().orElse(0)).build();
    }
}
