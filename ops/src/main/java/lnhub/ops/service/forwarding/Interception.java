package lnhub.ops.service.forwarding;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.api.Decider;
import lnhub.actors.api.Place;
import lnhub.actors.api.Updates;
import lnhub.actors.rpc.InterceptorCalls;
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
 * One program that decides what is forwarded, in lnd's messages: the answers that it gives. What is wrong with one ends
 * the stream, as in lnd; what waits for it goes on after a while, unless it is back.
 */
final class Interception implements StreamObserver<ForwardHtlcInterceptResponse> {
    /** An encrypted failure message: 256 bytes, their two lengths and a hash (BOLT 4, "Returning Errors"). */
    private static final int FAILURE_SIZE = 256 + 4 + 32;
    /** What may be failed here, by the codes of BOLT 4. lnd takes no others either. */
    private static final Map<FailureCode, Integer> CODES = Map.of(
            FailureCode.RESERVED, FailureMessage.UPDATE | 7,
            FailureCode.TEMPORARY_CHANNEL_FAILURE, FailureMessage.UPDATE | 7,
            FailureCode.INVALID_ONION_VERSION, FailureMessage.INVALID_ONION_VERSION,
            FailureCode.INVALID_ONION_HMAC, FailureMessage.INVALID_ONION_HMAC,
            FailureCode.INVALID_ONION_KEY, FailureMessage.INVALID_ONION_KEY);

    private Optional<Decider> decider = Optional.empty();
    private Optional<Updates<HeldForward>> questions = Optional.empty();

    private Interception() {
    }

    static Interception begin(InterceptorCalls interceptor, OpenStreams streams,
            StreamObserver<ForwardHtlcInterceptRequest> caller) {
        Interception answers = new Interception();
        streams.<HeldForward, ForwardHtlcInterceptRequest>open(caller, updates -> {
            Decider decider = interceptor.decideForwards(updates);
            answers.begun(decider, updates);
            return decider;
        }, forward -> Optional.of(question(forward)));
        return answers;
    }

    private synchronized void begun(Decider begun, Updates<HeldForward> updates) {
        decider = Optional.of(begun);
        questions = Optional.of(updates);
    }

    private static ForwardHtlcInterceptRequest question(HeldForward forward) {
        var question = ForwardHtlcInterceptRequest.newBuilder()
                .setIncomingCircuitKey(CircuitKey.newBuilder().setChanId(forward.incoming().value())
                        .setHtlcId(forward.place().htlcId()))
                .setIncomingAmountMsat(forward.amountInMsat()).setIncomingExpiry((int) forward.expiryIn())
                .setPaymentHash(Messages.bytes(forward.paymentHash()))
                .setOutgoingRequestedChanId(forward.wanted().value())
                .setOutgoingAmountMsat(forward.amountOutMsat()).setOutgoingExpiry((int) forward.expiryOut())
                .setOnionBlob(Messages.bytes(forward.onion())).setAutoFailHeight(forward.failedAt());
        forward.records().forEach((type, value) -> question.putCustomRecords(type, Messages.bytes(value)));
        return question.build();
    }

    @Override
    public synchronized void onNext(ForwardHtlcInterceptResponse answer) {
        decider.ifPresent(deciding -> {
            try {
                decide(answer, deciding);
            } catch (RuntimeException refused) {
                decider = Optional.empty();
                questions.orElseThrow().failed(refused);
            }
        });
    }

    private static void decide(ForwardHtlcInterceptResponse answer, Decider decider) {
        Requests.refuse(answer);
        if (!answer.hasIncomingCircuitKey()) {
            throw Requests.invalid("CircuitKey missing from ForwardHtlcInterceptResponse");
        }
        Place place = new Place(new ShortChannelId(answer.getIncomingCircuitKey().getChanId()),
                answer.getIncomingCircuitKey().getHtlcId());
        switch (answer.getAction()) {
            case RESUME -> decider.resume(place, 0);
            case RESUME_MODIFIED -> {
                Requests.refuse(answer, "in_amount_msat", "out_wire_custom_records");
                decider.resume(place, answer.getOutAmountMsat());
            }
            case SETTLE -> decider.settle(place, Requests.bytes32("preimage", answer.getPreimage()));
            case FAIL -> fail(answer, place, decider);
            case UNRECOGNIZED -> throw Requests.invalid("unrecognized resolve action " + answer.getActionValue());
        }
    }

    private static void fail(ForwardHtlcInterceptResponse answer, Place place, Decider decider) {
        ByteString message = answer.getFailureMessage();
        if (message.isEmpty()) {
            Integer code = CODES.get(answer.getFailureCode());
            if (code == null) {
                throw Requests.invalid("unsupported failure code: " + answer.getFailureCode() + "; allowed are"
                        + " TEMPORARY_CHANNEL_FAILURE, INVALID_ONION_VERSION, INVALID_ONION_HMAC, INVALID_ONION_KEY");
            }
            decider.fail(place, code);
            return;
        }
        if (answer.getFailureCodeValue() != 0) {
            throw Requests.invalid("failure message and failure code are mutually exclusive");
        }
        if (message.size() != FAILURE_SIZE) {
            throw Requests.invalid("failure_message must be " + FAILURE_SIZE + " bytes, got " + message.size());
        }
        decider.fail(place, Bytes.wrap(message.toByteArray()));
    }

    /** The client has gone: that ends its stream of questions too, and with it all. */
    @Override
    public void onError(Throwable gone) {
    }

    /** It says no more, so nothing can wait for it. */
    @Override
    public synchronized void onCompleted() {
        decider.ifPresent(Decider::leave);
        decider = Optional.empty();
        questions.ifPresent(Updates::completed);
    }
}
