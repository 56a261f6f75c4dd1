package lnhub.ops.api;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.ByteToMessageDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2FrameReader;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameReader;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Headers;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads each of a stranger's frames of HTTP/2 before gRPC does, and hangs up for headers that no client sends. gRPC's
 * own refusals are not safe: a name is taken for a format string, trailers are copied for each comma and begin a call
 * that never ends, and values are quoted at nine times their length.
 */
final class StrangersFrames extends ByteToMessageDecoder {
    private static final Logger LOG = LoggerFactory.getLogger(StrangersFrames.class);
    /** RFC 9113, sections 3.4 and 4.1. */
    private static final int PREFACE = 24;
    private static final int FRAME_HEAD = 9;
    private static final int MAX_HEADERS = 100;
    private static final Pattern NAME = Pattern.compile(":?[a-z0-9_.-]{1,128}");
    private static final Pattern SHORT = Pattern.compile("[ -$&-~]{0,300}");
    private static final Set<String> QUOTED =
            Set.of(":path", ":method", "content-type", "te", "grpc-encoding", "grpc-timeout");

    private final Http2FrameReader reader =
            new DefaultHttp2FrameReader(new DefaultHttp2HeadersDecoder(false, ApiServer.MAX_HEADER_BYTES));
    private final Calls calls = new Calls();
    private final Strangers.Connection connection;
    private boolean begun;
    private int lastStream;

    StrangersFrames(Strangers.Connection connection) {
        this.connection = connection;
    }

    /** One frame at a time: each call may be the one that makes him a client, or too much. */
    @Override
    protected void decode(ChannelHandlerContext client, ByteBuf in, List<Object> out) {
        if (connection.isClient()) {
            out.add(in.readRetainedSlice(in.readableBytes()));
        } else if (!connection.mayStay()) {
            in.skipBytes(in.readableBytes());
        } else if (in.readableBytes() >= FRAME_HEAD) {
            int length = begun ? FRAME_HEAD + in.getUnsignedMedium(in.readerIndex()) : PREFACE;
            if (in.readableBytes() >= length && (!begun || isPlain(client, in.slice(in.readerIndex(), length)))) {
                begun = true;
                // A copy: what gRPC keeps would hold on to the whole buffer.
                out.add(in.readBytes(length));
            }
        }
    }

    private boolean isPlain(ChannelHandlerContext client, ByteBuf frame) {
        try {
            reader.readFrame(client, frame, calls);
            return connection.mayStay();
        } catch (Http2Exception | RuntimeException refused) {
            LOG.debug("a stranger is hung up on", refused);
            connection.hangUp();
            return false;
        }
    }

    @Override
    protected void handlerRemoved0(ChannelHandlerContext client) {
        reader.close();
    }

    private final class Calls extends Http2FrameAdapter {
        @Override
        public void onHeadersRead(ChannelHandlerContext client, int stream, Http2Headers headers, int dependency,
                short weight, boolean exclusive, int padding, boolean ends) {
            onHeadersRead(client, stream, headers, padding, ends);
        }

        @Override
        public void onHeadersRead(ChannelHandlerContext client, int stream, Http2Headers headers, int padding,
                boolean ends) {
            require(stream > lastStream, "a request has no trailers");
            require(headers.size() <= MAX_HEADERS, "too many headers");
            lastStream = stream;
            int length = 0;
            for (Map.Entry<CharSequence, CharSequence> header : headers) {
                String name = header.getKey().toString();
                String value = header.getValue().toString();
                require(NAME.matcher(name).matches(), "that is no name of a header");
                require(!QUOTED.contains(name) || SHORT.matcher(value).matches(), "a value is long or odd");
                require(!name.endsWith("-bin") || value.indexOf(',') < 0, "several values in one header");
                length += name.length() + value.length();
            }
            connection.calls(length);
        }

        /** The only other frame with headers. */
        @Override
        public void onPushPromiseRead(ChannelHandlerContext client, int stream, int promised, Http2Headers headers,
                int padding) {
            throw new IllegalArgumentException("clients do not push");
        }

        private static void require(boolean holds, String otherwise) {
            if (!holds) {
                throw new IllegalArgumentException(otherwise);
            }
        }
    }
}
