package lnhub.actors.rpc;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import lnhub.actors.api.HtlcEvent;
import lnhub.actors.api.NodeApi.CloseKind;
import lnhub.actors.api.NodeApi.ClosedChannel;
import lnhub.actors.api.NodeApi.Invoice;
import lnhub.actors.api.NodeApi.Payment;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.actors.api.NodeNews;
import lnhub.actors.api.WalletApi;
import lnhub.actors.directory.ClosingTransactions;
import lnhub.actors.directory.ShownChannel;
import lnhub.actors.news.ChannelNews;
import lnhub.actors.news.Source;
import lnhub.actors.services.ApiServices;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.units.Bytes32;

/** What the node's processes tell each other, in the words of the API. */
final class NewsCalls implements NodeNews {
    private final ApiServices services;
    private final Source<GraphChange> graph;
    private final Source<HtlcEvent> htlcs;
    private final WalletQueries wallet;

    NewsCalls(ApiServices services, GraphQueries queries, WalletQueries wallet) {
        this.services = services;
        this.graph = new GraphChanges(services, queries);
        this.htlcs = new HtlcEvents(services.channels().all(), services.news().htlcs());
        this.wallet = wallet;
    }

    private static <T, R> Subscription follow(Source<T> source, Function<T, R> as, Updates<R> updates) {
        return source.map(as).listen(updates::next)::run;
    }

    @Override
    public Subscription blocks(Optional<BestBlock> known, Updates<BestBlock> updates) {
        return BlockStream.start(services, known, updates);
    }

    @Override
    public Subscription channels(Updates<ChannelEvent> updates) {
        // lnd has no event for a candidate of a splice.
        Source<ChannelNews> shown = listener -> services.news().channels().listen(news -> {
            if (!(news instanceof ChannelNews.Splicing)) {
                listener.accept(news);
            }
        });
        return follow(shown, this::event, updates);
    }

    @Override
    public Subscription peers(Updates<PeerEvent> updates) {
        return follow(services.news().peers(), peer -> new PeerEvent(peer.nodeId(), peer.online()), updates);
    }

    @Override
    public Subscription invoices(long added, long settled, Updates<Invoice> updates) {
        return InvoicesStream.start(services, added, settled, updates);
    }

    @Override
    public Subscription htlcs(Updates<HtlcEvent> updates) {
        updates.next(HtlcEvent.SUBSCRIBED);
        return follow(htlcs, Function.identity(), updates);
    }

    @Override
    public Subscription transactions(Updates<WalletApi.Transaction> updates) {
        return TransactionStream.start(services, wallet, updates);
    }

    @Override
    public Subscription invoice(Bytes32 paymentHash, Updates<Invoice> updates) {
        return InvoiceStream.start(services, paymentHash, updates);
    }

    @Override
    public Subscription payments(Updates<Payment> updates) {
        return follow(services.news().payments(), Function.identity(), updates);
    }

    @Override
    public Subscription graph(Updates<GraphChange> updates) {
        return follow(graph, Function.identity(), updates);
    }

    private ChannelEvent event(ChannelNews news) {
        return switch (news) {
            case ChannelNews.Pending pending -> new ChannelEvent.Pending(pending.funding());
            case ChannelNews.Opened opened -> new ChannelEvent.Opened(ChannelQueries.channel(opened.channel(),
                    (Normal) opened.channel().state(), Map.of()));
            case ChannelNews.Active active -> new ChannelEvent.Active(active.funding(), active.active());
            case ChannelNews.Closed closed -> new ChannelEvent.Closed(closed(closed.channel()));
            case ChannelNews.Resolved over -> new ChannelEvent.Resolved(over.funding(), over.funded());
            case ChannelNews.Splicing _ -> throw new IllegalArgumentException("a candidate of a splice is no event");
        };
    }

    /** As {@link lnhub.actors.directory.DirectoryLog} will write it down, but that what is not claimed yet is not settled. */
    private ClosedChannel closed(ShownChannel shown) {
        OnChain state = (OnChain) shown.state();
        ChannelParams params = state.funded().params();
        CloseKind kind = ClosingTransactions.expected(state).orElseThrow();
        ClosingTransactions.Spender spender = ClosingTransactions.spender(state).orElseThrow();
        return new ClosedChannel(state.funded().funding().outPoint(), state.funded().routingId(), params.remoteNodeId(),
                state.funded().funding().capacitySat(), spender.transaction().txid(), spender.height(),
                kind != CloseKind.COOPERATIVE ? 0
                        : ClosingTransactions.settledSat(spender.transaction(), state.funded().deliveryScript()),
                kind, params.funder(), state.funded().localShutdownFirst(), services.facts().chainHash(), List.of());
    }
}
