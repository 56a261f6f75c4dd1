package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.CloseKind;
import lnhub.actors.api.NodeApi.ClosedChannel;
import lnhub.actors.api.NodeApi.PaymentStatus;
import lnhub.actors.api.NodeNews;
import lnhub.actors.api.NodeNews.ChannelEvent;
import lnhub.ops.FakeNode;
import lnhub.ops.chainrpc.BlockEpoch;
import lnhub.ops.chainrpc.ChainNotifierGrpc;
import lnhub.ops.invoicesrpc.SubscribeSingleInvoiceRequest;
import lnhub.ops.lnrpc.ChannelEventSubscription;
import lnhub.ops.lnrpc.ChannelEventUpdate;
import lnhub.ops.lnrpc.ChannelEventUpdate.UpdateType;
import lnhub.ops.lnrpc.GraphTopologySubscription;
import lnhub.ops.lnrpc.GraphTopologyUpdate;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.PeerEvent;
import lnhub.ops.lnrpc.PeerEventSubscription;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.TrackPaymentsRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Streams that last until their client leaves, over real gRPC on loopback. */
@Timeout(120)
class OpenStreamsTest extends ApiFixture {
    private void awaitListeners(int count) throws InterruptedException {
        node.news().awaitListeners(count);
    }

    private static void assertStatus(Iterator<?> stream, Status.Code code, String text) {
        assertStatus(stream::hasNext, code, text);
    }

    /** Most tools ask for the height so, and wait for it. */
    @Test
    void theBestBlockIsToldAtOnce() throws Exception {
        var notifier = ChainNotifierGrpc.newBlockingStub(channel);
        Iterator<BlockEpoch> blocks = notifier.registerBlockEpochNtfn(BlockEpoch.getDefaultInstance());
        assertThat(blocks.next()).isEqualTo(BlockEpoch.newBuilder().setHeight(110)
                .setHash(Messages.bytes(FakeNode.HASH)).build());
        awaitListeners(1);
        node.news().tell(new NodeNews.BestBlock(111, FakeNode.SECRET));
        assertThat(blocks.next().getHeight()).isEqualTo(111);
        assertThat(node.news().known).isEmpty();
        notifier.registerBlockEpochNtfn(BlockEpoch.newBuilder().setHeight(7)
                .setHash(Messages.bytes(FakeNode.HASH)).build()).next();
        assertThat(node.news().known).contains(new NodeNews.BestBlock(7, FakeNode.HASH));
        assertStatus(notifier.registerBlockEpochNtfn(BlockEpoch.newBuilder().setHeight(7)
                .setHash(ByteString.copyFromUtf8("x")).build()), Status.Code.INVALID_ARGUMENT, "hash must be 32 bytes");
    }

    @Test
    void channelsAreFollowed() throws Exception {
        Iterator<ChannelEventUpdate> events =
                lightning.subscribeChannelEvents(ChannelEventSubscription.getDefaultInstance());
        awaitListeners(1);
        OutPoint funding = FakeNode.FUNDING;
        List<ChannelEvent> told = List.of(new ChannelEvent.Pending(funding),
                new ChannelEvent.Opened(node.channels().toCompletableFuture().join().getFirst()),
                new ChannelEvent.Active(funding, true), new ChannelEvent.Active(funding, false),
                new ChannelEvent.Closed(new ClosedChannel(funding, Optional.of(FakeNode.SCID), FakeNode.PEER, 50_000,
                        funding.txid(), 120, 0, CloseKind.REMOTE_FORCE, true, Optional.empty(), Bytes32.ZEROES,
                        List.of())),
                new ChannelEvent.Resolved(funding, true), new ChannelEvent.Resolved(funding, false));
        told.forEach(node.news()::tell);
        List<ChannelEventUpdate> heard = new ArrayList<>();
        told.forEach(event -> heard.add(events.next()));
        assertThat(heard).extracting(ChannelEventUpdate::getType).containsExactly(UpdateType.PENDING_OPEN_CHANNEL,
                UpdateType.OPEN_CHANNEL, UpdateType.ACTIVE_CHANNEL, UpdateType.INACTIVE_CHANNEL,
                UpdateType.CLOSED_CHANNEL, UpdateType.FULLY_RESOLVED_CHANNEL, UpdateType.CHANNEL_FUNDING_TIMEOUT);
        assertThat(heard.get(0).getPendingOpenChannel().getTxid()).isEqualTo(Messages.bytes(funding.txid()));
        assertThat(heard.get(1).getOpenChannel().getCapacity()).isEqualTo(1_000_000);
        assertThat(heard.get(4).getClosedChannel().getCloseHeight()).isEqualTo(120);
    }

    @Test
    void peersAreFollowed() throws Exception {
        Iterator<PeerEvent> peers = lightning.subscribePeerEvents(PeerEventSubscription.getDefaultInstance());
        awaitListeners(1);
        node.news().tell(new NodeNews.PeerEvent(FakeNode.PEER, false));
        assertThat(peers.next()).isEqualTo(PeerEvent.newBuilder().setPubKey(FakeNode.PEER.toHex())
                .setType(PeerEvent.EventType.PEER_OFFLINE).build());
    }

