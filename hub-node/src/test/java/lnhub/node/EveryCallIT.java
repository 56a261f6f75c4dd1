package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import lnhub.ops.chainrpc.ChainKitGrpc;
import lnhub.ops.chainrpc.ChainNotifierGrpc;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.OffersGrpc;
import lnhub.ops.hubrpc.PageGrpc;
import lnhub.ops.hubrpc.SplicesGrpc;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.StateGrpc;
import lnhub.ops.peersrpc.PeersGrpc;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.verrpc.VersionerGrpc;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.ops.wtclientrpc.WatchtowerClientGrpc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whatever a client asks, each call of a running hub answers, or says what is wrong with it: never that it failed. */
@Tag("proof")
@Timeout(600)
class EveryCallIT {
    private static final int DEEPEST = 3;

    /** What all fields of a request are filled with. */
    private enum Filling {
        /** The defaults. */
        NOTHING,
        /** What no field can hold. */
        WRONG,
        /** What looks right, and names nothing that there is. */
        UNKNOWN
    }

    private static Stream<MethodDescriptor<?, ?>> calls() {
        return Stream.of(LightningGrpc.getServiceDescriptor(), RouterGrpc.getServiceDescriptor(),
                WalletKitGrpc.getServiceDescriptor(), InvoicesGrpc.getServiceDescriptor(),
                ChainNotifierGrpc.getServiceDescriptor(), PeersGrpc.getServiceDescriptor(),
                StateGrpc.getServiceDescriptor(), VersionerGrpc.getServiceDescriptor(), HubGrpc.getServiceDescriptor(),
                OffersGrpc.getServiceDescriptor(), SplicesGrpc.getServiceDescriptor(), BooksGrpc.getServiceDescriptor(),
                ChainKitGrpc.getServiceDescriptor(), SignerGrpc.getServiceDescriptor(), PageGrpc.getServiceDescriptor(),
                WatchtowerClientGrpc.getServiceDescriptor())
                .map(ServiceDescriptor::getMethods).flatMap(methods -> methods.stream())
                .filter(call -> call.getType().clientSendsOneMessage()
                        && !call.equals(LightningGrpc.getStopDaemonMethod())
                        && !call.equals(HubGrpc.getRotateMacaroonsMethod()));
    }

    @Test
    void noQuestionIsTooMuchForACall(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubBetween nodes = HubBetween.start(network);
            nodes.openChannels(network);
            List<String> faults = new ArrayList<>();
            try (NodeClient client = HubBetween.client(nodes.hub())) {
                for (Filling filling : Filling.values()) {
                    calls().forEach(call -> {
                        Status end = end(client.lightning().getChannel(), call, filling);
                        if (List.of(Status.Code.INTERNAL, Status.Code.UNKNOWN, Status.Code.UNAUTHENTICATED)
                                .contains(end.getCode())) {
                            faults.add(call.getFullMethodName() + ", " + filling + ": " + end.getDescription());
                        }
                    });
                }
            }
            assertThat(faults).isEmpty();
        }
    }

    @SuppressWarnings("unchecked")
    private static Status end(Channel channel, MethodDescriptor<?, ?> method, Filling filling) {
        var call = (MethodDescriptor<Message, Message>) method;
        Message.Builder request = ((PrototypeMarshaller<Message>) call.getRequestMarshaller()).getMessagePrototype()
                .newBuilderForType();
        if (filling != Filling.NOTHING) {
            fill(request, filling, 0);
        }
        // A stream may have nothing to say, and a payment waits for its peers.
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(
                call.getType().serverSendsOneMessage() ? 30 : 1, TimeUnit.SECONDS);
        try {
            if (call.getType().serverSendsOneMessage()) {
                ClientCalls.blockingUnaryCall(channel, call, options, request.build());
            } else {
                ClientCalls.blockingServerStreamingCall(channel, call, options, request.build())
                        .forEachRemaining(update -> { });
            }
            return Status.OK;
        } catch (StatusRuntimeException refused) {
            return refused.getStatus();
        }
    }

    private static void fill(Message.Builder message, Filling filling, int depth) {
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean nested = field.getJavaType() == FieldDescriptor.JavaType.MESSAGE;
            if (nested && depth < DEEPEST) {
                Message.Builder inner = message.newBuilderForField(field);
                fill(inner, filling, depth + 1);
                set(message, field, inner.build());
            } else if (!nested) {
                set(message, field, value(field, filling == Filling.WRONG));
            }
        }
    }

    private static void set(Message.Builder message, FieldDescriptor field, Object value) {
        if (field.isRepeated()) {
            message.addRepeatedField(field, value);
        } else {
            message.setField(field, value);
        }
    }

    private static Object value(FieldDescriptor field, boolean wrong) {
        return switch (field.getJavaType()) {
            case INT -> wrong ? -1 : 1;
            case LONG -> wrong ? -1L : 1L;
            case FLOAT -> wrong ? Float.NaN : 1F;
            case DOUBLE -> wrong ? Double.NaN : 1D;
            case BOOLEAN -> wrong;
            case STRING -> wrong ? "\u0000:x" : "02".repeat(32);
            case BYTE_STRING -> ByteString.copyFrom(new byte[wrong ? 1 : 32]);
            case ENUM -> wrong ? field.getEnumType().getValues().getLast() : field.getEnumType().getValues().getFirst();
            case MESSAGE -> throw new IllegalArgumentException("filled by itself");
        };
    }
}
