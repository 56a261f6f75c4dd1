package lnhub.actors.chain;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import lnhub.actors.StageFailure;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where in the chain the funding outputs of channels are, and which channels know that theirs is deep enough. For one
 * thread at a time.
 */
final class Fundings {
    private static final Logger LOG = LoggerFactory.getLogger(Fundings.class);

    /** So many blocks deep a block's reward can be spent (Bitcoin's consensus rules). */
    private static final int COINBASE_MATURITY = 100;

    /** A funding output in a block. @param reward whether that block pays it to its miner */
    record Found(long amountSat, Bytes script, ShortChannelId place, boolean reward) {
    }

    /** @param told whether the channel knows that it is deep */
    private record Watch(Effect.WatchFunding wanted, Optional<ShortChannelId> place, boolean told) {
    }

    private final BiConsumer<ChannelRef, Command> channels;
    /** By channel: whoever funds one names the output, and may name another channel's. */
    private final Map<ChannelRef, Watch> watches = new HashMap<>();
    private final Map<Bytes32, Set<ChannelRef>> byTxid = new HashMap<>();
    /** Whose funding was found in a block, and who may not know yet that it is deep: a block concerns no others. */
    private final Set<ChannelRef> shallow = new LinkedHashSet<>();
    /** Whose funding was looked for since the last block. */
    private final Set<ChannelRef> sought = new HashSet<>();
    /** Whose funding is unspent in a block that could not be had, and has not been found since. */
    private final Set<ChannelRef> believed = new HashSet<>();
    /** Whose funding a peer has named, and the chain has not shown to be what was agreed: it may be anybody's coin. */
    private final Set<ChannelRef> promised = ConcurrentHashMap.newKeySet();

    /** Who was told that its splice is in no block, and has not asked since. */
    private final Set<ChannelRef> goneSplices = new HashSet<>();
    private final Consumer<ChannelRef> spliceIsGone;

    Fundings(BiConsumer<ChannelRef, Command> channels, Consumer<ChannelRef> spliceIsGone) {
        this.channels = channels;
        this.spliceIsGone = spliceIsGone;
    }

    boolean isGoneSplice(ChannelRef ref) {
        return goneSplices.contains(ref);
    }

    private void tellUnconfirmed(ChannelRef ref, Watch watch) {
        channels.accept(ref, new Command.FundingUnconfirmed());
        if (watch.wanted().splice()) {
            goneSplices.add(ref);
            spliceIsGone.accept(ref);
        }
    }

    /** Empty too when the transaction has no such output: whoever funds a channel may name any number. */
    static Optional<Found> in(Block block, OutPoint funding) {
        for (int i = 0; i < block.transactions().size(); i++) {
            ChainTransaction transaction = block.transactions().get(i);
            if (transaction.txid().equals(funding.txid()) && isIn(transaction, funding.index())) {
                TransactionOutput output = transaction.outputs().get(funding.index());
                return Optional.of(new Found(output.amountSat(), output.scriptPubkey(),
                        ShortChannelId.of(block.height(), i, funding.index()), transaction.isCoinbase()));
            }
        }
        return Optional.empty();
    }

    /**
     * Where the channel knows it to be, if it is still at that height. To fetch and read a block takes a while: after a
     * restart the peers of thousands of channels would wait for that.
     */
    static Optional<Found> known(Effect.WatchFunding watch, Unspent output) {
        return watch.place().filter(place -> place.blockHeight() == output.height())
                .map(place -> new Found(output.amountSat(), output.scriptPubkey(), place, false));
    }

    private static boolean isIn(ChainTransaction transaction, int index) {
        return Integer.compareUnsigned(index, transaction.outputs().size()) < 0;
    }

    private static boolean isAgreed(Effect.WatchFunding wanted, long amountSat, Bytes script) {
        return amountSat == wanted.capacitySat() && script.equals(wanted.script());
    }

    void watch(ChannelRef ref, Effect.WatchFunding wanted) {
        watches.put(ref, new Watch(wanted, Optional.empty(), false));
        byTxid.computeIfAbsent(wanted.funding().txid(), txid -> new HashSet<>()).add(ref);
        sought.add(ref);
        believed.remove(ref);
        if (wanted.promised()) {
            promised.add(ref);
        } else {
            paid(ref);
        }
    }

