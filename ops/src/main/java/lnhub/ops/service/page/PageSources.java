package lnhub.ops.service.page;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.books.BookCalls;
import lnhub.actors.chain.WalletBalance;
import lnhub.actors.directory.NodeMember;
import lnhub.actors.fees.FeeCalls;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.Reputations;
import lnhub.actors.rpc.ChannelLives;
import lnhub.actors.rpc.ChannelQueries;
import lnhub.actors.rpc.GraphQueries.Edge;
import lnhub.actors.rpc.HistoryQueries.Failures;
import lnhub.actors.rpc.HistoryQueries.Forward;
import lnhub.actors.rpc.NodeInfo;
import lnhub.actors.rpc.PolicyCalls.FeeRates;
import lnhub.actors.signer.RemoteSigner;
import lnhub.actors.tower.TowerCalls;
import lnhub.persistence.tables.BookSums;
import lnhub.persistence.tables.ChannelClosings;
import lnhub.persistence.tables.FeeHistory;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Totals;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;

/** The queries that the status page needs. */
public record PageSources(Node node, Graph graph, Forwards forwards, Books books, Fees fees, Lives lives) {
    public record Node(Supplier<CompletionStage<NodeInfo>> info, Supplier<CompletionStage<List<NodeMember>>> members,
            Supplier<CompletionStage<WalletBalance>> wallet,
            Supplier<CompletionStage<ChannelQueries.LiveChannels>> channels,
            Supplier<CompletionStage<TowerCalls.Stats>> towers, Optional<RemoteSigner> signer,
            Reputations reputations, Supplier<List<String>> deadProcesses) {
    }

    /** @param edge by its funding output */
    public record Graph(Function<Set<ShortChannelId>, Map<ShortChannelId, String>> peerAliases,
            Function<PublicKey, Optional<String>> alias, Supplier<Map<ShortChannelId, FeeRates>> feeRates,
            Function<OutPoint, Optional<Edge>> edge) {
    }

    public record Forwards(Function<Updates<HtlcEvent>, Subscription> htlcEvents,
            IntFunction<CompletionStage<List<Forward>>> latest,
            Supplier<CompletionStage<List<Failures>>> failures) {
    }

    public record Books(BiFunction<Optional<LocalDate>, Optional<LocalDate>, CompletionStage<BookCalls.Report>> report,
            Function<List<LocalDate>, CompletionStage<List<Totals>>> totalsSince, Days days) {
    }

    public interface Days {
        CompletionStage<List<BookSums.Day>> of(Set<Account> accounts, LocalDate from, LocalDate to);
    }

    public record Fees(Supplier<CompletionStage<FeeCalls.Overview>> overview,
            Function<ShortChannelId, CompletionStage<List<FeeHistory.Sample>>> samples) {
    }

    public record Lives(Function<ChannelRef, CompletionStage<ChannelLives.Life>> of,
            Supplier<CompletionStage<Map<ChannelRef, List<ShortChannelId>>>> formerIds,
            Supplier<CompletionStage<List<ChannelClosings.Closing>>> breaches) {
    }
}
