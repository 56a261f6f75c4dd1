package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import lnhub.actors.api.Refused;
import lnhub.actors.api.Refused.Code;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.ledger.NodePayments;
import lnhub.actors.offer.PathEntrances;
import lnhub.actors.payment.PaymentFailure;
import lnhub.actors.payment.PaymentListener.Refusal;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.payment.RouteHop;
import lnhub.actors.rpc.PaymentCalls.Options;
import lnhub.actors.rpc.PaymentCalls.Payee;
import lnhub.actors.services.NodeFacts;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.PaymentPath;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.invoice.Invoice;
import lnhub.protocol.invoice.InvoiceCodec;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.offer.Bolt12Invoice;
import lnhub.protocol.offer.Bolt12Offer;
import lnhub.protocol.offer.InvoiceRequest;
import lnhub.protocol.onion.RouteBlinding;
import lnhub.protocol.signer.SignerStatus;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What the operator's payments become, and why they are refused. */
@Timeout(120)
class PaymentCallsTest extends HubFixture {
    private static final long AMOUNT = 5_000_000;
    private static final int LATER = FakeChain.HEIGHT + 40;
    private static final PrivateKey ISSUER = PrivateKey.wrap(TestStates.bytes32(7).toArray());
    private static final Options OPTIONS = new Options(new PaymentOrder.Limits(10, 2_016, 60_000, List.of(), 16,
            Optional.empty(), Long.MAX_VALUE), Map.of(), false);
    /** From BOLT 11's examples, for mainnet; expired long ago. */
    private static final String DONATION = "lnbc1pvjluezsp5zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zyg3zygspp5"
            + "qqqsyqcyq5rqwzqfqqqsyqcyq5rqwzqfqqqsyqcyq5rqwzqfqypqdpl2pkx2ctnv5sxxmmwwd5kgetjypeh2ursdae8g6twvus8"
            + "g6rfwvs8qun0dfjkxaq9qrsgq357wnc5r2ueh7ck6q93dj32dlqnls087fxdwk8qakdyafkq3yap9us6v52vjjsrvywa6rt52cm"
            + "9r9zqt8r2t7mlcwspyetp5h2tztugp9lfyql";

    private final RecordingPayments payments = new RecordingPayments();
    private final RecordedUpdates<Listed<PaymentView>> payer = new RecordedUpdates<>();

    private Optional<SignerStatus> signer = Optional.empty();

    private PaymentCalls calls() {
        return new PaymentCalls(hub.services, payments, new PathEntrances(TestStates.NODE,
                (_, _) -> Optional.empty(), hub.graph::get, hub.channels, _ -> false), () -> signer);
    }

    private static Payee payee(PublicKey nodeId, long amountMsat) {
        return new Payee(nodeId, TestStates.HASH, amountMsat, 40, Optional.of(TestStates.PREIMAGE), List.of());
    }

    private static Listed<PaymentView> payment(PaymentStatus status, String invoice) {
        return new Listed<>(new PaymentView(1, new PaymentOrder(TestStates.HASH, TestStates.HASH, TestStates.PEER, 5,
                40, Optional.empty(), Optional.empty(), List.of(), Optional.of(invoice), OPTIONS.limits()), 0, status,
                Optional.empty(), Optional.of(PaymentFailure.NO_ROUTE).filter(_ -> status == PaymentStatus.FAILED),
                List.of()), 1, 0);
    }

    private static void assertRefused(CompletionStage<?> sent, Code code, String text) {
        assertThatThrownBy(() -> TestHub.get(sent)).cause().hasMessageContaining(text)
                .isInstanceOfSatisfying(Refused.class, refused -> assertThat(refused.code()).isEqualTo(code));
    }

    @Test
    void aPaymentToANodeHasOnePart() {
        calls().payNode(payee(TestStates.PEER, 1_000), OPTIONS, payer);

        assertThat(payments.orders.getFirst().limits()).isEqualTo(OPTIONS.limits().withParts(1, Long.MAX_VALUE));
        assertThat(payments.orders.getFirst().toString()).doesNotContain(TestStates.PREIMAGE.toHex());
        assertThatThrownBy(() -> calls().payNode(payee(TestStates.NODE, 1_000), OPTIONS, payer))
                .hasMessageContaining("self-payments not allowed");
        assertThatThrownBy(() -> calls().payNode(payee(TestStates.PEER, 0), OPTIONS, payer))
                .hasMessageContaining("must be 1 to");
    }

