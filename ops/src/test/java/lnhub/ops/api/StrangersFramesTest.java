package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;

import com.sun.management.ThreadMXBean;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.LongStream;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import lnhub.ops.TestAccess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** What a stranger can say in HTTP/2 that no library would. */
@Tag("ci")
@Isolated("it reads the log and the allocations of threads, which all tests share")
@Timeout(200)
class StrangersFramesTest extends TransportFixture {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RESET = 3;
    private static final int SETTINGS = 4;
    private static final int PUSH_PROMISE = 5;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    /** In HPACK, as the next: POST, https. */
    private static final String POST = "\u0083\u0087";
    private static final String THE_SAME_AGAIN = "\u00be";
    private static final String GET_STATE = POST + header(":path", "/lnrpc.State/GetState")
            + header("content-type", "application/grpc") + header("te", "trailers");
    private static final String GET_INFO = POST + header(":path", "/lnrpc.Lightning/GetInfo")
            + header("content-type", "application/grpc") + header("te", "trailers");
    /** Of root key 0, with as many empty caveats as HPACK's table takes: each is an HMAC. */
    private static final String FORGED = "@\010macaroon\u007f\u009f\u001e"
            + "0202040312013000" + "020000".repeat(652) + "000620" + "00".repeat(32);

    /** No interceptor sees these calls, and he takes no refusal's text. */
    @Test
    void refusalsOfTheTransportCountToo() throws Exception {
        try (Stranger stranger = new Stranger()) {
            assertThatIOException().isThrownBy(() -> {
                for (int count = 0; count < 8_000; count++) {
                    stranger.open(POST + header(":path", "/x"));
                    stranger.awaitAnswer();
                }
            }).isNotInstanceOf(SocketTimeoutException.class);
            assertThat(stranger.stream / 2).as("calls that were answered").isGreaterThan(1_000);
        }
    }

    @Test
    void heDoesNotWriteTheLog() throws Exception {
        ByteArrayOutputStream log = new ByteArrayOutputStream();
        StreamHandler asStandardError = new StreamHandler(log, new SimpleFormatter());
        Logger.getLogger("").addHandler(asStandardError);
        try (Stranger stranger = new Stranger()) {
            for (int count = 0; count < 20; count++) {
                stranger.open(GET_STATE + header("grpc-timeout", "soon"));
                stranger.awaitAnswer();
            }
        } finally {
            Logger.getLogger("").removeHandler(asStandardError);
            asStandardError.close();
        }
        assertThat(log.size()).isLessThan(20_000);
    }

    /** Unknown groups within each other: every two bytes become a map with a list. */
    @Test
    void aZippedPacketIsNotMadeIntoObjects() throws Exception {
        ByteArrayOutputStream zipped = new ByteArrayOutputStream();
        try (GZIPOutputStream zip = new GZIPOutputStream(zipped)) {
            zip.write(bytes(("\013".repeat(20) + "\014".repeat(20)).repeat(25_000)));
        }
        try (Stranger stranger = new Stranger()) {
            long before = THREADS.getTotalThreadAllocatedBytes();
            stranger.open(GET_STATE + header("grpc-encoding", "gzip"));
            stranger.send(DATA, END_STREAM, ByteBuffer.allocate(5 + zipped.size()).put((byte) 1)
                    .putInt(zipped.size()).put(zipped.toByteArray()).array());
            stranger.awaitAnswer();
            assertThat(THREADS.getTotalThreadAllocatedBytes() - before).isLessThan(128L << 20);
        }
    }

    /** In their queue they would pile up, though the room of a connection that has ended is free again. */
    @Test
    void hisCallsDoNotGoToTheHandlers() throws Exception {
        long before = allocatedByHandlers();
        try (Stranger stranger = new Stranger()) {
            for (int count = 0; count < 500; count++) {
                stranger.open(GET_INFO + (count == 0 ? FORGED : THE_SAME_AGAIN));
                stranger.awaitAnswer();
            }
        }
        assertThat(allocatedByHandlers() - before).isLessThan(1 << 20);
    }

    /** Each comma begins a value with its own copy of the name: 64 MB here, 1 GB with all that headers may have. */
    @Test
    void theNameOfATrailerIsNotCopiedForEachComma() throws Exception {
        String eightThousand = "\u007f\u00c1\u003d";
        byte[] trailer = bytes("\0" + eightThousand + "x".repeat(7_996) + "-bin" + eightThousand + ",".repeat(8_000));
        try (Stranger stranger = new Stranger()) {
            stranger.open(GET_INFO);
            stranger.awaitAnswer();
        }
        try (Stranger stranger = new Stranger()) {
            long before = THREADS.getTotalThreadAllocatedBytes();
            stranger.open(GET_STATE);
            stranger.send(HEADERS, END_HEADERS | END_STREAM, trailer);
            catchIOException(stranger::awaitAnswer);
            assertThat(THREADS.getTotalThreadAllocatedBytes() - before).isLessThan(32L << 20);
        }
    }

