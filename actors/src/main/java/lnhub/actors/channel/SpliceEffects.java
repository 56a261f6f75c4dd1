package lnhub.actors.channel;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Predicate;
import lnhub.actors.StageFailure;
import lnhub.actors.chain.Wallet;
import lnhub.persistence.kryo.Capability;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Live;
import lnhub.protocol.interactivetx.Owner;
import lnhub.protocol.interactivetx.SharedTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a splice wants of chain, wallet and backup. Nothing here decides anything. */
final class SpliceEffects {
    private static final Logger LOG = LoggerFactory.getLogger(SpliceEffects.class);

    private final ChannelRef ref;
    private final ChannelServices services;
    private final ClusterVersion clusterVersion;
    private final Consumer<Command> self;

    /** @param self tells the channel; any thread may call it */
    SpliceEffects(ChannelRef ref, ChannelServices services, ClusterVersion clusterVersion, Consumer<Command> self) {
        this.ref = ref;
        this.services = services;
        this.clusterVersion = clusterVersion;
        this.self = self;
    }

    void run(Effect.PrepareSplice prepare) {
        SharedTransaction splice = prepare.transaction();
        OutPoint candidate = splice.sharedOutPoint();
        if (!clusterVersion.allows(Capability.USED_SPLICE_TXIDS)) {
            self.accept(new Command.SpliceUnprepared(candidate.txid(),
                    "no splice is signed during an upgrade: run hub cluster commit-version first"));
            return;
        }
        CompletionStage<Void> saved = services.tables().savedSplices().await(candidate).exceptionally(_ -> {
            throw new IllegalStateException("channel.backup could not be written in time");
        });
        requireConfirmed(splice).thenCompose(_ -> witnesses(splice)).thenCombine(saved, (witnesses, _) -> witnesses)
                .whenComplete((witnesses, failure) -> {
                    if (failure == null) {
                        self.accept(new Command.SplicePrepared(candidate.txid(), witnesses));
                    } else {
                        String why = String.valueOf(StageFailure.cause(failure).getMessage());
                        LOG.warn("channel {}: a splice is aborted: {}", ref, why);
                        self.accept(new Command.SpliceUnprepared(candidate.txid(), why));
                    }
                });
    }

    /**
     * We ask the peer for confirmed inputs: a force close cannot replace a splice that has unconfirmed ancestors. One
     * at a time, so that they do not hold up what claims ask of bitcoind.
     */
    private CompletionStage<Void> requireConfirmed(SharedTransaction splice) {
        CompletionStage<Void> all = CompletableFuture.completedStage(null);
        for (SharedTransaction.Input input : splice.inputsOf(Owner.REMOTE)) {
            all = all.thenCompose(_ -> services.chain().publisher().chain().unspentOutput(input.outPoint()))
                    .thenAccept(found -> found.orElseThrow(() -> new IllegalStateException("the peer's input "
                            + input.outPoint().txid().reversed() + ":" + input.outPoint().index()
                            + " is not confirmed, or spent")));
        }
        return all;
    }

    /** The candidate is in the journal by now, so {@link SpliceLeases} finds what the lease is for. */
    private CompletionStage<List<Bytes>> witnesses(SharedTransaction splice) {
        List<OutPoint> utxos = splice.inputsOf(Owner.LOCAL).stream().map(SharedTransaction.Input::outPoint).toList();
        if (utxos.isEmpty()) {
            return CompletableFuture.completedStage(List.of());
        }
        Wallet wallet = services.chain().wallet();
        return SpliceLeases.keep(wallet, ref, utxos)
                .thenCompose(_ -> wallet.signFeeInputs(splice.forWallet(), Optional.empty()))
                .thenApply(splice::walletWitnesses);
    }

    /** Should this be lost, {@link SpliceLeases} makes up for it. */
    void stateChanged(ChannelState before, ChannelState after) {
        if (before instanceof Live was && was.funded().splices().pending().isPresent()) {
            int height = services.chain().view().height();
            List<OutPoint> free = was.funded().splices().attempts().stream()
                    .flatMap(attempt -> attempt.walletInputs().stream()).distinct()
                    .filter(Predicate.not(SpliceLeases.inUse(after, height)::contains)).toList();
            if (!free.isEmpty()) {
                services.chain().wallet().endLease(SpliceLeases.name(ref), free);
            }
        }
    }
}
