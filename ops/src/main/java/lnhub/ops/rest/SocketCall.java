package lnhub.ops.rest;

import com.google.protobuf.Message;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.websocketx.TextWebSocketFrame;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The call that a web socket carries. The next answer is asked for when the last one has been sent, the next request
 * is read when the last one has been taken.
 */
final class SocketCall extends ClientCall.Listener<Message> {
    private static final Logger LOG = LoggerFactory.getLogger(SocketCall.class);

    private final ChannelHandlerContext client;
    private final ClientCall<Message, Message> call;
    private final MethodType type;
    private final Consumer<Optional<ByteBuf>> ended;

    /** @param ended told on the client's event loop, with the reason if the call has failed */
    SocketCall(ChannelHandlerContext client, ClientCall<Message, Message> call, MethodType type,
            Consumer<Optional<ByteBuf>> ended) {
        this.client = client;
        this.call = call;
        this.type = type;
        this.ended = ended;
    }

    void start(Metadata headers) {
        call.start(this, headers);
        call.request(1);
    }

    /** On the client's event loop. */
    void ask(Message request) {
        call.sendMessage(request);
        if (type.clientSendsOneMessage()) {
            call.halfClose();
        } else if (!call.isReady()) {
            client.channel().config().setAutoRead(false);
        }
    }

    void cancel() {
        call.cancel("the client has gone", null);
    }

    @Override
    public void onReady() {
        later(() -> client.channel().config().setAutoRead(true));
    }

    @Override
    public void onMessage(Message answer) {
        ByteBuf json = Exchange.json(answer);
        client.writeAndFlush(new TextWebSocketFrame(
                        type.serverSendsOneMessage() ? json : Exchange.object("result", json)))
                .addListener(written -> call.request(1));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        Optional<ByteBuf> why = status.isOk() ? Optional.empty()
                : Optional.of(Exchange.json(Exchange.error(Exchange.unlessCut(status))));
        later(() -> ended.accept(type.serverSendsOneMessage() ? why : why.map(error ->
                Exchange.object("error", error))));
    }

    /** After whatever the event loop does now: reading must not be stopped for good by a step that is under way. */
    private void later(Runnable step) {
        try {
            client.executor().execute(step);
        } catch (RejectedExecutionException e) {
            LOG.debug("the server has ended before a call", e);
        }
    }
}
