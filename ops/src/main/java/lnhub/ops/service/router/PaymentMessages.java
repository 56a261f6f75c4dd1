package lnhub.ops.service.router;

import com.google.protobuf.ByteString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.actors.ledger.LedgerList.Listed;
import lnhub.actors.payment.Attempt;
import lnhub.actors.payment.PaymentEvent.AttemptFailed;
import lnhub.actors.payment.PaymentEvent.PaymentSucceeded;
import lnhub.actors.payment.PaymentOrder;
import lnhub.actors.payment.PaymentOrder.Limits;
import lnhub.actors.payment.PaymentView;
import lnhub.actors.rpc.PaymentCalls;
import lnhub.ops.api.Messages;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.Failure;
import lnhub.ops.lnrpc.Failure.FailureCode;
import lnhub.ops.lnrpc.HTLCAttempt;
import lnhub.ops.lnrpc.HTLCAttempt.HTLCStatus;
import lnhub.ops.lnrpc.Hop;
import lnhub.ops.lnrpc.ListPaymentsResponse;
import lnhub.ops.lnrpc.MPPRecord;
import lnhub.ops.lnrpc.Payment;
import lnhub.ops.lnrpc.PaymentFailureReason;
import lnhub.ops.lnrpc.Route;
import lnhub.ops.routerrpc.SendPaymentRequest;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;

/** Payments in lnd's messages. */
public final class PaymentMessages {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final int DEFAULT_TIMEOUT_SECONDS = 60;
    private static final int MAX_TIMEOUT_SECONDS = 86_400;
    private static final int MAX_PARTS = 1_000;
    /** As lnd has it: most clients do not say. */
    private static final int DEFAULT_PARTS = 16;

    /** BOLT 4, "Failure Messages": the codes with their flags, to lnd's enumeration. */
    private static final Map<Integer, FailureCode> CODES = Map.ofEntries(
            Map.entry(0x4000 | 15, FailureCode.INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS),
            Map.entry(18, FailureCode.FINAL_INCORRECT_CLTV_EXPIRY),
            Map.entry(19, FailureCode.FINAL_INCORRECT_HTLC_AMOUNT),
            Map.entry(0x1000 | 14, FailureCode.EXPIRY_TOO_SOON),
            Map.entry(0x8000 | 0x4000 | 4, FailureCode.INVALID_ONION_VERSION),
            Map.entry(0x8000 | 0x4000 | 5, FailureCode.INVALID_ONION_HMAC),
            Map.entry(0x8000 | 0x4000 | 6, FailureCode.INVALID_ONION_KEY),
            Map.entry(0x1000 | 11, FailureCode.AMOUNT_BELOW_MINIMUM),
            Map.entry(0x1000 | 12, FailureCode.FEE_INSUFFICIENT),
            Map.entry(0x1000 | 13, FailureCode.INCORRECT_CLTV_EXPIRY),
            Map.entry(0x1000 | 20, FailureCode.CHANNEL_DISABLED),
            Map.entry(0x1000 | 7, FailureCode.TEMPORARY_CHANNEL_FAILURE),
            Map.entry(0x4000 | 0x2000 | 3, FailureCode.REQUIRED_NODE_FEATURE_MISSING),
            Map.entry(0x4000 | 9, FailureCode.REQUIRED_CHANNEL_FEATURE_MISSING),
            Map.entry(0x4000 | 10, FailureCode.UNKNOWN_NEXT_PEER),
            Map.entry(0x2000 | 2, FailureCode.TEMPORARY_NODE_FAILURE),
            Map.entry(0x4000 | 0x2000 | 2, FailureCode.PERMANENT_NODE_FAILURE),
            Map.entry(0x4000 | 8, FailureCode.PERMANENT_CHANNEL_FAILURE),
            Map.entry(21, FailureCode.EXPIRY_TOO_FAR),
            Map.entry(23, FailureCode.MPP_TIMEOUT),
            Map.entry(0x4000 | 22, FailureCode.INVALID_ONION_PAYLOAD),
            Map.entry(0x8000 | 0x4000 | 24, FailureCode.INVALID_ONION_BLINDING),
            Map.entry(-1, FailureCode.UNREADABLE_FAILURE));

    private PaymentMessages() {
    }

    /**
     * {@code cancelable} is only a permission and not needed: by it a payment may end when its client goes away. Ours
     * ends at its timeout.
     */
    static PaymentCalls.Options options(SendPaymentRequest request) {
        Requests.refuse(request, "amp", "first_hop_custom_records");
        int timeout = request.getTimeoutSeconds() == 0 ? DEFAULT_TIMEOUT_SECONDS : request.getTimeoutSeconds();
        int parts = request.getMaxParts() == 0 ? DEFAULT_PARTS : request.getMaxParts();
        // lnd's clients send "no limit" as the largest number there is.
        int cltvLimit = Requests.optionalInt("cltv_limit", request.getCltvLimit(), Integer.MAX_VALUE)
                .orElse(Integer.MAX_VALUE);
        Limits limits = new Limits(Requests.feeLimitMsat(request.getFeeLimitSat(), request.getFeeLimitMsat()),
                Math.min(cltvLimit, Limits.MAX_CLTV_EXPIRY_DELTA),
                1000L * Requests.within("timeout_seconds", timeout, 1, MAX_TIMEOUT_SECONDS),
                request.getOutgoingChanIdsList().stream().map(ShortChannelId::new).toList(),
                Math.min(Requests.within("max_parts", Integer.toUnsignedLong(parts), 1, MAX_PARTS),
                        PaymentOrder.MAX_PARTS),
                RouteMessages.lastHop(request.getLastHopPubkey()),
                request.getMaxShardSizeMsat() <= 0 ? Long.MAX_VALUE : request.getMaxShardSizeMsat());
        return new PaymentCalls.Options(limits, records(request.getDestCustomRecordsMap()),
                request.getAllowSelfPayment());
    }

