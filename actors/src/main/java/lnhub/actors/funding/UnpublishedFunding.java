package lnhub.actors.funding;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.directory.Tables;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.AwakeChannels;
import lnhub.actors.services.Refusals;
import lnhub.protocol.channel.AwaitingSignature;
import lnhub.protocol.channel.Live;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Whether a channel that waits for a transaction of somebody else's may be given up: when that was published all the
 * same, nobody could get back what it pays to the channel.
 */
public record UnpublishedFunding(ApiServices services) {
    /**
     * Which transactions pay to a channel that we began and that nobody could close: its peer has not signed, or it was
     * given up. One that is not shown any more is in the directory until its end is written, so that is read first.
     */
    public CompletionStage<Predicate<Bytes32>> unsigned(List<ShownChannel> all) {
        Set<String> shown = all.stream().map(seen -> seen.ref().toHex()).collect(Collectors.toSet());
        Set<Bytes> unsigned = new HashSet<>();
        all.forEach(seen -> {
            if (seen.state() instanceof Live live && isUnsigned(live)) {
                unsigned.add(withoutIndex(live.funded().params().channelId()));
            }
        });
        Tables tables = services.tables();
        return tables.ask(() -> {
            tables.directory().inState(AwaitingSignature.class.getSimpleName()).stream()
                    .filter(row -> !shown.contains(row.entityId()))
                    .forEach(row -> unsigned.add(withoutIndex(row.channelId())));
            tables.closings().ownFundings(CloseKind.FUNDING_CANCELED.name())
                    .forEach(txid -> unsigned.add(withoutIndex(txid)));
            return txid -> unsigned.contains(withoutIndex(txid));
        });
    }

    /** One whose data is lost may have been waiting for the signature just then. */
    public static boolean isUnsigned(Live channel) {
        return channel instanceof AwaitingSignature || channel.isWithoutCommitments()
                && channel.funded().params().funder() && channel.funded().shortChannelId().isEmpty();
    }

    /** BOLT 2, "Definition of channel_id": it is the transaction's id but for the last two bytes. */
    private static Bytes withoutIndex(Bytes32 id) {
        return id.toBytes().slice(0, Bytes32.SIZE - 2);
    }

    /** Fails with a refusal when it pays to such a channel. No process is asked about one that can pay to none. */
    public CompletionStage<Void> requireSigned(ChainTransaction transaction, FundingAddresses addresses) {
        if (transaction.outputs().stream().noneMatch(OutsideFunding::mayPayChannel)) {
            return CompletableFuture.completedFuture(null);
        }
        return AwakeChannels.inEveryProcess(services).thenCompose(all -> unsigned(all).thenAccept(unsigned -> {
            if (unsigned.test(transaction.txid()) || addresses.lacksChannel(transaction, all)) {
                throw Refusals.precondition("it pays to a channel whose peer has not signed for this very"
                        + " transaction, or that was given up, and the money could be lost: publish only what has all"
                        + " its channels pending");
            }
        }));
    }

    /** Fails with a refusal when a payment of the wallet would go to a channel: no peer has signed for that. */
    public CompletionStage<Void> requireNoChannel(List<TransactionOutput> payees, FundingAddresses addresses) {
        if (payees.stream().noneMatch(OutsideFunding::mayPayChannel)) {
            return CompletableFuture.completedFuture(null);
        }
        return AwakeChannels.inEveryProcess(services).thenApply(addresses::with).thenAccept(ofChannels -> {
            if (payees.stream().map(TransactionOutput::scriptPubkey).anyMatch(ofChannels::contains)) {
                throw Refusals.precondition("nothing was paid: that is the address of a channel, and what its peer has"
                        + " not signed for would be lost. Give an opening its PSBT (hub wallet psbt fund)");
            }
        });
    }

    /** Fails with a refusal when the transaction is published, or another channel of this node may publish it. */
    public CompletionStage<Void> require(OutPoint funding) {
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
                            && live.funded().funding().outPoint().txid().equals(funding.txid())
                            && live.funded().fundingTx().isPresent())) {
                        throw Refusals.precondition("another channel of this node publishes the transaction that pays"
                                + " for both");
                    }
                });
    }
}
