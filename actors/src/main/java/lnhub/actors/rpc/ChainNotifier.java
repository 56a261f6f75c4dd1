package lnhub.actors.rpc;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import lnhub.actors.StageFailure;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.BlockListener;
import lnhub.actors.chain.Tip;
import lnhub.actors.services.ApiServices;
import lnhub.actors.services.Refusals;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * Notifies clients of confirmations and spends. Each stream sends the transaction's place in the chain, an empty update
 * when a reorganisation removes it, and then its next place. One reader follows the chain for all streams.
 */
public final class ChainNotifier {
    /** A stream ends at this depth: no reorganisation has ever gone so deep. */
    static final int FINAL_DEPTH = 144;
    /** Two weeks. */
    static final int MOST_MISSED = 2_016;

    private final ApiServices services;
    private final MissedBlocks missed;
    private final List<ChainWatch> watches = new CopyOnWriteArrayList<>();
    private boolean follows;
    private int height;

    public ChainNotifier(ApiServices services) {
        this.services = services;
        this.missed = new MissedBlocks(services.chain().blocks());
    }

    /**
     * @param input that spends the output; 0 when no output was asked for
     * @param index of the transaction in its block
     */
    public record Place(ChainTransaction transaction, int input, int height, Bytes32 blockHash, int index) {
    }

    private final class Follower implements BlockListener {
        @Override
        public CompletionStage<?> connected(Block block) {
            reached(block.height()).forEach(watch -> watch.connected(block));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public CompletionStage<?> disconnected(Block block) {
            reached(block.height() - 1).forEach(watch -> watch.disconnected(block));
            return CompletableFuture.completedFuture(null);
        }
    }

    /** @return those that have not counted this change already */
    private synchronized List<ChainWatch> reached(int now) {
        height = now;
        watches.removeIf(watch -> watch.stream().hasEnded());
        return List.copyOf(watches);
    }

    /** @return the height up to which it must look by itself */
    private synchronized int add(ChainWatch watch) {
        if (!follows) {
            Tip tip = services.chain().view().tip();
            height = tip.height();
            services.chain().blocks().resume(tip, new Follower());
            follows = true;
        }
        watch.begin(height);
        watches.add(watch);
        return height;
    }

    /**
     * @param txid empty: the first transaction that pays to {@code script}
     * @param script empty: any
     * @param from height of the first block that may have it
     */
    public Subscription confirmed(Optional<Bytes32> txid, Bytes script, int confirmations, int from,
            Updates<Optional<Place>> updates) {
        Refusals.check(txid.isPresent() || !script.isEmpty(), "an output script must be provided");
        Refusals.within("the number of confirmations", confirmations, 1, FINAL_DEPTH);
        return watch(new ChainWatch(transaction -> txid.map(transaction.txid()::equals).orElse(true)
                && (script.isEmpty() || paysTo(transaction, script)) ? OptionalInt.of(0) : OptionalInt.empty(),
                confirmations, updates), Optional.empty(), from);
    }

    private static boolean paysTo(ChainTransaction transaction, Bytes script) {
        return transaction.outputs().stream().anyMatch(output -> output.scriptPubkey().equals(script));
    }

    /**
     * @param outPoint empty: the first output with {@code script}, which must then be P2WPKH or P2WSH
     * @param from height of the first block that may have the spend
     */
    public Subscription spent(Optional<OutPoint> outPoint, Bytes script, int from,
            Updates<Optional<Place>> updates) {
        Refusals.check(outPoint.isPresent() || isP2wpkh(script) || isP2wsh(script), "an outpoint must be provided,"
                + " or a script of the form P2WPKH or P2WSH: spends of others do not show it");
        Function<ChainTransaction, OptionalInt> wanted = outPoint
                .<Function<ChainTransaction, OptionalInt>>map(output -> spend -> spend.inputSpending(output))
                .orElse(spend -> inputSpending(spend, script));
        return watch(new ChainWatch(wanted, 1, updates), outPoint, from);
    }

    private static OptionalInt inputSpending(ChainTransaction spend, Bytes script) {
        return IntStream.range(0, spend.inputs().size())
                .filter(input -> spends(spend.inputs().get(input).witness(), script)).findFirst();
    }

    /** The last item is the key, or the script, whose hash the output has (BIP 141). */
    private static boolean spends(List<Bytes> witness, Bytes script) {
        if (witness.isEmpty()) {
            return false;
        }
        byte[] shown = witness.getLast().toArray();
        Bytes hash = isP2wpkh(script) ? Bytes.wrap(Hashes.hash160(shown)) : Hashes.sha256(shown).toBytes();
        return script.slice(2, script.length()).equals(hash);
    }

    private static boolean isP2wpkh(Bytes script) {
        return script.length() == 22 && script.at(0) == 0 && script.at(1) == 20;
    }

    private static boolean isP2wsh(Bytes script) {
        return script.length() == 34 && script.at(0) == 0 && script.at(1) == 32;
    }

    private Subscription watch(ChainWatch watch, Optional<OutPoint> output, int from) {
        Refusals.check(from > 0, "a height hint greater than 0 must be provided");
        int upTo = add(watch);
        CompletionStage<Boolean> isUnspent = output.isEmpty() ? CompletableFuture.completedFuture(false)
                : services.chain().blocks().unspentOutput(output.get()).thenApply(Optional::isPresent);
        isUnspent.whenComplete((unspent, failure) -> {
            if (failure != null) {
                watch.stream().failed(Refusals.ofWallet(StageFailure.cause(failure)));
            } else if (unspent || from > upTo) {
                watch.caughtUp();
            } else if (upTo - from >= MOST_MISSED) {
                watch.stream().failed(Refusals.invalid("height_hint must be at least " + (upTo - MOST_MISSED + 1)
                        + ", got " + from + ": this node looks no further back"));
            } else {
                missed.read(new MissedBlocks.Missing(watch, from, upTo));
            }
        });
        return () -> {
            watch.stream().cancel();
            watches.remove(watch);
            missed.forget(watch);
        };
    }
}
