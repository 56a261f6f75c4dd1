package lnhub.actors.channel;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.RecipientRef;
import akka.actor.typed.javadsl.AskPattern;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import lnhub.actors.Reconciler;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Wallet;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.ChainFacts;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * The leases of the wallet's UTXOs that splices spend. They are in the wallet's store under the channel's name, so they
 * outlast a failover, and have no end of their own: they are ended when no candidate can use them.
 */
public final class SpliceLeases {
    private static final Duration LOOK_EVERY = Duration.ofMinutes(1);
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(30);

    private SpliceLeases() {
    }

    public static Bytes32 name(ChannelRef ref) {
        return ref.value();
    }

    /** Those of an earlier candidate are leased already, and spent in the mempool. */
    static CompletionStage<Void> keep(Wallet wallet, ChannelRef ref, List<OutPoint> utxos) {
        return wallet.leases().thenCompose(leases -> {
            List<OutPoint> fresh = utxos.stream()
                    .filter(utxo -> !leases.contains(new Wallet.Lease(name(ref), utxo, Wallet.UNTIL_SPLICED))).toList();
            return fresh.isEmpty() ? CompletableFuture.completedStage(List.<OutPoint>of())
                    : wallet.lease(name(ref), fresh, Wallet.UNTIL_SPLICED);
        }).thenAccept(taken -> {
            if (!taken.isEmpty()) {
                throw new IllegalStateException("a UTXO of the splice was spent or leased otherwise meanwhile");
            }
        });
    }

    /** What a candidate of this channel may still spend. */
    public static Set<OutPoint> inUse(ChannelState state, int height) {
        boolean over = !(state instanceof Live) || state instanceof OnChain ended && ended.facts().spend()
                .filter(spend -> ChainFacts.isBuried(spend.height(), height, ChannelPolicy.DEFAULT.buriedDepth()))
                .isPresent();
        return over ? Set.of() : ((Live) state).funded().splices().attempts().stream()
                .filter(attempt -> attempt.isSigned() || state instanceof Normal)
                .flatMap(attempt -> attempt.walletInputs().stream()).collect(Collectors.toSet());
    }

    /** Looks again and again for leases that a crash has left behind, or whose channel has ended on chain. */
    public static void releaseUnused(ActorSystem<?> system, Function<ChannelRef, RecipientRef<ChannelCommand>> channels,
            Wallet wallet, ChainView chain) {
        Reconciler.every(system, LOOK_EVERY, "release the UTXOs of splices", () -> releaseUnused(wallet, chain::height,
                ref -> AskPattern.ask(channels.apply(ref), ChannelCommand.Query::new, ANSWER_WITHIN, system.scheduler())
                        .thenApply(ChannelCommand.Snapshot::state)));
    }

    /** The leases first: a candidate is recorded before its UTXOs are leased like this. */
    static CompletionStage<Void> releaseUnused(Wallet wallet, IntSupplier height,
            Function<ChannelRef, CompletionStage<ChannelState>> states) {
        return wallet.leases().thenCompose(leases -> CompletableFuture.allOf(leases.stream()
                .filter(lease -> lease.untilS() == Wallet.UNTIL_SPLICED)
                .map(lease -> states.apply(new ChannelRef(lease.name())).thenCompose(state ->
                        inUse(state, height.getAsInt()).contains(lease.coin()) ? CompletableFuture.completedStage(null)
                                : wallet.endLease(lease.name(), List.of(lease.coin()))).toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new)));
    }
}
