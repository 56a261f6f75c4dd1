package lnhub.node.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.dns.DefaultDnsQuery;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.handler.codec.dns.DnsSection;
import io.netty.handler.codec.dns.TcpDnsQueryEncoder;
import io.netty.handler.codec.dns.TcpDnsResponseDecoder;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/** Asks one name server, over TCP (RFC 7766): Tor carries nothing else, and a seed's answer is too long for UDP. */
final class DnsClient implements AutoCloseable {
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(10);
    /** Each question has a connection of its own. */
    private static final int QUERY_ID = 1;

    private final Destination server;
    private final EventLoopGroup thread = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("dns", true),
            NioIoHandler.newFactory());

    DnsClient(Destination server) {
        this.server = server;
    }

    /**
     * Blocks.
     *
     * @param read the data of a record
     * @return the records of this type in the answer
     */
    <T> List<T> ask(String name, DnsRecordType type, Function<ByteBuf, T> read) throws IOException {
        Exchange<T> exchange = new Exchange<>(new DefaultDnsQuestion(name, type), read);
        ChannelFuture connecting = server.connect(new Bootstrap().group(thread).channel(NioSocketChannel.class),
                ANSWER_WITHIN, channel ->
                        channel.pipeline().addLast(new TcpDnsQueryEncoder(), new TcpDnsResponseDecoder(), exchange));
        connecting.addListener(done -> {
            if (!done.isSuccess()) {
                exchange.answer.completeExceptionally(done.cause());
            }
        });
        long seconds = server.timeout(ANSWER_WITHIN).toSeconds();
        try {
            return exchange.answer.orTimeout(seconds, TimeUnit.SECONDS).join();
        } catch (CompletionException failed) {
            throw new IOException(failed.getCause() instanceof TimeoutException ? "no answer within " + seconds + " s"
                    : failed.getCause().getMessage(), failed.getCause());
        } finally {
            connecting.channel().close();
        }
    }

    @Override
    public void close() {
        thread.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    private static final class Exchange<T> extends SimpleChannelInboundHandler<DnsResponse> {
        private final DnsQuestion question;
        private final Function<ByteBuf, T> read;
        private final CompletableFuture<List<T>> answer = new CompletableFuture<>();

        Exchange(DnsQuestion question, Function<ByteBuf, T> read) {
            this.question = question;
            this.read = read;
        }

        @Override
        public void channelActive(ChannelHandlerContext context) {
            context.writeAndFlush(new DefaultDnsQuery(QUERY_ID).setRecursionDesired(true)
                    .addRecord(DnsSection.QUESTION, question))
                    .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
        }

        @Override
        protected void channelRead0(ChannelHandlerContext context, DnsResponse response) throws IOException {
            if (!response.code().equals(DnsResponseCode.NOERROR)) {
                throw new IOException("the name server answers " + response.code());
            }
            List<T> records = new ArrayList<>();
            for (int i = 0; i < response.count(DnsSection.ANSWER); i++) {
                if (response.recordAt(DnsSection.ANSWER, i) instanceof DnsRawRecord record
                        && record.type().equals(question.type())) {
                    records.add(read.apply(record.content()));
                }
            }
            answer.complete(records);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            answer.completeExceptionally(new IOException("the connection ended without an answer"));
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            answer.completeExceptionally(cause);
        }
    }
}
