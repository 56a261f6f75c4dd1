package lnhub.actors.wakeup;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.Questions;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.Chain;
import lnhub.actors.messages.Entities;
import lnhub.persistence.tables.WakeTable;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Looks after the channels that are not read yet, by the {@link WakeTable}: one that was not asleep has its turn before
 * those that were, and a block that comes while one waits here, and spends its funding, wakes it at once. For one
 * caller at a time.
 */
public final class Sleepers {
    private static final int AT_ONCE = 500;

    private final WakeTable table;
    private final WakingOrder order;
    private final Map<ChannelRef, WakeTable.Sleeper> unwritten;
    private final Chain chain;
    private final Questions database;
    private volatile int lookedAt;

    /**
     * @param unwritten where channels put themselves when they fall asleep
     * @param height of the last block that channels look up by themselves
     */
    public Sleepers(WakeTable table, WakingOrder order, Map<ChannelRef, WakeTable.Sleeper> unwritten, Chain chain,
            Questions database, int height) {
        this.table = table;
        this.order = order;
        this.unwritten = unwritten;
        this.chain = chain;
        this.database = database;
        this.lookedAt = height;
    }

    /** Of all processes, since any channel may move here. Blocks. */
    public void readWhoIsAwake() throws SQLException {
        order.awake(table.awake(Entities.CHANNEL.name() + "|").stream().map(Sleepers::ref)
                .collect(Collectors.toSet()));
    }

    /** Those that have fallen asleep since; what fails is written next time. */
    public CompletionStage<Void> write() {
        List<WakeTable.Sleeper> some = unwritten.values().stream().limit(AT_ONCE).toList();
        return some.isEmpty() ? CompletableFuture.completedStage(null) : database.ask(() -> {
            table.put(some);
            some.forEach(sleeper -> unwritten.remove(ref(sleeper.entityId()), sleeper));
            return some.size() == AT_ONCE;
        }).thenCompose(more -> more ? write() : CompletableFuture.completedStage(null));
    }

    /** The blocks that have come since, if any channel waits for its turn. It looks up what this misses by itself. */
    public CompletionStage<Void> watch(int height) {
        if (order.isOver() || lookedAt >= height) {
            lookedAt = height;
            return CompletableFuture.completedStage(null);
        }
        return chain.block(++lookedAt).thenCompose(block -> database.ask(() ->
                        table.watching(block.map(Sleepers::spentBy).orElse(List.of()))))
                .thenAccept(this::wake).thenCompose(woken -> watch(height));
    }

    private static List<OutPoint> spentBy(Block block) {
        List<OutPoint> spent = new ArrayList<>();
        block.transactions().forEach(transaction ->
                transaction.inputs().stream().map(ChainTransaction.Input::outPoint).forEach(spent::add));
        return spent;
    }

    private void wake(Set<String> channels) {
        channels.stream().map(Sleepers::ref).forEach(order::hurry);
    }

    private static ChannelRef ref(String entityId) {
        return new ChannelRef(Bytes32.fromHex(entityId));
    }
}
