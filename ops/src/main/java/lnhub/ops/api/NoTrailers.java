package lnhub.ops.api;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;

/**
 * Has Netty refuse trailers of requests, which gRPC's protocol does not have, by saying that they have come already.
 * Its check of them can take gigabytes; and gRPC takes them for another call, and never ends the first.
 */
final class NoTrailers extends Http2FrameListenerDecorator {
    private final Http2ConnectionDecoder decoder;

    private NoTrailers(Http2ConnectionDecoder decoder) {
        super(decoder.frameListener());
        this.decoder = decoder;
    }

    static void in(Http2ConnectionDecoder decoder) {
        decoder.frameListener(new NoTrailers(decoder));
    }

    @Override
    public void onHeadersRead(ChannelHandlerContext client, int stream, Http2Headers headers, int dependency,
            short weight, boolean exclusive, int padding, boolean ends) throws Http2Exception {
        decoder.connection().stream(stream).headersReceived(false);
        super.onHeadersRead(client, stream, headers, dependency, weight, exclusive, padding, ends);
    }
}
