package lnhub.persistence.journal;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.SocketFactory;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sockets that wait for room to write no longer than for something to read; PostgreSQL's driver is told to use them.
 * One batch that a dead machine does not take would keep all later ones from being written until the kernel gives up.
 */
public final class ImpatientSockets extends SocketFactory {
    private static final Logger LOG = LoggerFactory.getLogger(ImpatientSockets.class);
    /** So much must be taken within the time: a slow network is no dead one. */
    private static final int PART = 65_536;
    /** Seconds of silence, and questions a second apart after them: nine in all, where the kernel's are two hours. */
    private static final int SILENT_SECONDS = 3;
    private static final int QUESTIONS = 6;

    private static final class Impatient extends Socket {
        /** By {@link System#nanoTime}: when the write that is under way must have ended. */
        private OptionalLong due = OptionalLong.empty();
        private OptionalLong nextLook = OptionalLong.empty();

        /** Who waits without a limit, as for a migration, learns only so that the connection is gone. */
        @Override
        public void setKeepAlive(boolean on) throws SocketException {
            super.setKeepAlive(on);
            if (on && supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
                try {
                    setOption(ExtendedSocketOptions.TCP_KEEPIDLE, SILENT_SECONDS);
                    setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, 1);
                    setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, QUESTIONS);
                } catch (IOException refused) {
                    throw new SocketException(refused);
                }
            }
        }

        /** TLS has said goodbye, and would wait for the answer as long again as for the one that has not come. */
        @Override
        public void shutdownOutput() throws IOException {
            setSoTimeout(1);
            super.shutdownOutput();
        }

        @Override
        public OutputStream getOutputStream() throws IOException {
            return new FilterOutputStream(super.getOutputStream()) {
                @Override
                public void write(byte[] bytes, int from, int length) throws IOException {
                    for (int done = 0; done < length; done += PART) {
                        begin();
                        try {
                            out.write(bytes, from + done, Math.min(PART, length - done));
                        } finally {
                            end();
                        }
                    }
                }
            };
        }

        private synchronized void begin() throws SocketException {
            long patience = TimeUnit.MILLISECONDS.toNanos(getSoTimeout());
            if (patience > 0) {
                due = OptionalLong.of(System.nanoTime() + patience);
                lookBy(due.getAsLong());
            }
        }

        private synchronized void end() {
            due = OptionalLong.empty();
        }

        /** One timer serves all writes that begin before it runs out: each timer wakes a thread. */
        private void lookBy(long nanos) {
            if (nextLook.isEmpty() || nanos - nextLook.getAsLong() < 0) {
                nextLook = OptionalLong.of(nanos);
                CompletableFuture.delayedExecutor(nanos - System.nanoTime(), TimeUnit.NANOSECONDS,
                        Thread::startVirtualThread).execute(() -> look(nanos));
            }
        }

        private synchronized void look(long plannedNanos) {
            if (nextLook.equals(OptionalLong.of(plannedNanos))) {
                nextLook = OptionalLong.empty();
            }
            if (due.isPresent() && System.nanoTime() - due.getAsLong() >= 0) {
                giveUp();
            } else {
                due.ifPresent(this::lookBy);
            }
        }

        private void giveUp() {
            try {
                close();
            } catch (IOException gone) {
                LOG.warn("a connection to the database that takes nothing could not be closed", gone);
            }
        }
    }

    @Override
    public Socket createSocket() {
        return new Impatient();
    }

    @Override
    public Socket createSocket(String host, int port) throws IOException {
        throw unconnectedOnly();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress local, int localPort) throws IOException {
        throw unconnectedOnly();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) throws IOException {
        throw unconnectedOnly();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) throws IOException {
        throw unconnectedOnly();
    }

    private static IOException unconnectedOnly() {
        return new SocketException("the driver connects its sockets itself");
    }
}
