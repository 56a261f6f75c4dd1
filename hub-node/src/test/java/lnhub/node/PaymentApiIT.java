package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.config.Networks;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.OffersGrpc;
import lnhub.ops.invoicesrpc.AddHoldInvoiceRequest;
import lnhub.ops.invoicesrpc.AddHoldInvoiceResp;
import lnhub.ops.invoicesrpc.CancelInvoiceMsg;
import lnhub.ops.invoicesrpc.CreateOfferResponse;
import lnhub.ops.invoicesrpc.DecodeOfferResponse;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.invoicesrpc.LookupInvoiceMsg;
import lnhub.ops.invoicesrpc.LookupModifier;
import lnhub.ops.invoicesrpc.Offer;
import lnhub.ops.invoicesrpc.SettleInvoiceMsg;
import lnhub.ops.invoicesrpc.SubscribeSingleInvoiceRequest;
import lnhub.ops.lnrpc.AddInvoiceResponse;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.ChannelEdge;
import lnhub.ops.lnrpc.ChannelGraphRequest;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.DeleteAllPaymentsRequest;
import lnhub.ops.lnrpc.DeletePaymentRequest;
import lnhub.ops.lnrpc.EdgeLocator;
import lnhub.ops.lnrpc.Failure.FailureCode;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.HTLCAttempt;
import lnhub.ops.lnrpc.Hop;
import lnhub.ops.lnrpc.HopHint;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.Invoice.InvoiceState;
import lnhub.ops.lnrpc.InvoiceHTLC;
import lnhub.ops.lnrpc.InvoiceHTLCState;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListPaymentsResponse;
import lnhub.ops.lnrpc.NodePair;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.Payment.PaymentStatus;
import lnhub.ops.lnrpc.PaymentFailureReason;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import lnhub.ops.lnrpc.Route;
import lnhub.ops.lnrpc.RouteHint;
import lnhub.ops.routerrpc.BuildRouteRequest;
import lnhub.ops.routerrpc.ChanStatusAction;
import lnhub.ops.routerrpc.GetMissionControlConfigRequest;
import lnhub.ops.routerrpc.MissionControlConfig;
import lnhub.ops.routerrpc.PairData;
import lnhub.ops.routerrpc.PairHistory;
import lnhub.ops.routerrpc.QueryMissionControlRequest;
import lnhub.ops.routerrpc.QueryProbabilityRequest;
import lnhub.ops.routerrpc.ResetMissionControlRequest;
import lnhub.ops.routerrpc.RouteFeeRequest;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.ops.routerrpc.SendToRouteRequest;
import lnhub.ops.routerrpc.SetMissionControlConfigRequest;
import lnhub.ops.routerrpc.UpdateChanStatusRequest;
import lnhub.ops.routerrpc.XImportMissionControlRequest;
import lnhub.protocol.crypto.Hashes;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The RPCs for invoices, payments, routes and mission control. Alice and Bob each have a channel with the hub. */
@Tag("ci")
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class PaymentApiIT {
    private static final long AMOUNT_MSAT = 1_000_000;
    /** The hub's default policy for that amount. */
    private static final long FEE_MSAT = 1_100;
    private static final int DELTA = 80;
    private static final long KEYSEND = 5_482_373_484L;
    private static final long CUSTOM = 65_537;
    private static final String INVALID = "INVALID_ARGUMENT";

    private TestNetwork network;
    private Node alice;
    private Node hub;
    private Node bob;
    private RouteHint toBob;

    private record Node(String id, Cli cli, NodeClient client, LightningGrpc.LightningBlockingStub lightning,
            RouterGrpc.RouterBlockingStub router, InvoicesGrpc.InvoicesBlockingStub invoices) {
        static Node of(HubNode node) {
            NodeClient client = node.client();
            return new Node(node.nodeId().toHex(), new Cli(node), client, client.lightning(), client.router(),
                    InvoicesGrpc.newBlockingStub(client.lightning().getChannel()));
        }

        ByteString key() {
            return ByteString.fromHex(id);
        }

        Channel channel() {
            return lightning.listChannels(ListChannelsRequest.getDefaultInstance()).getChannels(0);
        }

        Optional<ChannelEdge> edge() {
            long channel = channel().getChanId();
            return lightning.describeGraph(ChannelGraphRequest.getDefaultInstance()).getEdgesList().stream()
                    .filter(edge -> edge.getChannelId() == channel && edge.hasNode1Policy() && edge.hasNode2Policy())
                    .findAny();
        }

        AddInvoiceResponse invoice(RouteHint... hints) {
            return lightning.addInvoice(Invoice.newBuilder().setValueMsat(AMOUNT_MSAT).addAllRouteHints(List.of(hints))
                    .build());
        }

        /** Waits until its HTLCs are final, which is after the payer has the preimage. */
        Invoice settled(ByteString hash) {
            return Await.value("the invoice to be settled", () -> Optional.of(invoices.lookupInvoiceV2(
                    LookupInvoiceMsg.newBuilder().setPaymentHash(hash).build())).filter(Invoice::getSettled));
        }

        Payment pay(SendPaymentRequest.Builder request) {
            return last(router.sendPaymentV2(request.build()));
        }
    }

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        network = new TestNetwork(folder);
        HubBetween nodes = HubBetween.start(network);
        nodes.openChannels(network);
        alice = Node.of(nodes.alice());
        hub = Node.of(nodes.hub());
        bob = Node.of(nodes.bob());
        toBob = RouteHint.newBuilder().addHopHints(HopHint.newBuilder().setNodeId(hub.id)
                .setChanId(bob.channel().getChanId()).setFeeBaseMsat(1_000).setFeeProportionalMillionths(100)
                .setCltvExpiryDelta(DELTA)).build();
    }

    @AfterAll
    void stop() {
        List.of(alice, hub, bob).forEach(node -> node.client.close());
        network.close();
    }

    private static ByteString random32() {
        byte[] bytes = new byte[32];
        new SecureRandom().nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    private static ByteString sha256(ByteString preimage) {
        return ByteString.copyFrom(Hashes.sha256(preimage.toByteArray()).toArray());
    }

    private static <T> T last(Iterator<T> stream) {
        List<T> all = new ArrayList<>();
        stream.forEachRemaining(all::add);
        return all.getLast();
    }

    private static SendPaymentRequest.Builder paying(String paymentRequest) {
        return SendPaymentRequest.newBuilder().setPaymentRequest(paymentRequest).setFeeLimitMsat(FEE_MSAT);
    }

    @Test
    void aPaidInvoiceShowsItsHtlcInLookupsAndLists() {
        AddInvoiceResponse added = bob.invoice(toBob);
        ByteString record = ByteString.fromHex("cafe");
        Payment paid = alice.pay(paying(added.getPaymentRequest()).putDestCustomRecords(CUSTOM, record));
        Invoice invoice = bob.settled(added.getRHash());

        assertThat(paid.getFeeMsat()).isEqualTo(FEE_MSAT);
        assertThat(paid.getHtlcs(0).getRoute().getHopsList()).extracting(Hop::getAmtToForwardMsat, Hop::getFeeMsat)
                .containsExactly(tuple(AMOUNT_MSAT, FEE_MSAT), tuple(AMOUNT_MSAT, 0L));
        assertThat(ByteString.fromHex(paid.getPaymentPreimage())).isEqualTo(invoice.getRPreimage());
        assertThat(invoice.getSettleIndex()).isPositive();
        InvoiceHTLC htlc = invoice.getHtlcs(0);
        assertThat(htlc.getAcceptTime()).isBetween(invoice.getCreationDate(), htlc.getResolveTime());
        assertThat(htlc.toBuilder().clearHtlcIndex().clearAcceptTime().clearResolveTime().build()).isEqualTo(
                InvoiceHTLC.newBuilder().setChanId(bob.channel().getChanId()).setAmtMsat(AMOUNT_MSAT)
                        .setMppTotalAmtMsat(AMOUNT_MSAT).setAcceptHeight(network.height())
                        .setExpiryHeight(paid.getHtlcs(0).getRoute().getHops(1).getExpiry())
                        .setState(InvoiceHTLCState.SETTLED).putCustomRecords(CUSTOM, record).build());
        assertThat(bob.invoices.lookupInvoiceV2(LookupInvoiceMsg.newBuilder().setPaymentAddr(added.getPaymentAddr())
                .setLookupModifier(LookupModifier.HTLC_SET_BLANK).build())).isEqualTo(invoice);

        long open = bob.invoice().getAddIndex();
        var page = ListInvoiceRequest.newBuilder().setIndexOffset(added.getAddIndex() - 1).setNumMaxInvoices(1);
        assertThat(bob.lightning.listInvoices(page.build())).satisfies(listed -> {
            assertThat(listed.getInvoicesList()).containsExactly(invoice);
            assertThat(listed.getFirstIndexOffset()).isEqualTo(added.getAddIndex());
        });
        assertThat(bob.lightning.listInvoices(page.setPendingOnly(true).build()).getLastIndexOffset()).isEqualTo(open);
    }

    @Test
    void subscribeInvoicesReplaysFromTheAddIndexOrTheSettleIndex() {
        bob.invoice();
        List<Invoice> paid = Stream.generate(bob::invoice).limit(2).map(added -> {
            hub.pay(paying(added.getPaymentRequest()));
            return bob.settled(added.getRHash());
        }).toList();
        long open = bob.invoice().getAddIndex();

        assertThat(bob.lightning.subscribeInvoices(InvoiceSubscription.newBuilder().setAddIndex(open - 1).build())
                .next().getAddIndex()).isEqualTo(open);
        assertThat(bob.lightning.subscribeInvoices(InvoiceSubscription.newBuilder()
                .setSettleIndex(paid.getFirst().getSettleIndex()).build()).next()).isEqualTo(paid.getLast());
    }

    /** ln-service tells the refusals apart by lnd's words. */
    @Test
    void aHoldInvoiceWaitsForItsPreimage() {
        ByteString preimage = random32();
        SettleInvoiceMsg settle = SettleInvoiceMsg.newBuilder().setPreimage(preimage).build();
        AddHoldInvoiceResp added = bob.invoices.addHoldInvoice(AddHoldInvoiceRequest.newBuilder()
                .setHash(sha256(preimage)).setValueMsat(5_001).setMemo("swap").setExpiry(600).setCltvExpiry(144)
                .build());
        Iterator<Invoice> states = bob.invoices.subscribeSingleInvoice(
                SubscribeSingleInvoiceRequest.newBuilder().setRHash(sha256(preimage)).build());
        assertThat(states.next()).extracting(Invoice::getState, Invoice::getValueMsat, Invoice::getMemo,
                Invoice::getExpiry, Invoice::getCltvExpiry, Invoice::getRPreimage, Invoice::getAddIndex,
                Invoice::getPaymentAddr).containsExactly(InvoiceState.OPEN, 5_001L, "swap", 600L, 144L,
                        ByteString.EMPTY, added.getAddIndex(), added.getPaymentAddr());
        assertThatThrownBy(() -> bob.invoices.settleInvoice(settle))
                .hasMessage("FAILED_PRECONDITION: invoice still open");

        Iterator<Payment> payment = hub.router.sendPaymentV2(paying(added.getPaymentRequest()).build());
        assertThat(states.next().getState()).isEqualTo(InvoiceState.ACCEPTED);
        bob.invoices.settleInvoice(settle);
        assertThat(last(payment).getStatus()).isEqualTo(PaymentStatus.SUCCEEDED);
        assertThat(last(states).getState()).isEqualTo(InvoiceState.SETTLED);
    }

    @Test
    void paymentsAreListedByPagesAndDeleted() {
        AddInvoiceResponse canceled = hub.invoice();
        hub.invoices.cancelInvoice(CancelInvoiceMsg.newBuilder().setPaymentHash(canceled.getRHash()).build());
        // Bob pays in no other test.
        Payment first = bob.pay(paying(hub.invoice().getPaymentRequest()));
        Payment failed = bob.pay(paying(canceled.getPaymentRequest()));
        Payment third = bob.pay(paying(hub.invoice().getPaymentRequest()));
        assertThat(failed.getFailureReason()).isEqualTo(PaymentFailureReason.FAILURE_REASON_INCORRECT_PAYMENT_DETAILS);
        assertThat(failed.getHtlcs(0).getFailure().getCode())
                .isEqualTo(FailureCode.INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS);

        assertThat(listed("").getPaymentsList()).containsExactly(first, third);
        // ln-service sends limits of any size.
        assertThat(listed("include_incomplete: true reversed: true index_offset: 3 max_payments: 1099511627776"
                + " count_total_payments: true")).isEqualTo(ListPaymentsResponse.newBuilder().addPayments(first)
                        .addPayments(failed).setFirstIndexOffset(1).setLastIndexOffset(2).setTotalNumPayments(3)
                        .build());
        assertThat(listed("max_payments: 1 creation_date_end: " + first.getCreationDate()).getPaymentsList())
                .containsExactly(first);
        assertThat(listed("creation_date_start: " + (third.getCreationDate() + 1)).getPaymentsList()).isEmpty();
        assertThat(listed("omit_hops: true").getPayments(0).getHtlcs(0).getRoute())
                .isEqualTo(first.getHtlcs(0).getRoute().toBuilder().clearHops().build());

        assertThat(bob.lightning.deleteAllPayments(DeleteAllPaymentsRequest.newBuilder().setFailedPaymentsOnly(true)
                .build()).getStatus()).isEqualTo("1 payments deleted, failed_htlcs_only=false");
        assertThat(bob.lightning.deletePayment(DeletePaymentRequest.newBuilder()
                .setPaymentHash(ByteString.fromHex(first.getPaymentHash())).build()).getStatus())
                .isEqualTo("payment deleted");
        assertThat(listed("include_incomplete: true").getPaymentsList()).containsExactly(third);
    }

    private ListPaymentsResponse listed(String request) {
        return call(bob, LightningGrpc.getListPaymentsMethod(), request);
    }

    /** Clients name no final_cltv_delta for a keysend, and LDK accepts none with fewer than 41 blocks. */
    @Test
    void aKeysendLeavesEnoughBlocksByDefault() {
        ByteString preimage = random32();
        alice.pay(SendPaymentRequest.newBuilder().setDest(hub.key()).setAmt(1_000).setPaymentHash(sha256(preimage))
                .putDestCustomRecords(KEYSEND, preimage));

        Invoice received = hub.settled(sha256(preimage));
        assertThat(received.getIsKeysend()).isTrue();
        assertThat(received.getHtlcs(0).getExpiryHeight() - network.height()).isGreaterThanOrEqualTo(41);
    }

    /** Some clients cannot read a stream of one message, and lnd's send "no limit" as the largest number. */
    @Test
    void aPaymentIsInFlightBeforeItFails() {
        List<Payment> updates = new ArrayList<>();
        alice.router.sendPaymentV2(paying(bob.invoice(toBob).getPaymentRequest()).setFeeLimitMsat(1)
                .setCltvLimit(Integer.MAX_VALUE).setMaxParts(1_000).build()).forEachRemaining(updates::add);

        assertThat(updates.getFirst()).extracting(Payment::getStatus, Payment::getFailureReason)
                .containsExactly(PaymentStatus.IN_FLIGHT, PaymentFailureReason.FAILURE_REASON_NONE);
        assertThat(updates.getLast().getFailureReason()).isEqualTo(PaymentFailureReason.FAILURE_REASON_NO_ROUTE);
    }

    @Test
    void anOfferIsCreatedDisabledAndEnabledByLndsRpcs() {
        long expiry = Instant.now().getEpochSecond() + 3_600;
        // Until then its invoices would have paths that begin at the hub.
        Await.value("bob's channel in his graph", bob::edge);
        CreateOfferResponse created = call(bob, InvoicesGrpc.getCreateOfferMethod(),
                "description: 'tea' amount_msat: 5000 quantity_max: 0 public_node_id: true absolute_expiry: " + expiry);
        String text = "offer: '" + created.getOffer() + "'";
        String hash = "offer_hash: '" + TextFormat.escapeBytes(created.getOfferHash()) + "'";
        assertThat(call(hub, InvoicesGrpc.getDecodeOfferMethod(), text).toBuilder().clearOfferPaths().build())
                .isEqualTo(DecodeOfferResponse.newBuilder().setOfferHash(created.getOfferHash()).setDescription("tea")
                        .setAmount(5_000).setQuantityMax(0).setAbsoluteExpiry(expiry).setOfferIssuerId(bob.key())
                        .addChains(Networks.REGTEST.chainHash().toHex()).build());
        String invoice = call(hub, OffersGrpc.getFetchInvoiceMethod(), text + " quantity: 3").getInvoice();

        call(bob, InvoicesGrpc.getDisableOfferMethod(), hash);
        assertThat(call(bob, InvoicesGrpc.getListOffersMethod(), "num_max_offers: 5000").getOffersList())
                .extracting(Offer::getOffer, Offer::getDisabled).containsExactly(tuple(created.getOffer(), true));
        assertThatThrownBy(() -> call(hub, OffersGrpc.getFetchInvoiceMethod(), text)).hasMessageContaining("disabled");
        assertThat(hub.pay(paying(invoice)).getStatus()).isEqualTo(PaymentStatus.FAILED);

        bob.cli.ask("enableoffer " + HexFormat.of().formatHex(created.getOfferHash().toByteArray()));
        assertThat(hub.pay(paying(invoice))).extracting(Payment::getStatus, Payment::getValueMsat)
                .containsExactly(PaymentStatus.SUCCEEDED, 15_000L);

        String next = bob.cli.ask("createoffer --public_node_id --expiry 1h30m").path("offer").asText();
        long first = call(bob, InvoicesGrpc.getListOffersMethod(), "num_max_offers: 1").getLastIndexOffset();
        assertThat(call(bob, InvoicesGrpc.getListOffersMethod(), "index_offset: " + first).getOffersList())
                .extracting(Offer::getOffer).containsExactly(next);
    }

    @Test
    void aRoutesSuccessProbabilityFollowsMissionControl() {
        QueryRoutesRequest request = routeToBob().setUseMissionControl(true).build();
        alice.router.resetMissionControl(ResetMissionControlRequest.getDefaultInstance());
        assertThat(alice.lightning.queryRoutes(routeToBob().build()).getSuccessProb()).isOne();
        assertThat(alice.lightning.queryRoutes(request).getSuccessProb()).isEqualTo(0.95 * 0.6);

        alice.pay(paying(bob.invoice(toBob).getPaymentRequest()));

        Await.until("the success to count", () -> alice.lightning.queryRoutes(request).getSuccessProb() == 0.95 * 0.95);
    }

    @Test
    void aPairThatHasJustFailedOrIsIgnoredGivesNoRoute() {
        alice.router.xImportMissionControl(XImportMissionControlRequest.newBuilder().setForce(true)
                .addPairs(PairHistory.newBuilder().setNodeFrom(hub.key()).setNodeTo(bob.key()).setHistory(PairData
                        .newBuilder().setFailTime(Instant.now().getEpochSecond()).setFailAmtMsat(AMOUNT_MSAT)))
                .build());
        try {
            assertThat(alice.lightning.queryRoutes(routeToBob().build()).getRoutesList()).hasSize(1);
            assertThatThrownBy(() -> alice.lightning.queryRoutes(routeToBob().setUseMissionControl(true).build()))
                    .hasMessageContaining("unable to find a path to destination");
            assertThatThrownBy(() -> alice.lightning.queryRoutes(routeToBob()
                    .addIgnoredPairs(NodePair.newBuilder().setFrom(hub.key()).setTo(bob.key())).build()))
                    .hasMessageContaining("unable to find a path to destination");
        } finally {
            alice.router.resetMissionControl(ResetMissionControlRequest.getDefaultInstance());
        }
    }

    private QueryRoutesRequest.Builder routeToBob() {
        return QueryRoutesRequest.newBuilder().setPubKey(bob.id).setAmtMsat(AMOUNT_MSAT).addRouteHints(toBob);
    }

    /** "bos send" asks for a route with the records for the destination, and sends it back unchanged. */
    @Test
    void aQueriedRouteCanBeSentAsItIs() {
        ByteString preimage = random32();
        long first = alice.channel().getChanId();
        Route route = alice.lightning.queryRoutes(routeToBob().putDestCustomRecords(KEYSEND, preimage)
                .setLastHopPubkey(hub.key()).addOutgoingChanIds(first).setCltvLimit(2 * DELTA).build()).getRoutes(0);
        assertThat(route.getTotalAmtMsat()).isEqualTo(AMOUNT_MSAT + FEE_MSAT);
        assertThat(route.getTotalTimeLock()).isEqualTo(network.height() + 2 * DELTA);
        assertThat(route.getHopsList()).extracting(Hop::getCustomRecordsMap)
                .containsExactly(Map.of(), Map.of(KEYSEND, preimage));

        SendToRouteRequest send = SendToRouteRequest.newBuilder().setPaymentHash(sha256(preimage)).setRoute(route)
                .build();
        HTLCAttempt attempt = alice.router.sendToRouteV2(send);
        assertThat(attempt.getStatus()).isEqualTo(HTLCAttempt.HTLCStatus.SUCCEEDED);
        assertThat(attempt.getPreimage()).isEqualTo(preimage);
        assertThat(attempt.getRoute().getTotalFeesMsat()).isEqualTo(FEE_MSAT);
        assertThatThrownBy(() -> alice.router.sendToRouteV2(send))
                .hasMessage("ALREADY_EXISTS: invoice is already paid");

        ForwardingHistoryRequest named = ForwardingHistoryRequest.newBuilder().setPeerAliasLookup(true).build();
        Await.until("the forward with its peers' aliases", () -> hub.lightning.forwardingHistory(named)
                .getForwardingEventsList().stream().anyMatch(forward -> forward.getPeerAliasIn().equals("alice")
                        && forward.getPeerAliasOut().equals("bob")));
        assertThat(hub.channel().getPeerAlias()).as("without peer_alias_lookup").isEmpty();
    }

    Stream<QueryRoutesRequest.Builder> restrictions() {
        ChannelEdge own = Await.value("alice's channel in her graph", alice::edge);
        return Stream.of(routeToBob().addIgnoredNodes(hub.key()),
                routeToBob().addIgnoredPairs(NodePair.newBuilder().setFrom(alice.key()).setTo(hub.key())),
                routeToBob().addIgnoredEdges(EdgeLocator.newBuilder().setChannelId(own.getChannelId())
                        .setDirectionReverse(own.getNode2Pub().equals(alice.id))),
                routeToBob().setLastHopPubkey(alice.key()), routeToBob().setCltvLimit(2 * DELTA - 1),
                routeToBob().addOutgoingChanIds(5),
                // The field of lnd 0.15, which regolancer and rebalance-lnd send.
                routeToBob().setOutgoingChanId(5));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("restrictions")
    void eachRestrictionRulesOutTheOnlyRoute(QueryRoutesRequest.Builder request) {
        assertThatThrownBy(() -> alice.lightning.queryRoutes(request.build()))
                .hasMessage("NOT_FOUND: unable to find a path to destination");
    }

    @Test
    void aBuiltRoutePaysAnInvoice() {
        AddInvoiceResponse invoice = hub.invoice();
        Route route = alice.router.buildRoute(BuildRouteRequest.newBuilder().setAmtMsat(AMOUNT_MSAT)
                .addHopPubkeys(hub.key()).setOutgoingChanId(alice.channel().getChanId())
                .setPaymentAddr(invoice.getPaymentAddr()).build()).getRoute();

        assertThat(route.getTotalTimeLock()).isEqualTo(network.height() + DELTA);
        assertThat(alice.router.sendToRouteV2(SendToRouteRequest.newBuilder().setPaymentHash(invoice.getRHash())
                .setRoute(route).build()).getPreimage()).isEqualTo(hub.settled(invoice.getRHash()).getRPreimage());
    }

    @Test
    void aFeeIsEstimatedForANodeOrAnInvoice() {
        assertThat(alice.router.estimateRouteFee(RouteFeeRequest.newBuilder().setDest(hub.key()).setAmtSat(7).build())
                .getTimeLockDelay()).isEqualTo(network.height() + DELTA + 3);
        assertThat(alice.router.estimateRouteFee(RouteFeeRequest.newBuilder()
                .setPaymentRequest(bob.invoice(toBob).getPaymentRequest()).build()).getRoutingFeeMsat())
                .isEqualTo(FEE_MSAT);
    }

    @Test
    void aChannelIsDisabledAndEnabled() {
        String[] funding = bob.channel().getChannelPoint().split(":");
        ChannelPoint point = ChannelPoint.newBuilder().setFundingTxidStr(funding[0])
                .setOutputIndex(Integer.parseInt(funding[1])).build();
        for (ChanStatusAction action : List.of(ChanStatusAction.DISABLE, ChanStatusAction.ENABLE)) {
            bob.router.updateChanStatus(UpdateChanStatusRequest.newBuilder().setChanPoint(point).setAction(action)
                    .build());
            Await.until("the channel_update after " + action, () -> bob.edge()
                    .map(edge -> edge.getNode1Pub().equals(bob.id) ? edge.getNode1Policy() : edge.getNode2Policy())
                    .filter(policy -> policy.getDisabled() == (action == ChanStatusAction.DISABLE)).isPresent());
        }
    }

    @Test
    void missionControlIsImportedQueriedAndReset() {
        PairHistory.Builder pair = PairHistory.newBuilder().setNodeFrom(alice.key()).setNodeTo(bob.key());
        PairData older = PairData.newBuilder().setFailTime(9).setFailAmtSat(2_000).setFailAmtMsat(2_000_500)
                .setSuccessTime(8).setSuccessAmtSat(5).setSuccessAmtMsat(5_001).build();
        PairHistory newer = pair.setHistory(older.toBuilder().setFailTime(20).setSuccessTime(19)).build();
        assertThat(imported(newer, false)).contains(newer);
        assertThat(imported(pair.setHistory(older).build(), false)).contains(newer);
        assertThat(imported(pair.build(), true)).contains(pair.build());

        var query = QueryProbabilityRequest.newBuilder().setFromNode(alice.key()).setToNode(bob.key()).setAmtMsat(7);
        assertThat(hub.router.queryProbability(query.build())).satisfies(answer -> {
            assertThat(answer.getProbability()).isEqualTo(0.95);
            assertThat(answer.getHistory()).isEqualTo(older);
        });
        hub.router.resetMissionControl(ResetMissionControlRequest.getDefaultInstance());
        assertThat(hub.router.queryProbability(query.build()).getProbability()).isEqualTo(0.6);
    }

    private List<PairHistory> imported(PairHistory pair, boolean force) {
        hub.router.xImportMissionControl(XImportMissionControlRequest.newBuilder().addPairs(pair).setForce(force)
                .build());
        return hub.router.queryMissionControl(QueryMissionControlRequest.getDefaultInstance()).getPairsList();
    }

    @Test
    void missionControlAcceptsOnlyItsOwnConfig() {
        MissionControlConfig ours = hub.router.getMissionControlConfig(
                GetMissionControlConfigRequest.getDefaultInstance()).getConfig();
        assertThat(ours.getApriori().getHalfLifeSeconds()).isEqualTo(3_600);

        set(ours.toBuilder());
        set(ours.toBuilder().clearApriori());
        assertThatThrownBy(() -> set(ours.toBuilder().setMaximumPaymentResults(7)))
                .hasMessageContaining("maximum_payment_results must be 5000, got 7");
        assertThatThrownBy(() -> set(ours.toBuilder().setApriori(ours.getApriori().toBuilder().setWeight(0.5))))
                .hasMessageContaining("weight must be 1, got 0.5");
    }

    private void set(MissionControlConfig.Builder config) {
        hub.router.setMissionControlConfig(SetMissionControlConfigRequest.newBuilder().setConfig(config).build());
    }

    Stream<Arguments> refusals() {
        String unknown = "'" + "x".repeat(32) + "'";
        String from = "pairs { node_from: '" + TextFormat.escapeBytes(alice.key()) + "' node_to: '";
        String pair = from + TextFormat.escapeBytes(bob.key()) + "' history ";
        String route = "payment_hash: " + unknown + " route { total_amt_msat: 9 hops { pub_key: '" + hub.id + "' ";
        var lookup = InvoicesGrpc.getLookupInvoiceV2Method();
        var hold = InvoicesGrpc.getAddHoldInvoiceMethod();
        var offer = InvoicesGrpc.getCreateOfferMethod();
        var deleteAll = LightningGrpc.getDeleteAllPaymentsMethod();
        var send = RouterGrpc.getSendToRouteV2Method();
        var learn = RouterGrpc.getXImportMissionControlMethod();
        return Stream.of(
                arguments(lookup, "payment_addr: " + unknown, "NOT_FOUND", "no invoice with this payment address"),
                arguments(lookup, "", INVALID, "payment_hash or payment_addr must say"),
                arguments(lookup, "set_id: " + unknown, INVALID, "set_id is not supported"),
                arguments(hold, "", INVALID, "hash must be 32 bytes, got 0"),
                arguments(LightningGrpc.getAddInvoiceMethod(), "memo: 'tea\\000'", INVALID,
                        "the memo: character 4 is U+0000"),
                arguments(hold, "value: 5 value_msat: 5", INVALID, "mutually exclusive"),
                arguments(hold, "route_hints { hop_hints {} }", INVALID, "node_id must be a compressed public key"),
                arguments(InvoicesGrpc.getSettleInvoiceMethod(), "preimage: " + unknown, "NOT_FOUND",
                        "unable to locate invoice"),
                arguments(InvoicesGrpc.getSettleInvoiceMethod(), "", INVALID, "preimage must be 32 bytes, got 0"),
                arguments(InvoicesGrpc.getCancelInvoiceMethod(), "payment_hash: " + unknown, "NOT_FOUND",
                        "unable to locate invoice"),
                arguments(InvoicesGrpc.getCancelInvoiceMethod(), "", INVALID, "payment_hash must be 32 bytes, got 0"),
                arguments(offer, "", INVALID, "public_node_id must be set"),
                arguments(offer, "blinded_path_config { num_hops: 2 }", INVALID, "blinded_path_config is not"),
                arguments(offer, "public_node_id: true amount_msat: 5000", INVALID, "requires a description"),
                arguments(offer, "public_node_id: true absolute_expiry: 9", INVALID, "absolute_expiry must be"),
                arguments(offer, "public_node_id: true quantity_max: 0x8000000000000000", INVALID, "too large"),
                arguments(InvoicesGrpc.getDecodeOfferMethod(),
                        "offer: 'lno1pgx9getnwss8vetrw3hhyuckyypwa3eyt44h6txtxquqh7lz5djge4afgfjn7k4rgrkuag0jsd5xvxg'",
                        INVALID, "for another network"),
                arguments(InvoicesGrpc.getDisableOfferMethod(), "", INVALID, "offer_hash must be 32 bytes"),
                arguments(InvoicesGrpc.getEnableOfferMethod(), "offer_hash: " + unknown, "NOT_FOUND", "no offer has"),
                arguments(LightningGrpc.getListInvoicesMethod(), "creation_date_start: 1099511627776", INVALID,
                        "must be seconds since 1970"),
                arguments(LightningGrpc.getListPaymentsMethod(), "creation_date_start: 5 creation_date_end: 5", INVALID,
                        "creation_date_start (5) must"),
                arguments(LightningGrpc.getDeletePaymentMethod(), "payment_hash: " + unknown, "NOT_FOUND",
                        "no payment with this hash"),
                arguments(LightningGrpc.getDeletePaymentMethod(), "", INVALID, "payment_hash must be 32 bytes, got 0"),
                arguments(deleteAll, "", INVALID, "must be set to true"),
                arguments(deleteAll, "all_payments: true failed_htlcs_only: true", INVALID, "cannot be set to true"),
                arguments(RouterGrpc.getBuildRouteMethod(), "", INVALID, "amt_msat must be given"),
                arguments(send, "", INVALID, "at least one hop"),
                arguments(send, route + "mpp_record { total_amt_msat: 27 } } }", INVALID, "in parts"),
                arguments(send, route + "custom_records { key: 65537 value: 'x' } } hops {} }", INVALID,
                        "custom_records is not supported"),
                arguments(RouterGrpc.getEstimateRouteFeeMethod(), "", INVALID, "either a destination or an invoice"),
                arguments(RouterGrpc.getUpdateChanStatusMethod(), "", INVALID, "must name a funding transaction"),
                arguments(RouterGrpc.getQueryProbabilityMethod(), "", INVALID, "from_node must be a compressed public"),
                arguments(learn, "", INVALID, "at least one pair required for import"),
                arguments(learn, from + TextFormat.escapeBytes(alice.key()) + "' }", INVALID,
                        "source and destination node must differ"),
                arguments(learn, pair + "{ fail_amt_sat: 9 } }", INVALID, "either success or failure result required"),
                arguments(learn, pair + "{ success_time: 9 } }", INVALID, "both a time and an amount"),
                arguments(learn, pair + "{ fail_time: 9 fail_amt_sat: 1 fail_amt_msat: 2000 } }", INVALID,
                        "msat: 2000 and sat: 1 values not equal"),
                arguments(RouterGrpc.getSetMissionControlConfigMethod(), "config { model: BIMODAL }", INVALID,
                        "model must be APRIORI"),
                arguments(LightningGrpc.getSubscribeTransactionsMethod(), "start_height: 7", INVALID,
                        "start_height is not supported"));
    }

    @ParameterizedTest(name = "{index}: {3}")
    @MethodSource("refusals")
    void aBadRequestIsRefusedWithItsCause(MethodDescriptor<?, ?> rpc, String request, String code, String cause) {
        assertThatThrownBy(() -> call(alice, rpc, request)).hasMessageStartingWith(code).hasMessageContaining(cause);
    }

    /** @param text the request in protobuf's text format. @return the first response */
    private static <Q, A> A call(Node node, MethodDescriptor<Q, A> rpc, String text) {
        PrototypeMarshaller<Q> requests = (PrototypeMarshaller<Q>) rpc.getRequestMarshaller();
        Message.Builder request = ((Message) requests.getMessagePrototype()).newBuilderForType();
        try {
            TextFormat.merge(text, request);
        } catch (TextFormat.ParseException e) {
            throw new IllegalArgumentException(text, e);
        }
        return ClientCalls.blockingServerStreamingCall(node.lightning.getChannel(), rpc, CallOptions.DEFAULT,
                requests.getMessageClass().cast(request.build())).next();
    }
}