    @Test
    void anInvoiceIsRefusedForWhatIsWrong() {
        String donation = donation(TestHub.NOW.getEpochSecond());
        Map.of(DONATION, "for MAINNET", "lnbcrt1", "not an invoice",
                donation, "amount must be specified when paying a zero amount invoice").forEach((invoice, cause) ->
                        assertThatThrownBy(() -> calls().payInvoice(invoice, 0, OPTIONS, payer))
                                .isInstanceOf(Refused.class).hasMessageContaining(cause));
        assertThat(payments.orders).isEmpty();

        calls().payInvoice(donation, 5, OPTIONS, payer);
        assertThat(payments.orders.getFirst().amountMsat()).isEqualTo(5);
    }

    /** BOLT 12, "Invoice Features". */
    @ParameterizedTest
    @CsvSource({"19, 1, 9223372036854775807", "17, 16, 9223372036854775807", "16, 16, 2501"})
    void theFeatureBitOfAnOffersInvoiceDecidesOnItsParts(int bit, int maxParts, long maxPartMsat) throws Exception {
        calls().payInvoice(offerInvoice(hub.services.facts(), Features.of(bit)), 0, OPTIONS, payer);

        assertThat(payments.orders.getFirst().limits()).isEqualTo(OPTIONS.limits().withParts(maxParts, maxPartMsat));
    }

    /** The client may have paid it before, and would pay another one now. */
    @ParameterizedTest
    @EnumSource(names = {"IN_FLIGHT", "SUCCEEDED"})
    void anExpiredInvoiceShowsItsPayment(PaymentStatus status) throws Exception {
        calls().payInvoice(donation(1_000), 5, OPTIONS, payer);
        payments.updates.next(payment(status, donation(1_000)));

        payer.expect(payment(status, donation(1_000)));
        assertThat(payments.orders).isEmpty();
    }

    /** Anybody can make an invoice with a hash that he has seen, and would be shown its preimage. */
    @ParameterizedTest(name = "the payment is {0}, of an invoice made at {1}")
    @CsvSource({"FAILED, 1000", "IN_FLIGHT SUCCEEDED, 2000", ", 0"})
    void anExpiredInvoiceIsRefusedUnlessItWasPaid(String statuses, long createdAt) throws Exception {
        calls().payInvoice(donation(1_000), 5, OPTIONS, payer);
        if (statuses == null) {
            payments.updates.failed(NodePayments.refusal(Refusal.NOT_FOUND));
        } else {
            for (String status : statuses.split(" ")) {
                payments.updates.next(payment(PaymentStatus.valueOf(status), donation(createdAt)));
            }
            payments.updates.completed();
        }

        payer.expectRefused(Code.INVALID_ARGUMENT, "invoice expired. Valid until 1970-01-01T01:16:40Z");
        assertThat(payments.orders).isEmpty();
    }

    private void signerHas(long budgetSat, long inFlightSat, String stopped) {
        signer = Optional.of(new SignerStatus(new SignerStatus.Accounts(0, 0, new SignerStatus.Usage(1, 1 + budgetSat),
                new SignerStatus.Usage(0, 0), new SignerStatus.Usage(1, 1 + inFlightSat)), Optional.ofNullable(stopped),
                Map.of(), Optional.empty()));
    }

    @ParameterizedTest(name = "{3}")
    @CsvSource({"4999, 5000, , (daily-budget): the payment is 5000 sat", "5000, 4999, , (max-in-flight)",
        "5000, 5000, a loss, (stopped)"})
    void aPaymentBeyondTheSignersLimitsIsRefusedWithTheRule(long budgetSat, long inFlightSat, String stopped,
            String rule) throws Exception {
        signerHas(budgetSat, inFlightSat, stopped);
        calls().payNode(payee(TestStates.PEER, AMOUNT), OPTIONS, payer);
        payments.updates.failed(NodePayments.refusal(Refusal.NOT_FOUND));

        payer.expectRefused(Code.FAILED_PRECONDITION, rule);
        assertThat(payments.orders).isEmpty();
    }

    @Test
    void aPaymentThatHasUsedUpTheSignersBudgetIsShownWhenItIsRepeated() throws Exception {
        String invoice = donation(TestHub.NOW.getEpochSecond());
        signerHas(5_000, 5_000, null);
        calls().payInvoice(invoice, AMOUNT, OPTIONS, payer);
        signerHas(0, 5_000, null);
        calls().payInvoice(invoice, AMOUNT, OPTIONS, payer);
        payments.updates.next(payment(PaymentStatus.SUCCEEDED, invoice));

        payer.expect(payment(PaymentStatus.SUCCEEDED, invoice));
        assertThat(payments.orders).hasSize(1);
    }

