package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.stream.Stream;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.Invoice;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.routerrpc.RouterGrpc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** gRPC requests that no service gets to see. */
@Tag("ci")
class UnreadableRequestsTest extends TransportFixture {
    private static final MethodDescriptor.Marshaller<byte[]> AS_IT_IS = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] request) {
            return new ByteArrayInputStream(request);
        }

        @Override
        public byte[] parse(InputStream answer) {
            throw new AssertionError("the request was answered");
        }
    };

    static Stream<Arguments> requests() {
        byte[] large = Invoice.newBuilder().setMemo("x".repeat(2 * ApiServer.MAX_REQUEST_BYTES)).build().toByteArray();
        String limit = String.valueOf(ApiServer.MAX_REQUEST_BYTES);
        byte[] cutOff = {0x0a, 0x05, 'x'};
        return Stream.of(LightningGrpc.getAddInvoiceMethod(), RouterGrpc.getSendPaymentV2Method(),
                LightningGrpc.getChannelAcceptorMethod()).map(MethodDescriptor::getFullMethodName).flatMap(method ->
                        Stream.of(Arguments.of(method, "gzip", large, Status.Code.RESOURCE_EXHAUSTED, limit),
                                Arguments.of(method, "identity", cutOff, Status.Code.INVALID_ARGUMENT,
                                        "the request cannot be read")));
    }

    @ParameterizedTest(name = "{0}, {1}: {4}")
    @MethodSource("requests")
    void theRefusalNamesItsCause(String method, String compression, byte[] request, Status.Code code, String cause) {
        MethodDescriptor<byte[], byte[]> raw = MethodDescriptor.newBuilder(AS_IT_IS, AS_IT_IS)
                .setType(MethodDescriptor.MethodType.UNARY).setFullMethodName(method).build();

        assertStatus(() -> ClientCalls.blockingUnaryCall(channel, raw,
                CallOptions.DEFAULT.withCompression(compression), request), code, cause);

        lightning.getInfo(GetInfoRequest.getDefaultInstance());
        assertThat(received).extracting(Received::rpc).containsExactly("lnrpc.Lightning/GetInfo");
    }
}