    /** The chain has the channel's funding, or its close. Any thread may call it. */
    void paid(ChannelRef ref) {
        promised.remove(ref);
    }

    /**
     * Whether the mempool is searched for this channel: strangers can name what its thousand largest transactions
     * spend. Any thread may call it.
     */
    boolean isAtStake(ChannelRef ref) {
        return !promised.contains(ref);
    }

    /** True once for each block while it is not known where the channel's funding is. */
    boolean seeksAgain(ChannelRef ref) {
        Watch watch = watches.get(ref);
        return watch != null && watch.place().isEmpty() && !watch.told() && sought.add(ref);
    }

    void forget(ChannelRef ref) {
        goneSplices.remove(ref);
        sought.remove(ref);
        shallow.remove(ref);
        believed.remove(ref);
        promised.remove(ref);
        Watch watch = watches.remove(ref);
        if (watch != null) {
            byTxid.computeIfPresent(watch.wanted().funding().txid(), (txid, refs) ->
                    refs.remove(ref) && refs.isEmpty() ? null : refs);
        }
    }

    void mined(ChainTransaction transaction, Block block) {
        for (ChannelRef ref : byTxid.getOrDefault(transaction.txid(), Set.of())) {
            in(block, watches.get(ref).wanted().funding()).ifPresent(found -> confirmed(ref, found, block.height()));
        }
    }

    /** Only an output that pays exactly what was agreed may be used (BOLT 2, channel_ready). */
    void confirmed(ChannelRef ref, Found found, int tip) {
        Watch watch = watches.get(ref);
        if (watch == null) {
            return;
        }
        if (!isAgreed(watch.wanted(), found.amountSat(), found.script())) {
            LOG.warn("channel {}: its funding output {} pays another amount or script than agreed", ref,
                    watch.wanted().funding());
            return;
        }
        believed.remove(ref);
        paid(ref);
        watches.put(ref, new Watch(found.reward() ? mature(watch.wanted()) : watch.wanted(),
                Optional.of(found.place()), watch.told()));
        shallow.add(ref);
        tellIfDeep(ref, tip);
    }

    /** Until then nobody can spend it: no commitment could be published, and HTLCs expire sooner. */
    private static Effect.WatchFunding mature(Effect.WatchFunding wanted) {
        return new Effect.WatchFunding(wanted.funding(), wanted.script(), wanted.capacitySat(),
                Math.max(wanted.depth(), COINBASE_MATURITY), wanted.sinceHeight(), wanted.place(), wanted.promised());
    }

    /** A block has come. */
    void tellDeep(int tip) {
        sought.clear();
        List.copyOf(shallow).forEach(ref -> tellIfDeep(ref, tip));
    }

    private void tellIfDeep(ChannelRef ref, int tip) {
        Watch watch = watches.get(ref);
        boolean deep = !watch.told() && watch.place().isPresent()
                && tip - watch.place().get().blockHeight() + 1 >= watch.wanted().depth();
        if (deep || watch.told() || watch.place().isEmpty()) {
            shallow.remove(ref);
        }
        if (deep) {
            watches.put(ref, new Watch(watch.wanted(), watch.place(), true));
            channels.accept(ref, new Command.FundingDeep(watch.place().get()));
        }
    }

    /** It was deep long before its block was pruned. It is still sought: one that cannot be read looks the same. */
    void pruned(ChannelRef ref) {
        if (watches.containsKey(ref)) {
            believed.add(ref);
        }
    }

    /**
     * Also where a block has it that is not deep: the one that the channel knows may have been undone during a stop.
     *
     * @param outputs that were looked up for the channel and are not known to be spent
     */
    void tellIfUnconfirmed(ChannelRef ref, Set<OutPoint> outputs) {
        Watch watch = watches.get(ref);
        if (watch != null && !watch.told() && !believed.contains(ref) && outputs.contains(watch.wanted().funding())) {
            tellUnconfirmed(ref, watch);
        }
    }

    /** The block of this height is not in the chain any more. */
    void undone(int height) {
        watches.replaceAll((ref, watch) -> watch.place().filter(place -> place.blockHeight() == height)
                .map(place -> unconfirmed(ref, watch)).orElse(watch));
    }

