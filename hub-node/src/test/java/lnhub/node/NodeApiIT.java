package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.UnknownFieldSet;
import io.grpc.CallOptions;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.ops.api.UnknownMethods;
import lnhub.ops.chainrpc.BlockEpoch;
import lnhub.ops.chainrpc.ChainNotifierGrpc;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.ChannelBalancesMsatRequest;
import lnhub.ops.hubrpc.StatsRequest;
import lnhub.ops.hubrpc.StatsResponse;
import lnhub.ops.invoicesrpc.AddHoldInvoiceRequest;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.invoicesrpc.SettleInvoiceMsg;
import lnhub.ops.invoicesrpc.SubscribeSingleInvoiceRequest;
import lnhub.ops.lnrpc.AddressType;
import lnhub.ops.lnrpc.Channel;
import lnhub.ops.lnrpc.ChannelEdgeUpdate;
import lnhub.ops.lnrpc.ChannelEventSubscription;
import lnhub.ops.lnrpc.ChannelEventUpdate;
import lnhub.ops.lnrpc.ChannelEventUpdate.UpdateType;
import lnhub.ops.lnrpc.ChannelPoint;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.ClosedChannelUpdate;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetStateRequest;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.GraphTopologySubscription;
import lnhub.ops.lnrpc.GraphTopologyUpdate;
import lnhub.ops.lnrpc.HopHint;
import lnhub.ops.lnrpc.InboundFee;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.Invoice.InvoiceState;
import lnhub.ops.lnrpc.InvoiceSubscription;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.NewAddressRequest;
import lnhub.ops.lnrpc.NodeUpdate;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.Payment.PaymentStatus;
import lnhub.ops.lnrpc.PeerEvent;
import lnhub.ops.lnrpc.PeerEventSubscription;
import lnhub.ops.lnrpc.PendingChannelsRequest;
import lnhub.ops.lnrpc.PolicyUpdateRequest;
import lnhub.ops.lnrpc.RouteHint;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.lnrpc.StopRequest;
import lnhub.ops.lnrpc.SubscribeStateRequest;
import lnhub.ops.lnrpc.Transaction;
import lnhub.ops.lnrpc.WalletBalanceRequest;
import lnhub.ops.lnrpc.WalletState;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.ops.routerrpc.TrackPaymentsRequest;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The everyday calls and subscriptions, with the requests that lnd's tools send. Alice opens a channel to Bob, pays
 * him and closes it, in the order of the tests.
 */
