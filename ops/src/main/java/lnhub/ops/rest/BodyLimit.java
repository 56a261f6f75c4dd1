package lnhub.ops.rest;

import io.grpc.Status;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;

/** Collects the body of a request. The refusal of a larger one names the limit; Netty's own is empty. */
final class BodyLimit extends HttpObjectAggregator {
    BodyLimit(int maxBytes) {
        super(maxBytes);
    }

    /** For a client that asks before it sends the body, as curl does. */
    @Override
    protected Object newContinueResponse(HttpMessage start, int maxBytes, ChannelPipeline pipeline) {
        Object usual = super.newContinueResponse(start, maxBytes, pipeline);
        if (usual instanceof FullHttpResponse empty
                && empty.status().equals(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE)) {
            empty.release();
            return refusal();
        }
        return usual;
    }

    /** A body of a known length is skipped. One in chunks may never end, so its connection is closed. */
    @Override
    protected void handleOversizedMessage(ChannelHandlerContext client, HttpMessage oversized) {
        FullHttpResponse refusal = refusal();
        HttpUtil.setKeepAlive(refusal, !(oversized instanceof FullHttpMessage));
        client.writeAndFlush(refusal);
    }

    private FullHttpResponse refusal() {
        return Exchange.refusal(Status.RESOURCE_EXHAUSTED.withDescription("the request is larger than "
                + maxContentLength() + " bytes")).setStatus(HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE);
    }
}
