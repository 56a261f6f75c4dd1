package lnhub.actors.rpc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import lnhub.actors.directory.CloseKind;
import lnhub.actors.services.ApiServices;
import lnhub.persistence.tables.BookSource;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Entry;
import lnhub.protocol.books.Movement;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** What the tables have of channels' transactions, also after a channel has ended. */
public record ChannelLives(ApiServices services) {
    private static final int MOST_STEPS = 100;
    private static final int MOST_BREACHES = 10;
    /** A week. */
    private static final int BREACH_BLOCKS = 1_008;

    /**
     * A transaction.
     *
     * @param kind an opening, a splice, the close or a sweep
     * @param output the first of the channel's that it creates (an opening) or spends
     * @param transferMsat into the channel
     * @param feeMsat the channel's share, whether it or the wallet has paid
     */
    public record Step(Movement.Kind kind, Bytes32 txid, OutPoint output, int height, long transferMsat, long feeMsat) {
    }

    /** @param steps the latest that have confirmed, in their order @param cause of our own force close */
    public record Life(List<Step> steps, Optional<ChannelClosings.Closing> closing, Optional<String> cause) {
        public static final Life UNKNOWN = new Life(List.of(), Optional.empty(), Optional.empty());
    }

    public CompletionStage<Life> of(ChannelRef channel) {
        return services.tables().ask(() -> {
            ChannelClosings closings = services.tables().closings();
            return new Life(steps(channel), closings.get(channel.toHex()), closings.cause(channel.toHex()));
        });
    }

    private List<Step> steps(ChannelRef channel) throws SQLException {
        List<List<Movement>> transactions = List.copyOf(services.tables().books().movements().of(channel).stream()
                .filter(movement -> movement.height() > 0 && movement.kind() != Movement.Kind.PUSH
                        && movement.kind() != Movement.Kind.ANCHOR)
                .sorted(Comparator.comparingInt(Movement::height).thenComparing(Movement::kind))
                .collect(Collectors.groupingBy(Movement::txid, LinkedHashMap::new, Collectors.toList())).values());
        List<Step> steps = new ArrayList<>();
        for (List<Movement> parts : transactions.subList(Math.max(0, transactions.size() - MOST_STEPS),
                transactions.size())) {
            Movement first = parts.getFirst();
            long feeMsat = services.tables().books().entries()
                    .of(BookSource.of(BookSource.Kind.TRANSACTION, first.txid())).stream()
                    .filter(entry -> entry.about().equals(Account.of(channel))).mapToLong(Entry::costMsat).sum();
            steps.add(new Step(first.kind(), first.txid(), first.output(), first.height(),
                    parts.stream().mapToLong(Movement::transferMsat).sum(), feeMsat));
        }
        return steps;
    }

    /** What channels were called before their splices. */
    public CompletionStage<Map<ChannelRef, List<ShortChannelId>>> formerIds() {
        return services.tables().ask(services.tables().books().channels()::formerIds);
    }

    /** The channels that a breach has ended in the last week. */
    public CompletionStage<List<ChannelClosings.Closing>> breaches() {
        int from = services.chain().view().height() - BREACH_BLOCKS;
        return services.tables().ask(() -> services.tables().closings().endedSince(CloseKind.BREACH.name(), from,
                MOST_BREACHES));
    }
}