@Tag("ci")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class NodeApiIT {
    private static final String ELSEWHERE = "bcrt1qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqdku202";
    private static final long CAPACITY_SAT = 1_000_000;
    private static final long PUSH_SAT = 400_000;
    private static final long KEYSEND_RECORD = 5_482_373_484L;
    private static final ByteString HELD_PREIMAGE = preimage("held");
    private static final long HELD_SAT = 999;

    private TestNetwork network;
    private HubNode aliceNode;
    private HubNode bobNode;
    private NodeClient alice;
    private NodeClient bob;
    private Iterator<PeerEvent> peerEvents;
    private Iterator<ChannelEventUpdate> channelEvents;
    private Iterator<GraphTopologyUpdate> graphUpdates;
    private Iterator<Payment> allPayments;
    private Iterator<Payment> endedPayments;
    private Iterator<Invoice> bobsInvoices;
    private Iterator<Invoice> heldInvoice;
    private ChannelPoint funding;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        network = new TestNetwork(folder);
        aliceNode = network.start("alice");
        bobNode = network.start("bob");
        alice = aliceNode.client();
        bob = bobNode.client();
        // A blocking stub that is not connected yet would send its subscription only when that is first read.
        List.of(alice, bob).forEach(client -> client.lightning().getInfo(GetInfoRequest.getDefaultInstance()));
        peerEvents = alice.lightning().subscribePeerEvents(PeerEventSubscription.getDefaultInstance());
        channelEvents = alice.lightning().subscribeChannelEvents(ChannelEventSubscription.getDefaultInstance());
        graphUpdates = alice.lightning().subscribeChannelGraph(GraphTopologySubscription.getDefaultInstance());
        allPayments = alice.router().trackPayments(TrackPaymentsRequest.getDefaultInstance());
        endedPayments = alice.router()
                .trackPayments(TrackPaymentsRequest.newBuilder().setNoInflightUpdates(true).build());
        bobsInvoices = bob.lightning().subscribeInvoices(InvoiceSubscription.getDefaultInstance());
        heldInvoice = invoices(bob).subscribeSingleInvoice(
                SubscribeSingleInvoiceRequest.newBuilder().setRHash(hash(HELD_PREIMAGE)).build());
        network.fund(aliceNode, 5);
    }

    @AfterAll
    void stop() {
        alice.close();
        bob.close();
        network.close();
    }

    private static InvoicesGrpc.InvoicesBlockingStub invoices(NodeClient client) {
        return InvoicesGrpc.newBlockingStub(client.lightning().getChannel());
    }

    private static ByteString preimage(String name) {
        return hash(ByteString.copyFromUtf8(name));
    }

    private static ByteString hash(ByteString preimage) {
        return ByteString.copyFrom(Hashes.sha256(preimage.toByteArray()).toArray());
    }

    private static ByteString id(HubNode node) {
        return ByteString.copyFrom(node.nodeId().toArray());
    }

    private static <T> T first(Iterator<T> stream, Predicate<T> wanted) {
        return Stream.generate(stream::next).filter(wanted).findFirst().orElseThrow();
    }

    private static <T> List<T> untilEnd(Iterator<T> stream) {
        List<T> all = new ArrayList<>();
        stream.forEachRemaining(all::add);
        return all;
    }

    private ChannelEventUpdate nextChannelEvent(UpdateType type) {
        return first(channelEvents, event -> event.getType() == type);
    }

    private String fundingTxid() {
        return Bytes32.wrap(funding.getFundingTxidBytes().toByteArray()).reversed().toHex();
    }

    private List<Channel> channels(ListChannelsRequest.Builder request) {
        return alice.lightning().listChannels(request.build()).getChannelsList();
    }

    private SendPaymentRequest.Builder toBob(long sat) {
        return SendPaymentRequest.newBuilder().setPaymentRequest(
                bob.lightning().addInvoice(Invoice.newBuilder().setValue(sat).build()).getPaymentRequest());
    }

    private List<Payment> pay(SendPaymentRequest.Builder request) {
        return untilEnd(alice.router().sendPaymentV2(request.build()));
    }

    @Test
    @Order(0)
    void everyRpcOfTheProtoFilesHasAMethod() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../ops/src/main/protobuf"))) {
            long declared = 0;
            for (Path file : files.toList()) {
                declared += Files.readAllLines(file).stream().filter(line -> line.startsWith("service ")).count();
            }
            assertThat(UnknownMethods.SERVICES).hasSize((int) declared);
        }
        assertThat(UnknownMethods.SERVICES.stream().flatMap(service -> service.getMethods().stream())
                .filter(rpc -> !exists(rpc)).map(MethodDescriptor::getFullMethodName)).isEmpty();
        assertThat(exists(LightningGrpc.getGetInfoMethod().toBuilder().setFullMethodName("lnrpc.Lightning/None")
                .build())).isFalse();
    }

    /** A second macaroon makes the server refuse a call that exists before its method runs. */
    private <Q, A> boolean exists(MethodDescriptor<Q, A> rpc) {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("macaroon", Metadata.ASCII_STRING_MARSHALLER), "00");
        var channel = ClientInterceptors.intercept(alice.lightning().getChannel(),
                MetadataUtils.newAttachHeadersInterceptor(headers));
        Q request = ((PrototypeMarshaller<Q>) rpc.getRequestMarshaller()).getMessagePrototype();
        try {
            return ClientCalls.blockingServerStreamingCall(channel, rpc, CallOptions.DEFAULT, request).hasNext();
        } catch (StatusRuntimeException refused) {
            assertThat(refused.getStatus().getCode()).as(rpc.getFullMethodName())
                    .isIn(Status.Code.UNAUTHENTICATED, Status.Code.UNIMPLEMENTED);
            return refused.getStatus().getCode() == Status.Code.UNAUTHENTICATED;
        }
    }

    /** charge-lnd, RTL and Zeus read from the version what they may ask for. */
    @Test
    @Order(0)
    void tellsItsVersionStateAndStats() {
        assertThat(alice.lightning().getInfo(GetInfoRequest.getDefaultInstance()).getVersion())
                .startsWith("0.22.0-beta ");
        assertThat(alice.state().getState(GetStateRequest.getDefaultInstance()).getState())
                .isEqualTo(WalletState.SERVER_ACTIVE);
        assertThat(alice.state().subscribeState(SubscribeStateRequest.getDefaultInstance()).next().getState())
                .isEqualTo(WalletState.SERVER_ACTIVE);
        StatsResponse stats = alice.hub().stats(StatsRequest.newBuilder().setCollectGarbage(true).build());
        assertThat(stats.getCpuMs()).isPositive();
        assertThat(stats.getHeapUsedBytes()).isBetween(1L, stats.getHeapMaxBytes());
    }

    /** Most tools ask for the height so, and wait for it. */
    @Test
    @Order(0)
    void blocksAreFollowedFromTheBestOrFromAKnownOne() {
        var notifier = ChainNotifierGrpc.newBlockingStub(alice.lightning().getChannel());
        Iterator<BlockEpoch> blocks = notifier.registerBlockEpochNtfn(BlockEpoch.getDefaultInstance());
        BlockEpoch best = blocks.next();
        assertThat(best.getHeight()).isEqualTo(network.height());
        assertThat(Bytes32.wrap(best.getHash().toByteArray()).reversed().toHex())
                .isEqualTo(alice.lightning().getInfo(GetInfoRequest.getDefaultInstance()).getBlockHash());
        network.mine(2);
        BlockEpoch next = blocks.next();
        assertThat(next.getHeight()).isEqualTo(best.getHeight() + 1);
        assertThat(notifier.registerBlockEpochNtfn(best).next()).isEqualTo(next);
    }

    /** In a request, KEY stands for Bob's node id. */
    @ParameterizedTest
    @Order(0)
    @CsvSource(delimiter = '|', textBlock = """
        SendPaymentV2 | payment_request: "lnbcrt1" fee_limit_sat: 10 fee_limit_msat: 5 | mutually exclusive
        SendPaymentV2 | payment_request: "lnbcrt1" dest: "x" | together with payment_request
        SendPaymentV2 | dest: "x" | dest must be
        UpdateChannelPolicy | time_lock_delta: 80 | global or chan_point
        UpdateChannelPolicy | global: true time_lock_delta: 70000 | time_lock_delta must be 1 to 65535
        UpdateChannelPolicy | global: true time_lock_delta: 80 fee_rate: nan | fee rate
        RegisterBlockEpochNtfn | height: 7 hash: "x" | hash must be 32 bytes
        SubscribeSingleInvoice | '' | r_hash must be 32 bytes
        """)
    void aBadRequestIsRefusedWithItsCause(String rpc, String request, String cause) {
        MethodDescriptor<?, ?> method = Stream.of(LightningGrpc.getServiceDescriptor(),
                        RouterGrpc.getServiceDescriptor(), InvoicesGrpc.getServiceDescriptor(),
                        ChainNotifierGrpc.getServiceDescriptor()).flatMap(service -> service.getMethods().stream())
                .filter(each -> rpc.equals(each.getBareMethodName())).findFirst().orElseThrow();
        assertInvalid(() -> call(method, request.replace("KEY", '"' + bobNode.nodeId().toHex() + '"')), cause);
    }

    private <Q, A> void call(MethodDescriptor<Q, A> rpc, String text) throws IOException {
        var marshaller = (PrototypeMarshaller<Q>) rpc.getRequestMarshaller();
        Message.Builder request = ((Message) marshaller.getMessagePrototype()).newBuilderForType();
        TextFormat.merge(text, request);
        ClientCalls.blockingServerStreamingCall(alice.lightning().getChannel(), rpc, CallOptions.DEFAULT,
                marshaller.getMessageClass().cast(request.build())).next();
    }

    private static void assertInvalid(ThrowingCallable call, String cause) {
        assertThatThrownBy(call).hasMessageStartingWith("INVALID_ARGUMENT").hasMessageContaining(cause);
    }

    /** 1 sat/vB, which every mempool takes, counts as 253 sat/kw; 250 would be refused. */
    @Test
    @Order(1)
    void coinsAreSentAtTheLowestFeerateAndOncePerRequestId() {
        String taproot = bob.lightning().newAddress(
                NewAddressRequest.newBuilder().setType(AddressType.TAPROOT_PUBKEY).build()).getAddress();
        assertThat(taproot).startsWith("bcrt1p");
        var coins = SendCoinsRequest.newBuilder().setAddr(taproot).setAmount(5_000).setSatPerVbyte(1).setLabel("rent");
        assertFeerate(alice.lightning().sendCoins(coins.build()).getTxid(), 1);

        var one = lnhub.ops.hubrpc.SendCoinsRequest.newBuilder().setPayment(coins);
        var many = lnhub.ops.hubrpc.SendManyRequest.newBuilder()
                .setPayment(SendManyRequest.newBuilder().putAddrToAmount(ELSEWHERE, 5_000));
        assertInvalid(() -> alice.hub().sendCoins(one.build()), "nothing was paid: without a request_id");
        assertInvalid(() -> alice.hub().sendMany(many.build()), "nothing was paid: without a request_id");
        assertThat(alice.hub().sendCoins(one.setRequestId("rent").build()))
                .isEqualTo(alice.hub().sendCoins(one.build()));
        assertThat(alice.hub().sendMany(many.setRequestId("wages").build()))
                .isEqualTo(alice.hub().sendMany(many.build()));
    }

    /** Of a transaction with one P2WPKH input, one output of 43 bytes, and change in any number of P2WPKH outputs. */
    private void assertFeerate(String txid, int satPerVbyte) {
        Transaction sent = Await.value("the wallet to list " + txid, () -> alice.lightning()
                .getTransactions(GetTransactionsRequest.getDefaultInstance()).getTransactionsList().stream()
                .filter(listed -> listed.getTxHash().equals(txid)).findFirst());
        long vbytes = 122 + 31L * (sent.getOutputDetailsCount() - 1);
        assertThat(sent.getTotalFees()).isCloseTo(vbytes * satPerVbyte, withinPercentage(3));
    }

    /** The library of bos and ThunderHub always sends min_htlc_msat, and zeros for fields that we do not know. */
    @Test
    @Order(2)
    void opensAChannel() {
        network.connect(aliceNode, bobNode.nodeId(), bobNode.lightningAddress());
        assertThat(peerEvents.next()).isEqualTo(PeerEvent.newBuilder().setPubKey(bobNode.nodeId().toHex())
                .setType(PeerEvent.EventType.PEER_ONLINE).build());
        var open = OpenChannelRequest.newBuilder().setNodePubkey(id(bobNode)).setLocalFundingAmount(CAPACITY_SAT)
                .setPushSat(PUSH_SAT).setSatPerVbyte(10).setCommitmentType(CommitmentType.ANCHORS).setMinHtlcMsat(1);
        assertInvalid(() -> alice.lightning().openChannelSync(open.setUnknownFields(field14(5)).build()),
                "field number 14");

        funding = alice.lightning().openChannelSync(open.setUnknownFields(field14(0)).build());

        assertFeerate(fundingTxid(), 10);
        assertThat(nextChannelEvent(UpdateType.PENDING_OPEN_CHANNEL).getPendingOpenChannel().getTxid())
                .isEqualTo(funding.getFundingTxidBytes());
        assertThat(alice.lightning().pendingChannels(PendingChannelsRequest.newBuilder().setIncludeRawTx(true).build())
                .getPendingOpenChannels(0).getChannel().getCommitmentType()).isEqualTo(CommitmentType.ANCHORS);
        network.mine(TestNetwork.DEPTH);
        network.awaitUsable(aliceNode, 1);
        network.awaitUsable(bobNode, 1);
        assertThat(nextChannelEvent(UpdateType.OPEN_CHANNEL).getOpenChannel().getCapacity()).isEqualTo(CAPACITY_SAT);
        assertThat(nextChannelEvent(UpdateType.ACTIVE_CHANNEL).getActiveChannel()).isEqualTo(funding);
        Channel listed = channels(ListChannelsRequest.newBuilder()).getFirst();
        assertThat(listed.getChannelPoint()).isEqualTo(fundingTxid() + ":" + funding.getOutputIndex());
        assertThat(listed.getCommitmentType()).isEqualTo(CommitmentType.ANCHORS);
        assertThat(listed.getRemoteBalance()).isEqualTo(PUSH_SAT);
        assertThat(listed.getPrivate()).isFalse();
        assertThat(alice.lightning().walletBalance(WalletBalanceRequest.getDefaultInstance())
                .getReservedBalanceAnchorChan()).isPositive();
    }

    private static UnknownFieldSet field14(long value) {
        return UnknownFieldSet.newBuilder().addField(14, UnknownFieldSet.Field.newBuilder().addVarint(value).build())
                .build();
    }

    @Test
    @Order(3)
    void listsOnlyTheChannelsThatAreAskedFor() {
        assertThat(channels(ListChannelsRequest.newBuilder().setInactiveOnly(true))).isEmpty();
        assertThat(channels(ListChannelsRequest.newBuilder().setPeer(id(aliceNode)))).isEmpty();
        assertThat(channels(ListChannelsRequest.newBuilder().setActiveOnly(true).setPeer(id(bobNode)))).hasSize(1);
    }

    @Test
    @Order(3)
    void aPolicyWithAFractionalFeeRateIsAnnounced() {
        NodeUpdate announced = first(graphUpdates, update -> update.getNodeUpdatesCount() > 0).getNodeUpdates(0);
        assertThat(announced.getAlias())
                .isEqualTo(announced.getIdentityKey().equals(bobNode.nodeId().toHex()) ? "bob" : "alice");

        alice.lightning().updateChannelPolicy(PolicyUpdateRequest.newBuilder().setGlobal(true).setBaseFeeMsat(5)
                .setFeeRate(0.000_250).setTimeLockDelta(80).setInboundFee(InboundFee.getDefaultInstance()).build());

        ChannelEdgeUpdate edge = Stream.generate(graphUpdates::next)
                .flatMap(update -> update.getChannelUpdatesList().stream())
                .filter(update -> update.getRoutingPolicy().getFeeBaseMsat() == 5).findFirst().orElseThrow();
        assertThat(edge.getAdvertisingNode()).isEqualTo(aliceNode.nodeId().toHex());
        assertThat(edge.getRoutingPolicy().getFeeRateMilliMsat()).isEqualTo(250);
    }

    /** LNbits sends the hash with the preimage; for no fee limit, JavaScript clients send their largest integer. */
    @Test
    @Order(4)
    void aPaymentIsAStreamThatEndsWithItsOutcome() {
        ByteString preimage = preimage("tea");
        String invoice = bob.lightning().addInvoice(Invoice.newBuilder().setValue(5).setMemo("tea")
                .setRPreimage(preimage).setRHash(hash(preimage)).build()).getPaymentRequest();
        assertThat(bobsInvoices.next().getMemo()).isEqualTo("tea");

        List<Payment> updates = pay(SendPaymentRequest.newBuilder().setPaymentRequest(invoice)
                .setFeeLimitSat(9_007_199_254_740_991L).setAllowSelfPayment(true).setCancelable(true));

        assertThat(updates.getFirst().getStatus()).isEqualTo(PaymentStatus.IN_FLIGHT);
        assertThat(updates.getLast().getStatus()).isEqualTo(PaymentStatus.SUCCEEDED);
        assertThat(ByteString.fromHex(updates.getLast().getPaymentPreimage())).isEqualTo(preimage);
        assertThat(allPayments.next().getStatus()).isEqualTo(PaymentStatus.IN_FLIGHT);
        assertThat(first(allPayments, update -> update.getStatus() != PaymentStatus.IN_FLIGHT).getStatus())
                .isEqualTo(PaymentStatus.SUCCEEDED);
        assertThat(endedPayments.next().getStatus()).isEqualTo(PaymentStatus.SUCCEEDED);
        assertThat(pay(toBob(5).setNoInflightUpdates(true))).extracting(Payment::getStatus)
                .containsExactly(PaymentStatus.SUCCEEDED);
    }

    /** BTCPay, LNbits and RTL do not say into how many. */
    @Test
    @Order(5)
    void aPaymentMayHaveSixteenPartsByDefault() {
        assertInvalid(() -> pay(toBob(17).setMaxShardSizeMsat(1_000)), "max_parts and the payee allow 16");
    }

    /** The only route leads through Bob, who asks for a fee, to a node that does not exist. */
    @ParameterizedTest
    @Order(5)
    @CsvSource({"0, false", "1, true"})
    void aFeeLimitLeftOutAllowsNoFee(long limitSat, boolean attempted) {
        ByteString generator = ByteString.fromHex("0279be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798");
        Payment payment = pay(SendPaymentRequest.newBuilder().setDest(generator).setAmt(5).setFeeLimitSat(limitSat)
                .setPaymentHash(preimage("limit " + limitSat)).setPaymentAddr(preimage("secret"))
                .addRouteHints(RouteHint.newBuilder().addHopHints(HopHint.newBuilder().setChanId(5).setFeeBaseMsat(1)
                        .setNodeId(bobNode.nodeId().toHex()).setCltvExpiryDelta(80)))).getLast();
        assertThat(payment.getStatus()).isEqualTo(PaymentStatus.FAILED);
        assertThat(payment.getHtlcsCount() > 0).isEqualTo(attempted);
    }

    /** Else the library of bos and ThunderHub throws away the whole page: "ExpectedPaymentRequestForInvoice". */
    @Test
    @Order(5)
    void theInvoiceOfAKeysendSaysSo() {
        ByteString preimage = preimage("keysend");
        assertThat(pay(SendPaymentRequest.newBuilder().setDest(id(bobNode)).setAmt(5).setPaymentHash(hash(preimage))
                .putDestCustomRecords(KEYSEND_RECORD, preimage)).getLast().getStatus())
                .isEqualTo(PaymentStatus.SUCCEEDED);
        assertThat(first(bobsInvoices, invoice -> invoice.getRHash().equals(hash(preimage))).getIsKeysend()).isTrue();
    }

    /** The table of forwards refuses a page of more than 50,000, so an answer shows that the limit was capped. */
    @Test
    @Order(6)
    void theLargestNumberMeansNoLimit() {
        Await.until("the invoices", () -> bob.lightning().listInvoices(ListInvoiceRequest.newBuilder()
                .setNumMaxInvoices(-1).setIndexOffset(-1).setReversed(true).build()).getInvoicesCount() > 0);
        assertThat(bob.lightning().forwardingHistory(ForwardingHistoryRequest.newBuilder().setNumMaxEvents(-1)
                .addIncomingChanIds(-1).build()).getForwardingEventsList()).isEmpty();
    }

    @Test
    @Order(7)
    void balancesAreAsTheCommitmentPaysThemAndExactElsewhere() {
        String invoice = invoices(bob).addHoldInvoice(AddHoldInvoiceRequest.newBuilder().setHash(hash(HELD_PREIMAGE))
                .setValue(HELD_SAT).build()).getPaymentRequest();
        alice.router().sendPaymentV2(SendPaymentRequest.newBuilder().setPaymentRequest(invoice).build()).next();
        first(heldInvoice, update -> update.getState() == InvoiceState.ACCEPTED);

        Channel listed = Await.value("the held HTLC alone", () -> channels(ListChannelsRequest.newBuilder()).stream()
                .filter(channel -> channel.getUnsettledBalance() == HELD_SAT).findFirst());
        long anchorsSat = 660;
        assertThat(listed.getLocalBalance())
                .isEqualTo(CAPACITY_SAT - listed.getRemoteBalance() - HELD_SAT - listed.getCommitFee() - anchorsSat);
        var exact = alice.hub().channelBalancesMsat(ChannelBalancesMsatRequest.getDefaultInstance()).getChannels(0);
        assertThat(exact.getOutgoingHtlcsMsat()).isEqualTo(HELD_SAT * 1000);
        assertThat(exact.getLocalMsat() + exact.getRemoteMsat() + exact.getOutgoingHtlcsMsat())
                .isEqualTo(exact.getCapacityMsat());
    }

    /** "bos remove-peer" lets a close cost a hundred times what it offers. */
    @Test
    @Order(8)
    void closesByTheTextOfAnOutpointWithinAFeeLimit() {
        var close = CloseChannelRequest.newBuilder().setNoWait(true).setSatPerVbyte(10).setChannelPoint(
                funding.toBuilder().setFundingTxidStr(fundingTxid()));
        assertThatThrownBy(() -> alice.lightning().closeChannel(close.clone().setChannelPoint(
                ChannelPoint.newBuilder().setFundingTxidStr("00".repeat(32))).build()).next())
                .hasMessageStartingWith("NOT_FOUND");
        network.mempoolMinimum(5_000);
        network.mine(1);
        Await.until("the mempool's minimum", () -> aliceNode.assembly().view().mempoolMinimum() >= 1_250);
        assertInvalid(() -> alice.lightning().closeChannel(close.setMaxFeePerVbyte(2).build()).next(),
                "the most that may be paid is 2");

        Iterator<CloseStatusUpdate> closing = alice.lightning().closeChannel(close.setMaxFeePerVbyte(1_000).build());

        assertThat(closing.next().getCloseInstant().getNumPendingHtlcs()).isEqualTo(1);
        invoices(bob).settleInvoice(SettleInvoiceMsg.newBuilder().setPreimage(HELD_PREIMAGE).build());
        assertThat(untilEnd(heldInvoice).getLast().getState()).isEqualTo(InvoiceState.SETTLED);
        assertThat(closing.next().hasClosePending()).isTrue();
        Await.until("the closing transaction", () -> !network.isUnspent(new OutPoint(
                Bytes32.wrap(funding.getFundingTxidBytes().toByteArray()), funding.getOutputIndex())));
        assertThat(alice.lightning().pendingChannels(PendingChannelsRequest.getDefaultInstance())
                .getWaitingCloseChannels(0).hasCommitments()).isTrue();
        int closeHeight = network.height() + 1;
        // One block first: the stream compares the graph once a second, and a resolved channel of ours leaves it.
        network.mine(1);
        ClosedChannelUpdate spent = first(graphUpdates, update -> update.getClosedChansCount() > 0).getClosedChans(0);
        assertThat(spent.getChanPoint()).isEqualTo(funding);
        assertThat(spent.getClosedHeight()).isEqualTo(closeHeight);
        network.mine(TestNetwork.DEPTH - 1);
        assertThat(untilEnd(closing).getLast().hasChanClose()).isTrue();
        assertThat(nextChannelEvent(UpdateType.INACTIVE_CHANNEL).getInactiveChannel()).isEqualTo(funding);
        assertThat(nextChannelEvent(UpdateType.CLOSED_CHANNEL).getClosedChannel().getCloseHeight())
                .isEqualTo(closeHeight);
        assertThat(nextChannelEvent(UpdateType.FULLY_RESOLVED_CHANNEL).getFullyResolvedChannel()).isEqualTo(funding);
    }

    @Test
    @Order(9)
    void stoppingAnswersFirst() {
        assertThat(bob.lightning().stopDaemon(StopRequest.getDefaultInstance()).getStatus())
                .contains("shutdown initiated");
        Await.get(bobNode.terminated());
        assertThat(peerEvents.next().getType()).isEqualTo(PeerEvent.EventType.PEER_OFFLINE);
    }
}
