package lnhub.ops.rest;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/** Below TLS, which answers each request for new keys: hangs up on who says on and on while he does not read. */
final class DeafClient extends ChannelInboundHandlerAdapter {
    private static final int MAX_BYTES = 65_536;

    private long saidBytes;

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext client) {
        saidBytes = 0;
        client.fireChannelWritabilityChanged();
    }

    @Override
    public void channelRead(ChannelHandlerContext client, Object said) {
        saidBytes += client.channel().isWritable() ? 0 : ((ByteBuf) said).readableBytes();
        client.fireChannelRead(said);
        if (saidBytes > MAX_BYTES) {
            client.close();
        }
    }
}