    static Map<Long, Bytes> records(Map<Long, ByteString> custom) {
        Map<Long, Bytes> records = new HashMap<>();
        custom.forEach((type, value) -> records.put(type, Bytes.wrap(value.toByteArray())));
        return records;
    }

    /** Of a payment without an invoice. */
    static PaymentCalls.Payee payee(SendPaymentRequest request, long amountMsat) {
        return new PaymentCalls.Payee(Requests.publicKey("dest", request.getDest()),
                Requests.bytes32("payment_hash", request.getPaymentHash()), amountMsat,
                RouteMessages.finalDelta(request.getFinalCltvDelta()),
                Requests.optional32("payment_addr", request.getPaymentAddr()),
                RouteMessages.routingHints(request.getRouteHintsList()));
    }

    static Payment.Builder payment(Listed<PaymentView> listed) {
        PaymentView payment = listed.view();
        PaymentOrder order = payment.order();
        long feeMsat = payment.feeMsat();
        var message = Payment.newBuilder().setPaymentHash(order.paymentHash().toHex())
                .setValue(order.amountMsat() / 1000).setValueSat(order.amountMsat() / 1000)
                .setValueMsat(order.amountMsat()).setCreationDate(payment.startedAtMs() / 1000)
                .setCreationTimeNs(payment.startedAtMs() * NANOS_PER_MS)
                .setFee(feeMsat / 1000).setFeeSat(feeMsat / 1000).setFeeMsat(feeMsat)
                .setPaymentPreimage(payment.preimage().orElse(Bytes32.ZEROES).toHex())
                .setPaymentRequest(order.paymentRequest().orElse("")).setPaymentIndex(listed.number())
                .setStatus(switch (payment.status()) {
                    case IN_FLIGHT -> Payment.PaymentStatus.IN_FLIGHT;
                    case SUCCEEDED -> Payment.PaymentStatus.SUCCEEDED;
                    case FAILED -> Payment.PaymentStatus.FAILED;
                });
        payment.failure().ifPresent(failure -> message.setFailureReason(switch (failure) {
            case TIMEOUT -> PaymentFailureReason.FAILURE_REASON_TIMEOUT;
            case NO_ROUTE -> PaymentFailureReason.FAILURE_REASON_NO_ROUTE;
            case ERROR -> PaymentFailureReason.FAILURE_REASON_ERROR;
            case INCORRECT_PAYMENT_DETAILS -> PaymentFailureReason.FAILURE_REASON_INCORRECT_PAYMENT_DETAILS;
            case INSUFFICIENT_BALANCE -> PaymentFailureReason.FAILURE_REASON_INSUFFICIENT_BALANCE;
        }));
        payment.attempts().forEach(attempt -> message.addHtlcs(attempt(attempt, payment)));
        return message;
    }

    static ListPaymentsResponse.Builder payments(List<Listed<PaymentView>> page, boolean omitHops) {
        var response = ListPaymentsResponse.newBuilder();
        for (Listed<PaymentView> listed : page) {
            Payment.Builder payment = payment(listed);
            if (omitHops) {
                payment.getHtlcsBuilderList().forEach(attempt -> attempt.getRouteBuilder().clearHops());
            }
            response.addPayments(payment);
        }
        if (!page.isEmpty()) {
            response.setFirstIndexOffset(page.getFirst().number()).setLastIndexOffset(page.getLast().number());
        }
        return response;
    }

    static HTLCAttempt attempt(Attempt attempt, PaymentView payment) {
        PaymentOrder order = payment.order();
        Route.Builder route = RouteMessages.route(attempt.start().hops(), _ -> 0);
        Hop.Builder last = RouteMessages.lastHop(route);
        order.paymentSecret().ifPresent(secret -> last.setMppRecord(MPPRecord.newBuilder()
                .setPaymentAddr(Messages.bytes(secret)).setTotalAmtMsat(order.amountMsat())));
        order.records().forEach((type, value) -> last.putCustomRecords(type, Messages.bytes(value)));
        var message = HTLCAttempt.newBuilder().setAttemptId(attempt.start().number()).setRoute(route)
                .setStatus(HTLCStatus.IN_FLIGHT).setAttemptTimeNs(attempt.start().atMs() * NANOS_PER_MS);
        attempt.end().ifPresent(end -> {
            message.setResolveTimeNs(end.atMs() * NANOS_PER_MS);
            switch (end) {
                case AttemptFailed failed -> message.setStatus(HTLCStatus.FAILED).setFailure(Failure.newBuilder()
                        .setCode(code(failed.code())).setFailureSourceIndex(failed.source()));
                case PaymentSucceeded _ -> message.setStatus(HTLCStatus.SUCCEEDED)
                        .setPreimage(payment.preimage().map(Messages::bytes).orElse(ByteString.EMPTY));
            }
        });
        return message.build();
    }

    /** @param code of BOLT 4 */
    public static FailureCode code(int code) {
        return CODES.getOrDefault(code, FailureCode.UNKNOWN_FAILURE);
    }
}
