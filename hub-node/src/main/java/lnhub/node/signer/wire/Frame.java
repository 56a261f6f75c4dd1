package lnhub.node.signer.wire;

import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * One gRPC message. The id stands outside of the body so that a malformed call can be refused like any other.
 *
 * @param id chosen by the caller, and repeated in the reply
 */
public record Frame(long id, byte[] body) {
    static final MethodDescriptor.Marshaller<Frame> MARSHALLER = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(Frame frame) {
            return new ByteArrayInputStream(
                    ByteBuffer.allocate(Long.BYTES + frame.body.length).putLong(frame.id).put(frame.body).array());
        }

        @Override
        public Frame parse(InputStream stream) {
            try {
                long id = ByteBuffer.wrap(stream.readNBytes(Long.BYTES)).getLong();
                // gRPC's streams know their length, which saves the buffers of readAllBytes.
                return new Frame(id, stream instanceof KnownLength ? stream.readNBytes(stream.available())
                        : stream.readAllBytes());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    };
}
