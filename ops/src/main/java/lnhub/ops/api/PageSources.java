package lnhub.ops.api;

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
import lnhub.actors.api.BooksApi;
import lnhub.actors.api.FeeApi;
import lnhub.actors.api.HtlcEvent;
import lnhub.actors.api.NetworkApi;
import lnhub.actors.api.NodeApi.Channel;
import lnhub.actors.api.NodeApi.Forward;
import lnhub.actors.api.NodeApi.GraphEdge;
import lnhub.actors.api.NodeApi.NodeInfo;
import lnhub.actors.api.NodeApi.PendingChannel;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.actors.api.NodeApi.WalletBalance;
import lnhub.actors.api.NodeMember;
import lnhub.actors.api.RecentForwardsApi;
import lnhub.actors.api.TowerApi;
import lnhub.protocol.books.Account;
import lnhub.protocol.books.Totals;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.ShortChannelId;

/** The queries that the status page needs. */
record PageSources(Node node, Graph graph, Forwards forwards, Books books, Fees fees) {
    record Node(Supplier<CompletionStage<NodeInfo>> info, Supplier<CompletionStage<List<NodeMember>>> members,
            Supplier<CompletionStage<WalletBalance>> wallet, Supplier<CompletionStage<List<Channel>>> channels,
            Supplier<CompletionStage<List<PendingChannel>>> pending, Supplier<CompletionStage<TowerApi.Stats>> towers) {
    }

    /** @param edge by its funding output; refuses if the channel is unknown */
    record Graph(Function<Set<ShortChannelId>, Map<ShortChannelId, String>> peerAliases,
            Supplier<Map<ShortChannelId, NetworkApi.FeeRates>> feeRates,
            Function<OutPoint, CompletionStage<GraphEdge>> edge) {
    }

    record Forwards(Function<Updates<HtlcEvent>, Subscription> htlcEvents,
            IntFunction<CompletionStage<List<Forward>>> latest,
            Supplier<CompletionStage<List<RecentForwardsApi.Failures>>> failures) {
    }

    record Books(BiFunction<Optional<LocalDate>, Optional<LocalDate>, CompletionStage<BooksApi.Report>> report,
            Function<List<LocalDate>, CompletionStage<List<Totals>>> totalsSince, Days days) {
    }

    interface Days {
        CompletionStage<List<BooksApi.Day>> of(Set<Account> accounts, LocalDate from, LocalDate to);
    }

    record Fees(Supplier<CompletionStage<FeeApi.Overview>> overview,
            Function<ShortChannelId, CompletionStage<List<FeeApi.Sample>>> samples) {
    }
}
