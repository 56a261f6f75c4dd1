package lnhub.protocol.channel.kit;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.protocol.channel.Command;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.sweep.SweepPlanner;
import lnhub.protocol.units.ChannelRef;

/** The sweeper of a node under test: the real planner, asked at once, with the lists that a hub keeps in memory. */
public final class TestSweeper {
    private final TestLedger ledger;
    private final Supplier<List<FeeInput>> wallet;
    private final Map<ChannelRef, ChannelSweeps> lists = new HashMap<>();
    private List<SweepOrder> ordered = List.of();

    /** @param wallet its UTXOs that no block has spent */
    public TestSweeper(TestLedger ledger, Supplier<List<FeeInput>> wallet) {
        this.ledger = ledger;
        this.wallet = wallet;
    }

    public Optional<Command> answer(ChannelSweeps asked) {
        if (asked.needsUtxos()) {
            lists.put(asked.channel(), asked);
            lists.values().removeIf(list -> list.requests().isEmpty());
        }
        List<SweepOrder> orders = asked.needsUtxos() ? plan(asked, List.copyOf(lists.values()), wallet.get())
                : plan(asked, List.of(asked), List.of());
        if (asked.needsUtxos()) {
            ordered = orders;
        }
        List<SweepOrder> own = orders.stream().filter(order -> order.channel().equals(asked.channel())).toList();
        return own.isEmpty() ? Optional.empty() : Optional.of(new Command.SweepsOrdered(own));
    }

    private List<SweepOrder> plan(ChannelSweeps asked, List<ChannelSweeps> channels, List<FeeInput> utxos) {
        return channels.isEmpty() ? List.of() : SweepPlanner.plan(asked.estimates(), channels, utxos,
                Stream.concat(ledger.mempool(SweepPlanner.watched(channels, utxos)).stream(),
                        SweepPlanner.seenCommitments(channels).stream().map(ledger::commitment)
                                .flatMap(Optional::stream)).toList());
    }

    /** The UTXOs of the last round's orders, as far as no block has spent them. */
    public List<FeeInput> kept() {
        return ordered.stream().flatMap(order -> order.utxos().stream()).filter(wallet.get()::contains).toList();
    }

    /** A new owner of the wallet has heard of no channel yet. */
    public void restart() {
        lists.clear();
    }

    /** As a hub's Sweeper does with a list that is not repeated. */
    public void expire(ChannelRef channel) {
        lists.remove(channel);
        ordered = ordered.stream().filter(order -> !order.channel().equals(channel)).toList();
    }
}
