package lnhub.ops.rest;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import lnhub.ops.json.JsonInput;

/**
 * The call that an HTTP request means.
 *
 * @param verb   of HTTP
 * @param uri    as it was sent
 * @param inPath fields of the call's request, by name
 */
record Question(MethodDescriptor<Message, Message> method, String verb, String uri, Map<String, String> inPath) {

    /**
     * @param methods that are served, by full name
     * @throws StatusRuntimeException when there is no such call
     */
    static Question of(Map<String, MethodDescriptor<Message, Message>> methods, String verb, String uri) {
        Paths.Target target = Paths.find(verb, uri.split("\\?", 2)[0]).orElseThrow(() ->
                Status.NOT_FOUND.withDescription("Not Found").asRuntimeException());
        MethodDescriptor<Message, Message> method = methods.get(target.fullMethod());
        if (method == null) {
            throw Status.UNIMPLEMENTED.withDescription(target.fullMethod() + " is not supported by this node")
                    .asRuntimeException();
        }
        return new Question(method, verb, uri, target.fields());
    }

    /** Else all of it stands in the address. */
    boolean hasBody() {
        return verb.equals("POST");
    }

    /** @throws IllegalArgumentException when something is not what its field holds */
    Message message(String body) throws InvalidProtocolBufferException {
        var marshaller = (PrototypeMarshaller<Message>) method.getRequestMarshaller();
        Message.Builder message = marshaller.getMessagePrototype().newBuilderForType();
        if (!hasBody()) {
            new QueryStringDecoder(uri).parameters()
                    .forEach((name, texts) -> RequestFields.set(message, name, texts));
        } else if (!body.isBlank()) {
            JsonInput.check(body);
            EndlessNumbers.refuse(body, message.getDescriptorForType());
            JsonInput.merge(body, message);
        }
        inPath.forEach((name, text) -> RequestFields.set(message, name, List.of(text)));
        return message.build();
    }
}
