package lnhub.ops.api;

import io.grpc.stub.StreamObserver;
import java.util.Optional;
import lnhub.actors.api.NodeNews;
import lnhub.actors.api.WalletApi;
import lnhub.ops.lnrpc.ChannelEventSubscription;
import lnhub.ops.lnrpc.ChannelEventUpdate;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.GraphTopologySubscription;
import lnhub.ops.lnrpc.GraphTopologyUpdate;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.PeerEvent;
import lnhub.ops.lnrpc.PeerEventSubscription;
import lnhub.ops.lnrpc.Transaction;

/** What of lnd's main service is told as it happens. */
abstract class LightningStreams extends LightningGrpc.LightningImplBase {
    private final NodeNews news;
    private final OpenStreams streams;

    LightningStreams(NodeNews news, OpenStreams streams) {
        this.news = news;
        this.streams = streams;
    }

    @Override
    public void subscribePeerEvents(PeerEventSubscription request, StreamObserver<PeerEvent> caller) {
        streams.<NodeNews.PeerEvent, PeerEvent>open(caller, news::peers,
                event -> Optional.of(NewsMessages.peer(event)));
    }

    @Override
    public void subscribeChannelEvents(ChannelEventSubscription request, StreamObserver<ChannelEventUpdate> caller) {
        streams.<NodeNews.ChannelEvent, ChannelEventUpdate>open(caller, news::channels,
                event -> Optional.of(NewsMessages.channel(event)));
    }

    @Override
    public void subscribeChannelGraph(GraphTopologySubscription request, StreamObserver<GraphTopologyUpdate> caller) {
        streams.<NodeNews.GraphChange, GraphTopologyUpdate>open(caller, news::graph,
                change -> Optional.of(NewsMessages.graph(change)));
    }

    @Override
    public void subscribeInvoices(InvoiceSubscription request, StreamObserver<Invoice> caller) {
        streams.<lnhub.actors.api.NodeApi.Invoice, Invoice>open(caller, updates -> {
            Requests.refuse(request);
            return news.invoices(request.getAddIndex(), request.getSettleIndex(), updates);
        }, invoice -> Optional.of(InvoiceMessages.invoice(invoice)));
    }

    /** lnd takes the request of another call here, and ignores it. */
    @Override
    public void subscribeTransactions(GetTransactionsRequest request, StreamObserver<Transaction> caller) {
        streams.<WalletApi.Transaction, Transaction>open(caller, updates -> {
            Requests.refuse(request, "start_height", "end_height", "index_offset", "max_transactions");
            WalletMessages.checkAccount(request.getAccount());
            return news.transactions(updates);
        }, transaction -> Optional.of(TransactionMessages.transaction(transaction)));
    }
}
