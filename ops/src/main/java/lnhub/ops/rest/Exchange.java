package lnhub.ops.rest;

import com.google.protobuf.Message;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import lnhub.ops.access.UnreadAnswers;
import lnhub.ops.hubrpc.MetricsResponse;
import lnhub.ops.json.MessageJson;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One request of a client and what becomes of it. A stream is answered line by line, each line an object with either a
 * "result" or, at its end, an "error"; the next update is asked for when the last one has been sent.
 */
final class Exchange extends ClientCall.Listener<Message> {
    private static final Logger LOG = LoggerFactory.getLogger(Exchange.class);
    private static final String JSON = "application/json";
    /** What gRPC says of calls that were under way when their channel was shut. */
    private static final String CUT = "Channel shutdownNow invoked";
    /** Prometheus takes it for nothing else then. */
    private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";

    private final ChannelHandlerContext client;
    private final ClientCall<Message, Message> call;
    private final boolean stream;
    private final UnreadAnswers unread;
    private final Runnable ended;
    private Message answer;
    private boolean begun;

    /**
     * @param unread of all clients
     * @param ended  run on the client's event loop, before it can send its next request
     */
    Exchange(ChannelHandlerContext client, ClientCall<Message, Message> call, boolean stream, UnreadAnswers unread,
            Runnable ended) {
        this.client = client;
        this.call = call;
        this.stream = stream;
        this.unread = unread;
        this.ended = ended;
    }

    void start(Message request, Metadata headers) {
        call.start(this, headers);
        // A second answer to a single question would be an error, and shows itself only if it is asked for.
        call.request(stream ? 1 : 2);
        call.sendMessage(request);
        call.halfClose();
    }

    void clientHasGone() {
        call.cancel("the client has gone", null);
    }

    @Override
    public void onMessage(Message message) {
        if (!stream) {
            answer = message;
            return;
        }
        begin();
        client.writeAndFlush(line("result", message)).addListener(written -> call.request(1));
    }

    /** Clients repeat by themselves what is unavailable; of what was begun nobody is told that. */
    static Status unlessCut(Status ended) {
        return !CUT.equals(ended.getDescription()) ? ended : Status.DEADLINE_EXCEEDED.withDescription("the node is"
                + " stopping: what was asked for may be done all the same, so look before you ask again");
    }

    @Override
    public void onClose(Status ended, Metadata trailers) {
        Status status = unlessCut(ended);
        if (stream && (begun || status.isOk())) {
            begin();
            if (!status.isOk()) {
                client.write(line("error", error(status)));
            }
            finish(LastHttpContent.EMPTY_LAST_CONTENT, () -> { });
        } else if (status.isOk()) {
            finish(answer instanceof MetricsResponse metrics
                    ? whole(HttpResponseStatus.OK, METRICS, text(metrics.getText()))
                    : whole(HttpResponseStatus.OK, JSON, json(answer)));
        } else {
            ByteBuf error = json(error(status));
            finish(whole(HttpStatus.of(status.getCode()), JSON, stream ? object("error", error) : error), () -> { });
        }
    }

    private void begin() {
        if (!begun) {
            begun = true;
            HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
            head.headers().set(HttpHeaderNames.CONTENT_TYPE, JSON);
            HttpUtil.setTransferEncodingChunked(head, true);
            client.write(head);
        }
    }

    /** Unless the client has left too much unread. */
    private void finish(FullHttpResponse whole) {
        InetAddress reader = ((InetSocketAddress) client.channel().remoteAddress()).getAddress();
        int bytes = whole.content().readableBytes();
        if (unread.waits(reader, bytes)) {
            finish(whole, () -> unread.gone(reader, bytes));
        } else {
            finish(refusal(UnreadAnswers.refusal()), () -> { });
        }
    }

    /** @param sent run when all of it has left this process, or cannot any more */
    private void finish(HttpObject last, Runnable sent) {
        try {
            client.executor().execute(() -> {
                ended.run();
                client.writeAndFlush(last).addListener(written -> sent.run());
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("the server has ended before an answer", e);
        }
    }

    private static DefaultHttpContent line(String name, Message value) {
        return new DefaultHttpContent(Unpooled.wrappedBuffer(object(name, json(value)), text("\n")));
    }

    static ByteBuf object(String name, ByteBuf value) {
        return Unpooled.wrappedBuffer(text("{\"" + name + "\":"), value, text("}"));
    }

    static ByteBuf json(Message message) {
        List<ByteBuf> pieces = new ArrayList<>();
        MessageJson.gateway(message, piece -> pieces.add(text(piece)));
        return Unpooled.wrappedBuffer(pieces.size(), pieces.toArray(ByteBuf[]::new));
    }

    static FullHttpResponse refusal(Status status) {
        return whole(HttpStatus.of(status.getCode()), JSON, json(error(status)));
    }

    private static FullHttpResponse whole(HttpResponseStatus status, String type, ByteBuf content) {
        var response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, content);
        response.headers().set(HttpHeaderNames.CONTENT_TYPE, type)
                .set(HttpHeaderNames.CONTENT_LENGTH, content.readableBytes());
        return response;
    }

    private static ByteBuf text(String text) {
        return Unpooled.wrappedBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    static Message error(Status status) {
        String why = status.getDescription() == null ? status.getCode().name() : status.getDescription();
        return com.google.rpc.Status.newBuilder().setCode(status.getCode().value()).setMessage(why).build();
    }
}
