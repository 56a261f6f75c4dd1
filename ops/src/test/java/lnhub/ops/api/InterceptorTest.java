package lnhub.ops.api;

import static lnhub.ops.routerrpc.ResolveHoldForwardAction.FAIL;
import static lnhub.ops.routerrpc.ResolveHoldForwardAction.RESUME;
import static lnhub.ops.routerrpc.ResolveHoldForwardAction.RESUME_MODIFIED;
import static lnhub.ops.routerrpc.ResolveHoldForwardAction.SETTLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import akka.actor.testkit.typed.javadsl.TestProbe;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestHub;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.Failure.FailureCode;
import lnhub.ops.routerrpc.CircuitKey;
import lnhub.ops.routerrpc.ForwardHtlcInterceptRequest;
import lnhub.ops.routerrpc.ForwardHtlcInterceptResponse;
import lnhub.ops.routerrpc.ResolveHoldForwardAction;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.service.forwarding.ForwardingService;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.onion.FailureMessage;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** HtlcInterceptor over gRPC. Each test has a new stream, on which one HTLC is held. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InterceptorTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final CircuitKey KEY = CircuitKey.newBuilder().setChanId(TestStates.id(1).value()).setHtlcId(7)
            .build();
    private static final Bytes32 PREIMAGE = TestStates.bytes32(9);
    private static final Bytes32 HASH = Hashes.sha256(PREIMAGE.unsafeArray());
    private static final Bytes ONION = Bytes.fromHex("00ff");

    /** Requests, and then how the stream ended. */
    private final BlockingQueue<Object> received = new LinkedBlockingQueue<>();
    private TestHub hub;
    private ApiServer server;
    private ManagedChannel channel;
    private TestProbe<ChannelCommand> incoming;
    private ChannelRef ref;
    private int streams;
    private StreamObserver<ForwardHtlcInterceptResponse> responses;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        hub = new TestHub(folder);
        server = TestAccess.serve(Rpcs.of(new ForwardingService(hub.history, hub.interceptor, new OpenStreams())),
                folder);
        channel = TestAccess.channel(server.address(), ClientAccess.of(folder));
    }

    @AfterAll
    void stop() throws Exception {
        channel.shutdownNow();
        server.close();
        hub.close();
    }

    @BeforeEach
    void intercept() throws InterruptedException {
        // A channel of its own, since the preimage of an earlier test is repeated to that test's channel.
        ref = TestStates.ref(++streams);
        incoming = hub.kit.createTestProbe(ChannelCommand.class);
        hub.others.put(ref, incoming.ref());
        responses = RouterGrpc.newStub(channel).htlcInterceptor(new StreamObserver<>() {
            @Override
            public void onNext(ForwardHtlcInterceptRequest request) {
                received.add(request);
            }

            @Override
            public void onError(Throwable end) {
                received.add(end.getMessage());
            }

            @Override
            public void onCompleted() {
                received.add("completed");
            }
        });
        awaitInterceptor(true);
        hub.feeds.held().tell(new HeldForward(new Origin.Forwarded(ref, 7), TestStates.id(1), 1_001_000, 900, HASH,
                TestStates.id(2), 1_000_000, 860, Map.of(65_537L, Bytes.fromHex("0102")), ONION, 880));
        assertThat(received.take()).isEqualTo(ForwardHtlcInterceptRequest.newBuilder().setIncomingCircuitKey(KEY)
                .setIncomingAmountMsat(1_001_000).setIncomingExpiry(900).setPaymentHash(Messages.bytes(HASH))
                .setOutgoingAmountMsat(1_000_000).setOutgoingExpiry(860)
                .setOutgoingRequestedChanId(TestStates.id(2).value()).setOnionBlob(Messages.bytes(ONION))
                .putCustomRecords(65_537, ByteString.fromHex("0102")).setAutoFailHeight(880).build());
    }

    @AfterEach
    void awaitEnd() {
        awaitInterceptor(false);
    }

    private void awaitInterceptor(boolean connected) {
        incoming.awaitAssert(PATIENCE, Duration.ofMillis(5),
                () -> assertThat(hub.feeds.held().isWanted()).isEqualTo(connected));
    }

    private static ForwardHtlcInterceptResponse.Builder response(ResolveHoldForwardAction action) {
        return ForwardHtlcInterceptResponse.newBuilder().setIncomingCircuitKey(KEY).setAction(action);
    }

    static Stream<Arguments> resolutions() {
        Bytes reason = Bytes.wrap(new byte[292]);
        return Stream.of(
                arguments(response(RESUME).setOutAmountMsat(5), new Command.ResumeHeld(7, 0)),
                arguments(response(RESUME_MODIFIED).setOutAmountMsat(999_000), new Command.ResumeHeld(7, 999_000)),
                arguments(response(SETTLE).setPreimage(Messages.bytes(PREIMAGE)),
                        new Command.EndHeld(7, new Settlement.Fulfilled(PREIMAGE))),
                arguments(response(FAIL), new Command.EndHeld(7,
                        new Settlement.Rejected(new FailureMessage.TemporaryChannelFailure(Bytes.EMPTY).encode()))),
                arguments(response(FAIL).setFailureCode(FailureCode.INVALID_ONION_HMAC), new Command.EndHeld(7,
                        new Settlement.FailedMalformed(0xc005, Hashes.sha256(ONION.unsafeArray())))),
                arguments(response(FAIL).setFailureMessage(Messages.bytes(reason)),
                        new Command.EndHeld(7, new Settlement.Failed(reason))));
    }

    @ParameterizedTest
    @MethodSource("resolutions")
    void aResolutionReachesTheIncomingChannel(ForwardHtlcInterceptResponse.Builder response, Command expected)
            throws InterruptedException {
        responses.onNext(response.build());
        responses.onCompleted();
        assertThat(received.take()).isEqualTo("completed");
        incoming.expectMessage(PATIENCE, new ChannelCommand.Tell(expected));
    }

    @Test
    void closingTheStreamResumesWhatIsHeld() throws InterruptedException {
        responses.onCompleted();
        assertThat(received.take()).isEqualTo("completed");
        incoming.expectMessage(PATIENCE, new ChannelCommand.Tell(new Command.ResumeHeld(7, 0)));
    }

    static Stream<Arguments> badResponses() {
        ByteString tooShort = ByteString.copyFrom(new byte[33]);
        return Stream.of(
                arguments(response(RESUME).clearIncomingCircuitKey(), "INVALID_ARGUMENT: CircuitKey missing"),
                arguments(response(RESUME).setIncomingCircuitKey(KEY.toBuilder().setHtlcId(8)),
                        "NOT_FOUND: forward does not exist"),
                arguments(response(SETTLE), "preimage must be 32 bytes, got 0"),
                arguments(response(SETTLE).setPreimage(Messages.bytes(HASH)), "preimage does not match hash"),
                arguments(response(FAIL).setFailureCode(FailureCode.MPP_TIMEOUT),
                        "unsupported failure code: MPP_TIMEOUT"),
                arguments(response(FAIL).setFailureMessage(tooShort), "failure_message must be 292 bytes, got 33"),
                arguments(response(FAIL).setFailureMessage(tooShort)
                        .setFailureCode(FailureCode.TEMPORARY_CHANNEL_FAILURE), "mutually exclusive"),
                arguments(response(RESUME_MODIFIED).setInAmountMsat(5), "in_amount_msat is not supported"),
                arguments(response(RESUME).setActionValue(9), "unrecognized resolve action 9"));
    }

    /** The interceptor may have paid for the HTLC, so it stays held for the next stream. */
    @ParameterizedTest
    @MethodSource("badResponses")
    void aBadResponseEndsTheStreamAndResolvesNothing(ForwardHtlcInterceptResponse.Builder response, String error)
            throws InterruptedException {
        responses.onNext(response.build());
        assertThat(received.take()).asString().contains(error);
        awaitInterceptor(false);
        incoming.expectNoMessage(Duration.ZERO);
    }
}