    @Test
    void aPaymentGoesOverAGivenRouteAndNoOther() {
        hub.show(1, TestStates.normal(1));
        Map<Long, Bytes> records = Map.of(70_001L, Bytes.fromHex("07"));
        List<RouteHop> route = List.of(new RouteHop(TestStates.PEER, TestStates.id(1), AMOUNT + 1_000, LATER + 40),
                new RouteHop(ISSUER.publicKey(), TestStates.id(9), AMOUNT, LATER));

        CompletionStage<PaymentView> sent = calls().payRoute(TestStates.HASH, Optional.empty(), route, records);

        assertThat(payments.routes).containsExactly(route);
        assertThat(payments.orders.getFirst()).extracting(PaymentOrder::destination, PaymentOrder::records,
                order -> order.limits().maxFeeMsat()).containsExactly(ISSUER.publicKey(), records, 1_000L);
        payments.updates.next(payment(PaymentStatus.IN_FLIGHT, ""));
        assertThat(sent.toCompletableFuture()).isNotDone();
        payments.updates.next(payment(PaymentStatus.FAILED, ""));
        assertRefused(sent, Code.FAILED_PRECONDITION, "failed before it began: NO_ROUTE");
        assertThatThrownBy(() -> calls().payRoute(TestStates.HASH, Optional.empty(), route, Map.of(8L, Bytes.EMPTY)))
                .hasMessageContaining("types of custom records begin with 65536");
    }

    /** A client that has lost its answer sends again. If it took the refusal for a failure, it would pay twice. */
    @ParameterizedTest
    @CsvSource({"false, 1, 40, IN_FLIGHT, ALREADY_EXISTS, is in transition",
        "false, 1, 40, SUCCEEDED, ALREADY_EXISTS, is already paid",
        "true, 1, 0, SUCCEEDED, ALREADY_EXISTS, is already paid",
        "false, 1, 40, FAILED, FAILED_PRECONDITION, cannot be used now",
        "true, 9, 40, FAILED, FAILED_PRECONDITION, cannot be used now", "false, 1, 0, , INVALID_ARGUMENT, time lock"})
    void anUnusableRouteIsRefusedForAnEarlierPaymentFirst(boolean connected, int channel, int blocks,
            PaymentStatus earlier, Code code, String text) {
        hub.show(1, TestStates.normal(1), connected);

        CompletionStage<PaymentView> sent = calls().payRoute(TestStates.HASH, Optional.empty(), List.of(
                new RouteHop(TestStates.PEER, TestStates.id(channel), AMOUNT, FakeChain.HEIGHT + blocks)), Map.of());
        if (earlier == null) {
            payments.updates.failed(NodePayments.refusal(Refusal.NOT_FOUND));
        } else {
            payments.updates.next(payment(earlier, ""));
        }

        assertRefused(sent, code, text);
        assertThat(payments.orders).isEmpty();
    }

    private static String donation(long atSeconds) {
        PrivateKey payee = PrivateKey.wrap(Hashes.sha256(new byte[] {7}).toArray());
        return InvoiceCodec.encode(new Invoice(InvoiceNetwork.REGTEST, OptionalLong.empty(), atSeconds,
                TestStates.HASH, TestStates.HASH, Optional.of("donation"), Optional.empty(), 3_600, 40, List.of(),
                List.of(), Features.of(Features.VAR_ONION_OPTIN, Features.PAYMENT_SECRET), Optional.empty(),
                payee.publicKey()), payee);
    }

    private static String offerInvoice(NodeFacts node, Features features) throws MalformedMessage {
        long now = node.clock().instant().getEpochSecond();
        Bolt12Offer offer = Bolt12Offer.decode(Bolt12Offer.write(TestStates.HASH, node.chainHash(), ISSUER.publicKey(),
                List.of(), new Bolt12Offer.Terms(Optional.of(5_001L), "tea", Optional.empty(), Optional.empty(),
                        Optional.empty())));
        InvoiceRequest request = InvoiceRequest.of(offer, new InvoiceRequest.Wanted(Optional.empty(), Optional.empty(),
                Optional.empty()), node.chainHash(), ISSUER, now);
        PaymentPath path = new PaymentPath(BlindedPath.of(RouteBlinding.create(ISSUER, List.of(ISSUER.publicKey()),
                List.of(Bytes.EMPTY))), new PaymentPath.Terms(0, 0, 80, 1, 9_000));
        return Bolt12Invoice.answering(request, Optional.empty(),
                Bolt12Invoice.unsigned(request, List.of(path), features, now, TestStates.HASH, 5_001,
                        ISSUER.publicKey()).sign(ISSUER)).text();
    }
}
