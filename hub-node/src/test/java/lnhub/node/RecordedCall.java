package lnhub.node;

import com.google.protobuf.Descriptors;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.ProtoServiceDescriptorSupplier;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import lnhub.ops.chainrpc.ChainKitGrpc;
import lnhub.ops.chainrpc.ChainNotifierGrpc;
import lnhub.ops.hubrpc.BooksGrpc;
import lnhub.ops.hubrpc.FeesGrpc;
import lnhub.ops.hubrpc.HubGrpc;
import lnhub.ops.hubrpc.OffersGrpc;
import lnhub.ops.hubrpc.PageGrpc;
import lnhub.ops.invoicesrpc.InvoicesGrpc;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.StateGrpc;
import lnhub.ops.routerrpc.RouterGrpc;
import lnhub.ops.signrpc.SignerGrpc;
import lnhub.ops.verrpc.VersionerGrpc;
import lnhub.ops.walletrpc.WalletKitGrpc;
import lnhub.ops.wtclientrpc.WatchtowerClientGrpc;

/**
 * A call as a line of text: {@code > lnrpc.Lightning/SubscribeInvoices {"add_index":1} first 2}. The request is JSON
 * in which bytes are written as "0x…". Without "first", a stream is read to its end.
 */
record RecordedCall(MethodDescriptor<Message, Message> method, Message request, int maxMessages) {
    static final String PREFIX = "> ";
    private static final Pattern LINE = Pattern.compile(PREFIX + "(\\S+)(?: (\\{.*}))?(?: first (\\d+))?");
    private static final Pattern BYTES = Pattern.compile("(?<=\")0x(\\p{XDigit}*)(?=\")");
    private static final List<ServiceDescriptor> SERVICES = List.of(
            BooksGrpc.getServiceDescriptor(),
            ChainKitGrpc.getServiceDescriptor(),
            ChainNotifierGrpc.getServiceDescriptor(),
            FeesGrpc.getServiceDescriptor(),
            HubGrpc.getServiceDescriptor(),
            InvoicesGrpc.getServiceDescriptor(),
            LightningGrpc.getServiceDescriptor(),
            OffersGrpc.getServiceDescriptor(),
            PageGrpc.getServiceDescriptor(),
            RouterGrpc.getServiceDescriptor(),
            SignerGrpc.getServiceDescriptor(),
            StateGrpc.getServiceDescriptor(),
            VersionerGrpc.getServiceDescriptor(),
            WalletKitGrpc.getServiceDescriptor(),
            WatchtowerClientGrpc.getServiceDescriptor());

    record Answer(List<Message> messages, Status status) {
    }

    static RecordedCall parse(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not a call: " + line);
        }
        Descriptors.MethodDescriptor schema = schema(parts.group(1));
        Message request = DynamicMessage.getDefaultInstance(schema.getInputType());
        Message response = DynamicMessage.getDefaultInstance(schema.getOutputType());
        return new RecordedCall(
                MethodDescriptor.newBuilder(ProtoUtils.marshaller(request), ProtoUtils.marshaller(response))
                        .setFullMethodName(parts.group(1)).setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                        .build(),
                parts.group(2) == null ? request : fromJson(parts.group(2), request.toBuilder()),
                parts.group(3) == null ? Integer.MAX_VALUE : Integer.parseInt(parts.group(3)));
    }

    private static Descriptors.MethodDescriptor schema(String fullName) {
        return SERVICES.stream().map(service -> (ProtoServiceDescriptorSupplier) service.getSchemaDescriptor())
                .flatMap(service -> service.getServiceDescriptor().getMethods().stream())
                .filter(method -> fullName.equals(method.getService().getFullName() + "/" + method.getName()))
                .findAny().orElseThrow(() -> new IllegalArgumentException("no such call: " + fullName));
    }

    private static Message fromJson(String json, Message.Builder request) {
        try {
            JsonFormat.parser().merge(BYTES.matcher(json).replaceAll(
                    hex -> Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex.group(1)))), request);
            return request.build();
        } catch (InvalidProtocolBufferException wrong) {
            throw new IllegalArgumentException(json, wrong);
        }
    }

    Answer send(Channel node) {
        ClientCall<Message, Message> call = node.newCall(method,
                CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES));
        List<Message> messages = new ArrayList<>();
        try {
            Iterator<Message> stream = ClientCalls.blockingServerStreamingCall(call, request);
            while (messages.size() < maxMessages && stream.hasNext()) {
                messages.add(stream.next());
            }
            return new Answer(messages, Status.OK);
        } catch (StatusRuntimeException refused) {
            return new Answer(messages, refused.getStatus());
        } finally {
            call.cancel("enough messages", null);
        }
    }

    double medianMs(Channel node, int times) {
        return Stream.generate(() -> {
            long start = System.nanoTime();
            send(node);
            return System.nanoTime() - start;
        }).limit(times).sorted().toList().get(times / 2) / 1e6;
    }
}