    @Test
    void theGraphIsFollowed() throws Exception {
        Iterator<GraphTopologyUpdate> updates =
                lightning.subscribeChannelGraph(GraphTopologySubscription.getDefaultInstance());
        awaitListeners(1);
        NodeApi.Graph graph = node.describeGraph().toCompletableFuture().join();
        node.news().tell(new NodeNews.GraphChange(graph.nodes(),
                List.of(new NodeNews.ChangedPolicy(graph.edges().getFirst(), false)),
                List.of(new NodeNews.SpentChannel(graph.edges().getFirst(), 120))));
        GraphTopologyUpdate update = updates.next();
        assertThat(update.getNodeUpdates(0).getAlias()).isEqualTo("fake");
        assertThat(update.getChannelUpdates(0).getAdvertisingNode()).isEqualTo(FakeNode.ID.toHex());
        assertThat(update.getChannelUpdates(0).getRoutingPolicy().getFeeBaseMsat()).isEqualTo(1_000);
        assertThat(update.getClosedChans(0).getClosedHeight()).isEqualTo(120);
        assertThat(update.getClosedChans(0).getChanPoint()).isEqualTo(Messages.channelPoint(FakeNode.FUNDING));
    }

    @Test
    void invoicesAreFollowed() throws Exception {
        Iterator<Invoice> invoices = lightning.subscribeInvoices(InvoiceSubscription.getDefaultInstance());
        awaitListeners(1);
        Object invoice = node.lookupInvoice(FakeNode.HASH).toCompletableFuture().join();
        node.news().tell(invoice);
        assertThat(invoices.next().getMemo()).isEqualTo("memo");
    }

    @Test
    void onlyTheLastStateOfAPaymentIsToldToWhomThatIsEnough() throws Exception {
        Iterator<Payment> all = router.trackPayments(TrackPaymentsRequest.getDefaultInstance());
        Iterator<Payment> last = router.trackPayments(
                TrackPaymentsRequest.newBuilder().setNoInflightUpdates(true).build());
        awaitListeners(2);
        node.news().tell(FakeNode.payment(PaymentStatus.IN_FLIGHT));
        node.news().tell(FakeNode.payment(PaymentStatus.FAILED));
        assertThat(List.of(all.next().getStatus(), all.next().getStatus()))
                .containsExactly(Payment.PaymentStatus.IN_FLIGHT, Payment.PaymentStatus.FAILED);
        assertThat(last.next().getStatus()).isEqualTo(Payment.PaymentStatus.FAILED);
    }

    @Test
    void aSingleInvoiceIsFollowedUntilItsEnd() throws Exception {
        Iterator<Invoice> updates = invoices.subscribeSingleInvoice(SubscribeSingleInvoiceRequest.newBuilder()
                .setRHash(Messages.bytes(FakeNode.HASH)).build());
        assertThat(updates.next().getState()).isEqualTo(Invoice.InvoiceState.SETTLED);
        assertThat(updates.hasNext()).isFalse();
        Iterator<Invoice> early = invoices.subscribeSingleInvoice(SubscribeSingleInvoiceRequest.newBuilder()
                .setRHash(Messages.bytes(FakeNode.SECRET)).build());
        awaitListeners(1);
        node.news().tell(node.lookupInvoice(FakeNode.HASH).toCompletableFuture().join());
        assertThat(early.next().getMemo()).isEqualTo("memo");
        assertStatus(invoices.subscribeSingleInvoice(SubscribeSingleInvoiceRequest.getDefaultInstance()),
                Status.Code.INVALID_ARGUMENT, "r_hash must be 32 bytes");
    }

    /** A client that subscribes and reads nothing until it is told to. */
    private final class Idle extends ClientCall.Listener<Payment> {
        private final CompletableFuture<Status> ended = new CompletableFuture<>();
        private final ClientCall<TrackPaymentsRequest, Payment> call =
                channel.newCall(RouterGrpc.getTrackPaymentsMethod(), io.grpc.CallOptions.DEFAULT);

        Idle() {
            call.start(this, new Metadata());
            call.sendMessage(TrackPaymentsRequest.getDefaultInstance());
            call.halfClose();
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            ended.complete(status);
        }
    }

    @Test
    void whoDoesNotReadIsEndedAndToldWhy() throws Exception {
        Idle idle = new Idle();
        awaitListeners(1);
        int told = 0;
        while (node.news().listeners() > 0) {
            node.news().tell(FakeNode.payment(PaymentStatus.SUCCEEDED));
            told++;
        }
        // Beside what waits here the connection itself takes some.
        assertThat(told).isBetween(100, 10_000);
        idle.call.request(Integer.MAX_VALUE);
        Status status = idle.ended.get(60, TimeUnit.SECONDS);
        assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(status.getDescription()).contains("updates were not read");
    }

    @Test
    void aClientHasOnlySoManyStreamsAndGetsThemBack() throws Exception {
        List<Idle> idle = new ArrayList<>();
        for (int i = 0; i < OpenStreams.MAX_PER_CLIENT; i++) {
            idle.add(new Idle());
        }
        awaitListeners(OpenStreams.MAX_PER_CLIENT);
        Status status = new Idle().ended.get(60, TimeUnit.SECONDS);
        assertThat(status.getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        assertThat(status.getDescription()).contains("you have 64 streams open");
        idle.getFirst().call.cancel("enough", null);
        awaitListeners(OpenStreams.MAX_PER_CLIENT - 1);
        while (!isTakenIn()) {
            // The place is given back right after the listener has gone: the next may still come too early.
            continue;
        }
        awaitListeners(OpenStreams.MAX_PER_CLIENT);
    }

    /** By a stream that begins with an answer. */
    private boolean isTakenIn() {
        Iterator<BlockEpoch> blocks = ChainNotifierGrpc.newBlockingStub(channel)
                .registerBlockEpochNtfn(BlockEpoch.getDefaultInstance());
        try {
            return blocks.hasNext();
        } catch (StatusRuntimeException refused) {
            assertThat(refused.getStatus().getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            return false;
        }
    }
}
