package lnhub.actors.chain;

import static lnhub.actors.chain.SimBranch.FUNDING;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** What a channel keeps of the chain and asks of it. Each method names its original, and must change with that. */
final class SimChannel {
    static final ChannelRef REF = new ChannelRef(ScriptedChain.hash("channel"));
    private static final Effect.WatchFunding WATCH = new Effect.WatchFunding(FUNDING, ScriptedChain.script("funding"),
            1_000_000, 1, 0, Optional.of(ShortChannelId.of(0, 0, 0)), false);

    private final Consumer<ChainWatcher.Message> watcher;
    private final Map<OutPoint, Command.OutputSpent> facts = new TreeMap<>();
    /** A preimage is delivered at once, and stays so when its block is undone. */
    private final Set<Bytes> everRecorded = new HashSet<>();
    private OptionalInt height = OptionalInt.empty();

    SimChannel(Consumer<ChainWatcher.Message> watcher) {
        this.watcher = watcher;
    }

    /** Without a close nothing reads what was taken, and it is compared with the chain when one is told. */
    List<Command.OutputSpent> facts() {
        return facts.containsKey(FUNDING) ? List.copyOf(facts.values()) : List.of();
    }

    boolean hasHeardOf(Command.OutputSpent spend) {
        return everRecorded.contains(spend.transaction());
    }

    /** Link.chainHeight: what it gives up HTLCs by. */
    OptionalInt height() {
        return height;
    }

    void restart() {
        height = OptionalInt.empty();
    }

    /** Link.following and OnChain.decide. */
    void hear(Command command) {
        switch (command) {
            case Command.CaughtUp all -> height = OptionalInt.of(all.height());
            case Command.NewBlock block -> {
                height.ifPresent(before -> height = OptionalInt.of(block.height()));
                if (!everRecorded.isEmpty()) {
                    ask();
                }
            }
            case Command.OutputSpent spent -> spent(spent);
            case Command.BlocksUndone undone -> undone(undone.fromHeight());
            default -> { }
        }
    }

    /** UnilateralClose.fundingSpent and Enforcement.outputSpent: what was taken stays when another close is told. */
    private void spent(Command.OutputSpent spent) {
        everRecorded.add(spent.transaction());
        if (!spent.equals(facts.put(spent.output(), spent))) {
            ask();
        }
    }

    /** Enforcement.undone and ChainFacts.undone. */
    private void undone(int from) {
        height.ifPresent(before -> height = OptionalInt.of(Math.min(before, from - 1)));
        boolean all = facts.containsKey(FUNDING) && facts.get(FUNDING).height() >= from;
        if (facts.values().removeIf(fact -> all || fact.height() >= from)) {
            ask();
        }
    }

    /** Enforcement.advance and ChainFacts.blocks. */
    void ask() {
        if (!facts.containsKey(FUNDING)) {
            watcher.accept(new ChainWatcher.WatchFunding(REF, WATCH));
            return;
        }
        Map<Integer, Bytes32> seen = new TreeMap<>();
        facts.values().forEach(fact -> seen.merge(fact.height(), fact.blockHash(),
                (one, other) -> one.equals(other) ? one : Bytes32.ZEROES));
        watcher.accept(new ChainWatcher.WatchOutputs(REF, new Effect.WatchOutputs(FUNDING, watchedFrom(FUNDING),
                facts.get(FUNDING).height(), seen, new TreeSet<>(facts.keySet()))));
    }

    /** ChainClaims.watched. */
    private Set<OutPoint> watchedFrom(OutPoint output) {
        Set<OutPoint> all = new TreeSet<>(Set.of(output));
        if (facts.containsKey(output)) {
            SimBranch.outputsOf(facts.get(output).transaction()).forEach(next -> all.addAll(watchedFrom(next)));
        }
        return all;
    }
}
