package lnhub.node.signer.wire;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import lnhub.node.signer.codec.Codec;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;

/** The signer's gRPC service. */
public final class Wire {
    public static final String SERVICE = "lnhub.Signer";
    /** A hub process keeps one open, for its {@link Call}s. Replies come in any order. */
    public static final MethodDescriptor<Frame, Frame> CALLS =
            method("Calls", MethodDescriptor.MethodType.BIDI_STREAMING);
    public static final MethodDescriptor<Frame, Frame> OPERATE = method("Operate", MethodDescriptor.MethodType.UNARY);
    /** Its value is {@link #hello}. The signer refuses a stream whose value is not its own. */
    public static final Metadata.Key<String> HELLO = Metadata.Key.of("hello", Metadata.ASCII_STRING_MARSHALLER);

    public static final Codec<Call> CALL = new Codec<>(Call.class);
    public static final Codec<Reply> REPLY = new Codec<>(Reply.class);
    public static final Codec<OperatorCall> OPERATOR_CALL = new Codec<>(OperatorCall.class);
    public static final Codec<OperatorReply> OPERATOR_REPLY = new Codec<>(OperatorReply.class);

    /** A full commitment takes 60 kB for each funding, and a parent transaction up to 400 kB. */
    public static final int MAX_MESSAGE_BYTES = 4 << 20;
    /** A hub that has fewer calls unanswered than these, with fewer bytes, is never made to wait for a status. */
    public static final int MAX_OPEN_CALLS = 1_024;
    public static final int MAX_OPEN_BYTES = 16 << 20;
    /** Fixed, or gRPC would tune it with pings between the calls. */
    public static final int FLOW_CONTROL_BYTES = 1 << 20;

    /** It changes with every change to a message, so that nobody can forget to raise it. */
    private static final String VERSION = Hashes.sha256((CALL.shape() + REPLY.shape()).getBytes(StandardCharsets.UTF_8))
            .toHex().substring(0, 16);

    private Wire() {
    }

    public static String hello(PublicKey nodeId, String network) {
        return "node " + nodeId + " on " + network.toLowerCase(Locale.ROOT) + " with messages of version " + VERSION;
    }

    /** On one line, for the operator. */
    public static String reason(Status status) {
        return Objects.requireNonNullElse(status.getDescription(), status.getCode().name()).lines().findFirst()
                .orElse("") + Stream.iterate(status.getCause(), Objects::nonNull, Throwable::getCause)
                .reduce((_, deeper) -> deeper).map(root -> ": " + root).orElse("");
    }

    private static MethodDescriptor<Frame, Frame> method(String name, MethodDescriptor.MethodType type) {
        return MethodDescriptor.newBuilder(Frame.MARSHALLER, Frame.MARSHALLER).setType(type)
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, name)).build();
    }
}
