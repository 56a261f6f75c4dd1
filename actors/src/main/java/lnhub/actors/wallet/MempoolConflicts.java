package lnhub.actors.wallet;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Unmined;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.MempoolTx;
import lnhub.protocol.sweep.SweepPlanner;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads for the sweeper what in the mempool spends requested outputs and UTXOs of the wallet. */
public final class MempoolConflicts {
    private static final Logger LOG = LoggerFactory.getLogger(MempoolConflicts.class);

    private MempoolConflicts() {
    }

    /**
     * Never fails. A small bitcoind loads its mempool for an hour after a start, and an HTLC may be due before. Then
     * the mempool is presumed to have our recorded transactions: planned anew, they would later pass for rivals.
     */
    public static CompletionStage<List<MempoolTx>> of(Chain chain, List<ChannelSweeps> channels,
            List<FeeInput> wallet) {
        CompletionStage<List<MempoolTx>> conflicts = read(chain, SweepPlanner.watched(channels, wallet))
                .thenCompose(spends -> AnchorSiblings.addTo(spends, chain, channels, wallet));
        for (Bytes32 commitment : SweepPlanner.seenCommitments(channels)) {
            conflicts = conflicts.thenCombine(commitment(chain, commitment),
                    (known, found) -> Stream.concat(known.stream(), found.stream()).toList());
        }
        return conflicts.exceptionally(failure -> {
            LOG.debug("claims are planned without the mempool: {}", failure.getMessage());
            return channels.stream().flatMap(channel -> channel.presumedMempool().stream()).toList();
        });
    }

    /** Fails if the chain does. */
    public static CompletionStage<List<MempoolTx>> read(Chain chain, Set<OutPoint> outputs) {
        return chain.unconfirmedSpends(outputs).thenCompose(spends -> {
            List<CompletableFuture<Optional<MempoolTx>>> all =
                    spends.stream().map(spend -> weighed(chain, spend).toCompletableFuture()).toList();
            return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                    .thenApply(_ -> all.stream().flatMap(each -> each.join().stream()).toList());
        });
    }

    /** Empty if the mempool does not have it. Fails if the chain does. */
    public static CompletionStage<Optional<MempoolTx>> commitment(Chain chain, Bytes32 txid) {
        return chain.unmined(txid).thenApply(found -> found.map(paid -> new MempoolTx(txid, List.of(),
                paid.alone().feeSat() + paid.descendantsFeeSat(), paid.alone().weight())));
    }

    private static CompletionStage<Optional<MempoolTx>> weighed(Chain chain, ChainTransaction spend) {
        return chain.unmined(spend.txid()).thenApply(found -> found.map(paid -> toReplace(spend, paid)));
    }

    /**
     * A replacement pays for the descendants too (BIP 125, rule 3). Were they left out, a pinned claim would get a UTXO
     * in every round, be refused, and keep it from the others. The weight grows with the fee, since the feerate to beat
     * is that of the transaction itself (rule 6).
     */
    private static MempoolTx toReplace(ChainTransaction spend, Unmined paid) {
        long feeSat = paid.alone().feeSat() + paid.descendantsFeeSat();
        double times = Math.max(1, (double) feeSat / Math.max(1, paid.alone().feeSat()));
        return new MempoolTx(spend.txid(), spend.inputs().stream().map(ChainTransaction.Input::outPoint).toList(),
                feeSat, (long) (paid.alone().weight() * times));
    }
}
