package lnhub.persistence.journal;

import akka.actor.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.persistence.Persistence;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotProtocol;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import lnhub.protocol.units.Bytes;

/** A process that froze while it sent a snapshot: the database gets what the plugin sends, up to the middle of that. */
public final class HalfSentSnapshot implements AutoCloseable {
    /** A channel with twenty HTLCs; the driver writes 8 KB at a time. */
    private static final int SIZE = 32 * 1024;
    private static final byte MARK = (byte) 0xA5;

    private final ServerSocket way = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> frozen = new CompletableFuture<>();
    private final ActorSystem<?> process;

    public HalfSentSnapshot(DataSource tables) throws IOException, SQLException {
        URI direct = HalfSent.address(tables);
        inBackground(() -> accept(direct.getPort()));
        process = Tally.system(JournalConfig.postgres(
                "jdbc:postgresql://127.0.0.1:" + way.getLocalPort() + direct.getPath(), "postgres", "postgres"));
        byte[] state = new byte[SIZE];
        Arrays.fill(state, MARK);
        Persistence.get(process).snapshotStoreFor("", ConfigFactory.empty()).tell(new SnapshotProtocol.SaveSnapshot(
                new SnapshotMetadata("channel", 1, 0), new Tally.Added(1, Bytes.wrap(state))), ActorRef.noSender());
        frozen.orTimeout(60, TimeUnit.SECONDS).join();
    }

    /** Until its socket is closed. */
    private static void inBackground(Callable<?> work) {
        Thread.startVirtualThread(new FutureTask<>(work));
    }

    private Void accept(int port) throws IOException {
        while (true) {
            Socket hub = way.accept();
            Socket database = new Socket("localhost", port);
            sockets.add(hub);
            sockets.add(database);
            inBackground(() -> database.getInputStream().transferTo(hub.getOutputStream()));
            inBackground(() -> passOn(hub.getInputStream(), database));
        }
    }

    private boolean passOn(InputStream hub, Socket database) throws IOException {
        byte[] some = new byte[1_000];
        int marks = 0;
        while (marks < SIZE / 2) {
            int length = hub.read(some);
            if (length < 0) {
                return false;
            }
            database.getOutputStream().write(some, 0, length);
            for (int at = 0; at < length; at++) {
                marks += some[at] == MARK ? 1 : 0;
            }
        }
        return frozen.complete(null);
    }

    @Override
    public void close() throws IOException {
        way.close();
        for (Socket socket : sockets) {
            socket.close();
        }
        Tally.stop(process);
    }
}