    private Watch unconfirmed(ChannelRef ref, Watch watch) {
        LOG.warn("channel {}: a reorganisation has undone its funding transaction {}; it forwards nothing from there"
                + " until that is deep in the chain again", ref, watch.wanted().funding());
        tellUnconfirmed(ref, watch);
        return new Watch(watch.wanted(), Optional.empty(), false);
    }

    /** The height at which nobody had spent it; empty if somebody may have. Where it is, is told before. */
    CompletionStage<OptionalInt> unspentAt(Chain chain, ChannelRef ref, Effect.WatchFunding watch, int told,
            Consumer<Found> placed, Runnable pruned) {
        return chain.unspentOutput(watch.funding()).thenCompose(unspent -> {
            if (unspent.isEmpty()) {
                return CompletableFuture.completedFuture(OptionalInt.empty());
            }
            OptionalInt tip = OptionalInt.of(unspent.get().height() + unspent.get().confirmations() - 1);
            if (!isAgreed(watch, unspent.get().amountSat(), unspent.get().scriptPubkey())) {
                // Strangers can name a thousand coins of others: their blocks would be read again with each new one.
                return CompletableFuture.completedFuture(tip);
            }
            paid(ref);
            if (unspent.get().height() > told) {
                // It comes with its block. Should that be gone before, nobody would say so.
                return CompletableFuture.completedFuture(tip);
            }
            Optional<Found> known = known(watch, unspent.get());
            known.ifPresent(placed);
            return known.isPresent() ? CompletableFuture.completedFuture(tip)
                    : isIn(chain.block(unspent.get().height()), watch.funding(), placed, pruned)
                            .thenApply(found -> found ? tip : OptionalInt.empty());
        });
    }

    /**
     * What has spent a funding output. One that the channel has never seen deep, and that waits longer than blocks are
     * kept, is taken for missing: to be in pruned blocks with its close, both would have had to come during one stop.
     *
     * @param absent run for one that was deep. It may be spent, so the search fails; or undone, and to publish it again
     *     does no harm
     */
    static CompletionStage<List<SpendSearch.Found>> spends(Chain chain, SpendLookups lookups,
            Effect.WatchFunding watch, Runnable absent) {
        return lookups.find(Set.of(watch.funding()), watch.sinceHeight(), Set.of()).exceptionallyCompose(failure ->
                isPruned(chain, failure, watch.sinceHeight()).thenApply(pruned -> {
                    boolean wasDeep = watch.place().isPresent() || watch.splice();
                    if (pruned && watch.place().isPresent()) {
                        absent.run();
                    }
                    if (!pruned || wasDeep) {
                        throw new CompletionException(StageFailure.cause(failure));
                    }
                    LOG.warn("the funding output {} is taken for missing, though some blocks since {} are pruned. If"
                            + " the hub was stopped for longer than blocks are kept, start it with a bitcoind that"
                            + " has them", watch.funding(), watch.sinceHeight());
                    return List.of();
                }));
    }

    /** A block that cannot be read just now fails in the same way: but pruning takes the oldest first. */
    private static CompletionStage<Boolean> isPruned(Chain chain, Throwable failure, int lowest) {
        return !ChainException.is(failure, ChainException.Kind.UNKNOWN_BLOCK) ? CompletableFuture.completedFuture(false)
                : chain.block(lowest).handle((block, why) -> ChainException.is(why, ChainException.Kind.UNKNOWN_BLOCK));
    }

    /** Whether the block has this output, or is pruned: then it is believed. Where it is, is told before. */
    private static CompletionStage<Boolean> isIn(CompletionStage<Optional<Block>> asked, OutPoint funding,
            Consumer<Found> placed, Runnable pruned) {
        return asked.handle((block, failure) -> {
            if (ChainException.is(failure, ChainException.Kind.UNKNOWN_BLOCK)) {
                pruned.run();
            } else if (failure != null) {
                throw new CompletionException(StageFailure.cause(failure));
            }
            Optional<Found> found = failure == null ? block.flatMap(b -> in(b, funding)) : Optional.empty();
            found.ifPresent(placed);
            return failure != null || found.isPresent();
        });
    }
}