    /** gRPC takes trailers for another call, and never ends the first one: the timer of its deadline keeps it. */
    @Test
    void callsWithTrailersDoNotOutlastTheirConnection() throws Exception {
        long before = heapMb();
        for (int connections = 0; connections < 50; connections++) {
            try (Stranger stranger = new Stranger()) {
                catchIOException(() -> {
                    for (int count = 0; count < 1_000; count++) {
                        stranger.open(GET_STATE + header("grpc-timeout", "9999H"));
                        stranger.send(HEADERS, END_HEADERS | END_STREAM, bytes(GET_STATE));
                        stranger.awaitAnswer();
                    }
                });
            }
        }
        assertThat(heapMb() - before).as("megabytes after he has left").isLessThan(60);
    }

    /** Netty takes gRPC's complaint, which quotes the name, for a format: 50 MB of blanks here, or any number. */
    @Test
    void theNameOfAHeaderIsNoFormat() throws Exception {
        for (String name : List.of("A%50000000%", ":%50000000%")) {
            try (Stranger stranger = new Stranger()) {
                stranger.open(GET_INFO);
                stranger.awaitAnswer();
                long before = THREADS.getTotalThreadAllocatedBytes();
                stranger.open(header(name, "x"));
                catchIOException(stranger::awaitAnswer);
                assertThat(THREADS.getTotalThreadAllocatedBytes() - before).as(name.substring(0, 1))
                        .isLessThan(32L << 20);
            }
        }
    }

    /** Netty decodes its headers before it says that clients do not push. */
    @Test
    void norIsTheNameInAPromiseToPush() throws Exception {
        String promisedStream = "\0\0\0\2";
        try (Stranger stranger = new Stranger()) {
            stranger.open(GET_INFO);
            stranger.awaitAnswer();
            long before = THREADS.getTotalThreadAllocatedBytes();
            stranger.open(GET_STATE);
            stranger.send(PUSH_PROMISE, END_HEADERS, bytes(promisedStream + header("A%50000000%", "x")));
            catchIOException(stranger::awaitAnswer);
            assertThat(THREADS.getTotalThreadAllocatedBytes() - before).isLessThan(32L << 20);
        }
    }

    /** Its refusal would be 45 KB, and each further one cost him a byte. */
    @Test
    void aLongValueThatWouldBeQuotedEndsHisConnection() throws Exception {
        try (Stranger stranger = new Stranger()) {
            stranger.open(GET_STATE + "@\015grpc-encoding\u007f\u00bd\u001d" + "\u00ff".repeat(3_900));
            assertThatIOException().isThrownBy(stranger::awaitAnswer).isNotInstanceOf(SocketTimeoutException.class);
        }
    }

    private static long heapMb() {
        // The serial collector leaves dead objects in three collections of four.
        return LongStream.range(0, 4).map(each -> {
            System.gc();
            return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20;
        }).min().orElseThrow();
    }

    private static long allocatedByHandlers() {
        return Thread.getAllStackTraces().keySet().stream().filter(each -> each.getName().startsWith("api-"))
                .mapToLong(each -> THREADS.getThreadAllocatedBytes(each.threadId())).sum();
    }

    private static String header(String name, String value) {
        return "\0" + (char) name.length() + name + (char) value.length() + value;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** His streams have a window of 0: he takes headers, and no data. */
    private final class Stranger implements AutoCloseable {
        private final SSLSocket socket;
        private int stream;

        Stranger() throws Exception {
            socket = (SSLSocket) TestAccess.tls(folder).getSocketFactory()
                    .createSocket(server.address().getAddress(), server.address().getPort());
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
            send(SETTINGS, 0, new byte[] {0, 4, 0, 0, 0, 0});
        }

        void open(String headers) throws IOException {
            stream = (stream + 1) | 1;
            send(HEADERS, END_HEADERS, bytes(headers));
        }

        void send(int type, int flags, byte[] content) throws IOException {
            socket.getOutputStream().write(ByteBuffer.allocate(9 + content.length).putInt(content.length << 8 | type)
                    .put((byte) flags).putInt(stream).put(content).array());
        }

        void awaitAnswer() throws IOException {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            int type;
            do {
                int lengthAndType = in.readInt();
                in.readFully(new byte[5 + (lengthAndType >>> 8)]);
                type = lengthAndType & 0xff;
            } while (type != HEADERS && type != RESET);
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
