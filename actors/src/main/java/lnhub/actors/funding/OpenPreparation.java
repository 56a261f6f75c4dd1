package lnhub.actors.funding;

import java.security.SecureRandom;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.ChosenCoins;
import lnhub.actors.chain.Wallet;
import lnhub.actors.entity.SecretSource;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;

/**
 * Settles the amount and the feerate of a checked order, and stores its fees, before the peer hears of it.
 *
 * @param ref under which the channel must be opened
 */
record OpenPreparation(ApiServices services, OpenOrder order, ChannelRef ref) {
    private static final SecretSource RANDOM = SecretSource.of(new SecureRandom());

    OpenPreparation(ApiServices services, OpenOrder order) {
        this(services, order, ChannelRef.with(order.peer().toArray(), RANDOM.next()));
    }

    CompletionStage<OpenRequest> run() {
        return new AwakeChannels(services).counted().thenCompose(_ -> checkUtxos()).thenCompose(_ -> sized())
                .thenCompose(this::storeFees);
    }

    private CompletionStage<Void> checkUtxos() {
        if (order.utxos().coins().isEmpty()) {
            return CompletableFuture.completedStage(null);
        }
        return Refusals.ofWallet(services.chain().wallet().utxos().thenAccept(utxos -> ChosenCoins.check(order.utxos(),
                utxos.stream().map(Wallet.Coin::output).toList(), utxos.stream().filter(Wallet.Coin::locked)
                        .map(utxo -> utxo.output().outPoint()).collect(Collectors.toSet()))));
    }

    private CompletionStage<OpenRequest> sized() {
        ChainView chain = services.chain().view();
        OpenRequest request = order.request();
        OptionalInt chosen = ChosenFeerate.relayed(request.feeratePerKw(), chain);
        if (!order.fundMax()) {
            return CompletableFuture.completedStage(request.withFunding(request.fundingSat(), chosen));
        }
        // The amount fits one feerate only, so that one is fixed now.
        int feerate = chosen.orElseGet(() -> Math.max(chain.feeratePerKw(), chain.mempoolMinimum()));
        return new LargestFunding(services, feerate, order.utxos()).find().thenApply(sat -> {
            order.checkAgainst(sat, services.facts().channelPolicy());
            return request.withFunding(sat, OptionalInt.of(feerate));
        });
    }

    /** First, so that no crash leaves the channel with the default fees. The row of a failed opening is harmless. */
    private CompletionStage<OpenRequest> storeFees(OpenRequest request) {
        if (!order.hasFees()) {
            return CompletableFuture.completedStage(request);
        }
        RelayPolicy usual = services.channels().all().policy(ref);
        RelayPolicy policy = new RelayPolicy(order.feeBaseMsat().orElse(usual.feeBaseMsat()),
                order.feePpm().orElse(usual.feeProportionalMillionths()), usual.cltvExpiryDelta(),
                usual.htlcMinimumMsat(), usual.htlcMaximumMsat());
        return services.tables().ask(() -> {
            services.tables().storePolicies(services.channels().all(), Map.of(ref, policy));
            return request;
        });
    }
}
