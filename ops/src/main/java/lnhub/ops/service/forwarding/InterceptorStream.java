package lnhub.ops.service.forwarding;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.api.Updates;
import lnhub.actors.rpc.Interceptor;
import lnhub.actors.rpc.Interceptor.HtlcKey;
import lnhub.actors.rpc.InterceptorCalls;
import lnhub.actors.services.Refusals;
import lnhub.ops.api.Messages;
import lnhub.ops.api.OpenStreams;
import lnhub.ops.api.Requests;
import lnhub.ops.lnrpc.Failure.FailureCode;
import lnhub.ops.routerrpc.CircuitKey;
import lnhub.ops.routerrpc.ForwardHtlcInterceptRequest;
import lnhub.ops.routerrpc.ForwardHtlcInterceptResponse;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;

/**
 * The server's side of HtlcInterceptor. A bad response ends the stream, as in lnd; what is held goes on after a while,
 * unless the client is back.
 */
final class InterceptorStream implements StreamObserver<ForwardHtlcInterceptResponse> {
    /** An encrypted failure message: 256 bytes, their two lengths and a hash (BOLT 4, "Returning Errors"). */
    private static final int FAILURE_SIZE = 256 + 4 + 32;
    /** What may be failed here, by the codes of BOLT 4. lnd takes no others either. */
    private static final Map<FailureCode, Integer> CODES = Map.of(
            FailureCode.RESERVED, FailureMessage.UPDATE | 7,
            FailureCode.TEMPORARY_CHANNEL_FAILURE, FailureMessage.UPDATE | 7,
            FailureCode.INVALID_ONION_VERSION, FailureMessage.INVALID_ONION_VERSION,
            FailureCode.INVALID_ONION_HMAC, FailureMessage.INVALID_ONION_HMAC,
            FailureCode.INVALID_ONION_KEY, FailureMessage.INVALID_ONION_KEY);

    private Optional<Interceptor> interceptor = Optional.empty();
    private Optional<Updates<HeldForward>> requests = Optional.empty();

    private InterceptorStream() {
    }

    static InterceptorStream begin(InterceptorCalls calls, OpenStreams streams,
            StreamObserver<ForwardHtlcInterceptRequest> caller) {
        InterceptorStream stream = new InterceptorStream();
        streams.<HeldForward, ForwardHtlcInterceptRequest>open(caller, updates -> {
            Interceptor interceptor = calls.connect(updates);
            stream.begun(interceptor, updates);
            return interceptor;
        }, forward -> Optional.of(request(forward)));
        return stream;
    }

    private synchronized void begun(Interceptor begun, Updates<HeldForward> updates) {
        interceptor = Optional.of(begun);
        requests = Optional.of(updates);
    }

    private static ForwardHtlcInterceptRequest request(HeldForward forward) {
        var request = ForwardHtlcInterceptRequest.newBuilder()
                .setIncomingCircuitKey(CircuitKey.newBuilder().setChanId(forward.incoming().value())
                        .setHtlcId(forward.place().htlcId()))
                .setIncomingAmountMsat(forward.amountInMsat()).setIncomingExpiry((int) forward.expiryIn())
                .setPaymentHash(Messages.bytes(forward.paymentHash()))
                .setOutgoingRequestedChanId(forward.wanted().value())
                .setOutgoingAmountMsat(forward.amountOutMsat()).setOutgoingExpiry((int) forward.expiryOut())
                .setOnionBlob(Messages.bytes(forward.onion())).setAutoFailHeight(forward.failedAt());
        forward.records().forEach((type, value) -> request.putCustomRecords(type, Messages.bytes(value)));
        return request.build();
    }

    @Override
    public synchronized void onNext(ForwardHtlcInterceptResponse response) {
        interceptor.ifPresent(connected -> {
            try {
                resolve(response, connected);
            } catch (RuntimeException refused) {
                interceptor = Optional.empty();
                requests.orElseThrow().failed(refused);
            }
        });
    }

    private static void resolve(ForwardHtlcInterceptResponse response, Interceptor interceptor) {
        Requests.refuse(response);
        if (!response.hasIncomingCircuitKey()) {
            throw Refusals.invalid("CircuitKey missing from ForwardHtlcInterceptResponse");
        }
        HtlcKey key = new HtlcKey(new ShortChannelId(response.getIncomingCircuitKey().getChanId()),
                response.getIncomingCircuitKey().getHtlcId());
        switch (response.getAction()) {
            case RESUME -> interceptor.resume(key, 0);
            case RESUME_MODIFIED -> {
                Requests.refuse(response, "in_amount_msat", "out_wire_custom_records");
                interceptor.resume(key, response.getOutAmountMsat());
            }
            case SETTLE -> interceptor.settle(key, Requests.bytes32("preimage", response.getPreimage()));
            case FAIL -> fail(response, key, interceptor);
            case UNRECOGNIZED -> throw Refusals.invalid("unrecognized resolve action " + response.getActionValue());
        }
    }

    private static void fail(ForwardHtlcInterceptResponse response, HtlcKey key, Interceptor interceptor) {
        ByteString message = response.getFailureMessage();
        if (message.isEmpty()) {
            Integer code = CODES.get(response.getFailureCode());
            if (code == null) {
                throw Refusals.invalid("unsupported failure code: " + response.getFailureCode() + "; allowed are"
                        + " TEMPORARY_CHANNEL_FAILURE, INVALID_ONION_VERSION, INVALID_ONION_HMAC, INVALID_ONION_KEY");
            }
            interceptor.fail(key, code);
            return;
        }
        if (response.getFailureCodeValue() != 0) {
            throw Refusals.invalid("failure message and failure code are mutually exclusive");
        }
        if (message.size() != FAILURE_SIZE) {
            throw Refusals.invalid("failure_message must be " + FAILURE_SIZE + " bytes, got " + message.size());
        }
        interceptor.fail(key, Bytes.wrap(message.toByteArray()));
    }

    /** The client has gone: that ends its stream of requests too, and with it all. */
    @Override
    public void onError(Throwable gone) {
    }

    /** It says no more, so nothing can wait for it. */
    @Override
    public synchronized void onCompleted() {
        interceptor.ifPresent(Interceptor::leave);
        interceptor = Optional.empty();
        requests.ifPresent(Updates::completed);
    }
}
