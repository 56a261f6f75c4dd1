package lnhub.actors.peer;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Wallet;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;

/**
 * Whether a new channel may have zero-fee commitments. Those confirm only with a child from the wallet, so none is
 * opened while the wallet's confirmed balance is below its fee reserve.
 *
 * @param offered whether this process offers the feature
 * @param reserveSat with the new channel counted
 * @param polledSat what counted for the reserve at the last poll, so that a peer cannot make us ask the wallet
 * @param balance asks the wallet, for a channel of ours
 */
public record ZeroFeeOpenings(BooleanSupplier offered, LongSupplier reserveSat, LongSupplier polledSat,
        Supplier<CompletionStage<Wallet.Balance>> balance) {

    /** What a peer is told whose open_channel asks for them in vain. It learns no amount. */
    public Optional<String> refusal(OpenChannel open) {
        if (!ChannelTlvs.channelType(open.tlvs()).orElse(Features.EMPTY).supports(Features.ZERO_FEE_COMMITMENTS)) {
            return Optional.empty();
        }
        if (!offered.getAsBoolean()) {
            return Optional.of("channel_type has zero_fee_commitments, which this node does not offer");
        }
        return polledSat.getAsLong() >= neededSat() ? Optional.empty() : Optional.of(
                "zero_fee_commitments are not accepted at the moment: use option_anchors, or try again later");
    }

    /**
     * Why a channel of ours cannot have them, for the operator. The stage does not fail.
     *
     * @param fundingSat what the wallet pays into it. The wallet itself keeps the reserve from the funding's fee, and
     *     from a batch
     */
    CompletionStage<Optional<String>> obstacle(PeerCommand.Connected connection, long fundingSat) {
        Optional<String> missing = missingFeature(connection);
        if (missing.isPresent()) {
            return CompletableFuture.completedStage(missing);
        }
        return balance.get().thenApply(has -> shortfall(has.confirmedSat() - fundingSat)).exceptionally(failure ->
                Optional.of("the wallet does not tell its balance: " + StageFailure.cause(failure).getMessage()));
    }

    private Optional<String> missingFeature(PeerCommand.Connected connection) {
        if (!offered.getAsBoolean()) {
            return Optional.of("hub.channel.zero-fee-commitments is off");
        }
        if (!connection.features().supports(Features.ZERO_FEE_COMMITMENTS)) {
            return Optional.of("the peer does not offer zero_fee_commitments");
        }
        return connection.channelFeatures().others().supports(Features.ZERO_FEE_COMMITMENTS) ? Optional.empty()
                : Optional.of("we did not offer them when the peer connected: disconnect it, and connect again");
    }

    private Optional<String> shortfall(long leftSat) {
        long neededSat = neededSat();
        return leftSat >= neededSat ? Optional.empty() : Optional.of("the wallet would have " + Math.max(0, leftSat)
                + " sat confirmed, and its fee reserve with this channel is " + neededSat + " sat");
    }

    /** The operator may set the reserve to 0, but an empty wallet pays for no child. */
    private long neededSat() {
        return Math.max(1, reserveSat.getAsLong());
    }
}
