package lnhub.ops.api;

import io.grpc.netty.shaded.io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiator.ProtocolNegotiator;
import io.grpc.netty.shaded.io.grpc.netty.InternalProtocolNegotiators;
import io.grpc.netty.shaded.io.grpc.netty.ProtocolNegotiationEvent;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.AsciiString;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import lnhub.ops.access.PlaintextClients;

/**
 * Shows each connection to {@link Strangers}, and can let clients of this machine come without TLS, on the same port:
 * the first byte that a client sends says what it speaks. gRPC has no public way to do either.
 */
final class OptionalTls implements ProtocolNegotiator {
    /** The type of a TLS record with a handshake (RFC 8446, section 5.1); HTTP/2 begins with a letter. */
    private static final int HANDSHAKE = 22;

    private final ProtocolNegotiator tls;
    private final ProtocolNegotiator plaintext = InternalProtocolNegotiators.serverPlaintext();
    private final boolean plaintextHere;
    private final Strangers strangers;

    OptionalTls(SslContext context, boolean plaintextHere, Strangers strangers) {
        this.plaintextHere = plaintextHere;
        this.strangers = strangers;
        this.tls = InternalProtocolNegotiators.serverTls(context);
    }

    @Override
    public AsciiString scheme() {
        return tls.scheme();
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler connection) {
        return new FirstByte(connection);
    }

    @Override
    public void close() {
        tls.close();
        plaintext.close();
    }

    private final class FirstByte extends ByteToMessageDecoder {
        private final GrpcHttp2ConnectionHandler connection;
        private ProtocolNegotiationEvent begun;
        private Optional<Strangers.Connection> stranger;

        private FirstByte(GrpcHttp2ConnectionHandler connection) {
            this.connection = connection;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext client) {
            stranger = strangers.connected(client.channel());
        }

        /** Whoever comes next waits for this event. */
        @Override
        public void userEventTriggered(ChannelHandlerContext client, Object event) throws Exception {
            if (event instanceof ProtocolNegotiationEvent first) {
                begun = first;
            } else {
                super.userEventTriggered(client, event);
            }
        }

        @Override
        protected void decode(ChannelHandlerContext client, ByteBuf in, List<Object> out) {
            boolean secure = in.getUnsignedByte(in.readerIndex()) == HANDSHAKE;
            if (stranger.isEmpty() || !secure && !(plaintextHere && isHere(client))) {
                stranger.ifPresent(_ -> PlaintextClients.refused("gRPC", client.channel().remoteAddress()));
                in.skipBytes(in.readableBytes());
                client.close();
                return;
            }
            client.pipeline().addAfter(client.name(), null, (secure ? tls : plaintext).newHandler(connection));
            client.fireUserEventTriggered(begun);
            if (secure) {
                client.pipeline().addAfter(client.pipeline().context(SslHandler.class).name(), null,
                        new StrangersFrames(stranger.get()));
            }
            // What has been read goes on to whom was added.
            client.pipeline().remove(this);
        }

        private static boolean isHere(ChannelHandlerContext client) {
            return client.channel().remoteAddress() instanceof InetSocketAddress remote
                    && remote.getAddress().isLoopbackAddress();
        }
    }
}
