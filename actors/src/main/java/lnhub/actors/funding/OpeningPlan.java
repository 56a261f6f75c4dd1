package lnhub.actors.funding;

import akka.actor.typed.ActorRef;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.api.OpenChannel;
import lnhub.actors.api.OpeningApi.Wishes;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.ChosenCoins;
import lnhub.actors.chain.Wallet;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.ChosenFeerate;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.CoinChoice;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.RelayPolicy;

/**
 * A channel as its peer's entity is asked for it.
 *
 * @param ref its name, if something is stored for it already: a crash must not undo what it is to ask for forwarding
 */
record OpeningPlan(long capacitySat, OptionalInt feeratePerKw, Optional<ChannelRef> ref) {
    private static final SecureRandom RANDOM = new SecureRandom();

    /** @param request that was checked, as its wishes were */
    static CompletionStage<OpeningPlan> of(ApiServices services, OpenChannel request, Wishes wishes) {
        return new AwakeChannels(services).counted().thenCompose(all -> checked(services, request, wishes));
    }

    private static CompletionStage<OpeningPlan> checked(ApiServices services, OpenChannel request, Wishes wishes) {
        if (wishes.coins().coins().isEmpty()) {
            return sized(services, request, wishes);
        }
        // Of a channel that the coins cannot pay for the peer need not hear.
        return Refusals.ofWallet(services.chain().wallet().utxos().thenAccept(coins -> ChosenCoins.check(wishes.coins(),
                coins.stream().map(Wallet.Coin::output).toList(), coins.stream().filter(Wallet.Coin::locked)
                        .map(coin -> coin.output().outPoint()).collect(Collectors.toSet()))))
                .thenCompose(payable -> sized(services, request, wishes));
    }

    private static CompletionStage<OpeningPlan> sized(ApiServices services, OpenChannel request, Wishes wishes) {
        ChainView chain = services.chain().view();
        OptionalInt chosen = ChosenFeerate.relayed(request.feeratePerKw(), chain);
        if (!wishes.all() && !wishes.hasFees()) {
            return CompletableFuture.completedFuture(new OpeningPlan(request.capacitySat(), chosen, Optional.empty()));
        }
        ChannelRef ref = newRef(request.nodeId());
        CompletionStage<OpeningPlan> sized;
        if (wishes.all()) {
            // What another fee rate leaves over would be missing: the one that was counted with must be paid.
            int feerate = chosen.orElseGet(() -> Math.max(chain.feeratePerKw(), chain.mempoolMinimum()));
            sized = LargestFunding.find(services, feerate, wishes.coins()).thenApply(sat -> {
                Refusals.within("the amount pushed in millisatoshi", request.pushMsat(), 0, sat * 1000);
                return new OpeningPlan(sat, OptionalInt.of(feerate), Optional.empty());
            });
        } else {
            sized = CompletableFuture.completedFuture(
                    new OpeningPlan(request.capacitySat(), chosen, Optional.empty()));
        }
        return wishes.hasFees() ? sized.thenCompose(plan -> plan.withFees(services, ref, wishes)) : sized;
    }

    private static ChannelRef newRef(PublicKey nodeId) {
        byte[] random = new byte[Bytes32.SIZE];
        RANDOM.nextBytes(random);
        return ChannelRef.with(nodeId.toArray(), Bytes32.wrap(random));
    }

    /** The peer's entity chooses between the formats that this allows: it knows what the connection has negotiated. */
    PeerCommand.Open open(ApiServices services, OpenChannel request, PeerCommand.Status peer,
            ActorRef<Effect.Outcome> replyTo) {
        boolean anchors = request.format().map(CommitmentFormat.ANCHORS::equals).orElse(true)
                && peer.features().orElse(Features.EMPTY).supports(Features.ANCHORS);
        boolean zeroFee = request.format().map(CommitmentFormat.ZERO_FEE::equals)
                .orElseGet(() -> services.facts().features().supports(Features.ZERO_FEE_COMMITMENTS));
        return new PeerCommand.Open(capacitySat, request.pushMsat(), request.announce(), anchors,
                request.closeAddress(), replyTo, feeratePerKw, request.scidAlias(), request.zeroConf(), zeroFee);
    }

    /** What the peer's entity is told. */
    PeerCommand command(PublicKey nodeId, PeerCommand.Open open, CoinChoice coins) {
        return coins.isAny() ? ref.<PeerCommand>map(named -> new PeerCommand.OpenAs(named, open)).orElse(open)
                : new PeerCommand.OpenFrom(ref.orElseGet(() -> newRef(nodeId)), open, coins);
    }

    /** Nobody uses what was stored for a channel that comes to nothing, and it is small. */
    private CompletionStage<OpeningPlan> withFees(ApiServices services, ChannelRef fresh, Wishes wishes) {
        RelayPolicy usual = services.channels().all().policy(fresh);
        RelayPolicy policy = new RelayPolicy(wishes.feeBaseMsat().orElse(usual.feeBaseMsat()),
                wishes.feeProportionalMillionths().orElse(usual.feeProportionalMillionths()), usual.cltvExpiryDelta(),
                usual.htlcMinimumMsat(), usual.htlcMaximumMsat());
        return services.tables().ask(() -> {
            services.tables().storePolicies(services.channels().all(), Map.of(fresh, policy));
            return new OpeningPlan(capacitySat, feeratePerKw, Optional.of(fresh));
        });
    }
}
