package lnhub.actors.api;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.actors.directory.ShownChannel;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Live;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;

/**
 * Whether a channel that waits for a transaction of somebody else's may be given up: when that was published all the
 * same, nobody could get back what it pays to the channel.
 */
final class UnpublishedFunding {
    private final ApiServices services;

    UnpublishedFunding(ApiServices services) {
        this.services = services;
    }

    /** The ids of the transactions that pay to a channel of ours whose peer has not signed. */
    static Set<Bytes32> unsigned(List<ShownChannel> all) {
        return all.stream().flatMap(seen -> seen.state() instanceof AwaitingSignature waiting
                ? Stream.of(waiting.funded().params().funding().txid()) : Stream.empty()).collect(Collectors.toSet());
    }

    /** Fails with a refusal when it pays to such a channel. No process is asked about one that can pay to none. */
    CompletionStage<Void> requireSigned(ChainTransaction transaction) {
        if (transaction.outputs().stream().noneMatch(OutsideFunding::mayPayChannel)) {
            return CompletableFuture.completedFuture(null);
        }
        return services.channels().members().channels().thenAccept(all -> {
            if (unsigned(all).contains(transaction.txid())) {
                throw Refusals.precondition("it pays to a channel whose peer has not signed, and the money could be"
                        + " lost: publish it when all its channels are pending");
            }
        });
    }

    /** Fails with a refusal when the transaction is published, or another channel of this node may publish it. */
    CompletionStage<Void> require(OutPoint funding) {
        if (services.chain().view().likelyHeight() > services.chain().view().height()) {
            // It may be in one of the blocks that are still to come.
            throw Refusals.unavailable("bitcoind has not caught up with the chain: ask again when it has");
        }
        CompletionStage<Boolean> published = services.chain().blocks().unconfirmedSpends(Set.of(funding)).thenCompose(
                spends -> services.chain().blocks().spendableOutput(funding)
                        .thenApply(output -> output.isPresent() || !spends.isEmpty()));
        return Refusals.ofWallet(published.thenCombine(
                services.chain().wallet().unseen(), (there, unseen) -> {
                    if (there) {
                        throw Refusals.precondition("its funding transaction is published: close it, with force if its"
                                + " peer is away");
                    }
                    if (unseen.stream().anyMatch(made -> made.txid().equals(funding.txid()))) {
                        throw Refusals.precondition("other channels that the same transaction pays for are being"
                                + " opened: try again in some minutes");
                    }
                    return null;
                })).thenCompose(nothing -> AwakeChannels.inEveryProcess(services)).thenAccept(channels -> {
                    if (channels.stream().anyMatch(channel -> channel.state() instanceof Live live
                            && live.funded().params().funding().txid().equals(funding.txid())
                            && live.funded().fundingTx().isPresent())) {
                        throw Refusals.precondition("another channel of this node publishes the transaction that pays"
                                + " for both");
                    }
                });
    }
}
