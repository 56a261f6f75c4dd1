package lnhub.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.SpawnProtocol;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The database's machine dies while an event is written: it closes nothing and answers nothing. At once another one has
 * taken its place, has every commit, and takes connections. The journal must find it.
 */
@Tag("proof")
@ResourceLock(Tallies.COUNTS)
class DeadDatabaseTest {
    private static final int APPENDS = 8;
    /** What Linux begins with on Ethernet, once it has doubled this. On loopback it would take megabytes. */
    private static final String AS_ON_A_NETWORK = "?sendBufferSize=43520";
    /** A machine that is dead takes nothing; this one's kernel is alive. */
    private static final int TAKEN_UNREAD = 16_384;

    @TempDir
    private Path folder;

    /** An address at which first one machine answers, and from its death on another. */
    private static final class Address implements AutoCloseable {
        private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final int database;
        private final List<Machine> machines = new CopyOnWriteArrayList<>(List.of(new Machine()));
        private final List<Socket> sockets = new CopyOnWriteArrayList<>();

        private static final class Machine {
            volatile boolean dies;
            volatile boolean dead;
        }

        Address(int database) throws IOException {
            this.database = database;
            listener.setReceiveBufferSize(TAKEN_UNREAD);
            thread(() -> {
                while (true) {
                    Socket client = listener.accept();
                    Socket server = new Socket(InetAddress.getLoopbackAddress(), database);
                    sockets.addAll(List.of(client, server));
                    Machine machine = machines.getLast();
                    thread(() -> copy(client, server, machine));
                    thread(() -> copy(server, client, machine));
                }
            });
        }

        private interface Work {
            void run() throws IOException;
        }

        private static void thread(Work work) {
            Thread.ofVirtual().start(() -> {
                try {
                    work.run();
                } catch (IOException over) {
                    // Closed.
                }
            });
        }

        int port() {
            return listener.getLocalPort();
        }

        /** With the next event that it is given. */
        void dies() {
            machines.getLast().dies = true;
        }

        private void copy(Socket from, Socket to, Machine machine) throws IOException {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            byte[] some = new byte[100_000];
            for (int length = in.read(some); length >= 0; length = in.read(some)) {
                if (machine.dies && !machine.dead && new String(some, 0, length, StandardCharsets.ISO_8859_1)
                        .contains("INSERT INTO \"event_journal\"")) {
                    machines.add(new Machine());
                    machine.dead = true;
                }
                if (machine.dead) {
                    return;
                }
                out.write(some, 0, length);
            }
            to.close();
        }

        @Override
        public void close() throws IOException {
            listener.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** @param events of the last append: a full batch does not fit into the socket, so no answer is waited for yet */
    @ParameterizedTest
    @ValueSource(ints = {1, 400})
    void eventsAreWrittenAgainWhenAnotherMachineHasTakenTheDeadOnesPlace(int events) throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        URI direct;
        try (HikariDataSource tables = database.dataSource(); Connection connection = tables.getConnection()) {
            Schema.migrate(tables);
            direct = URI.create(connection.getMetaData().getURL().substring("jdbc:".length()));
        }
        try (Address address = new Address(direct.getPort())) {
            Config config = JournalConfig.postgres("jdbc:postgresql://127.0.0.1:" + address.port() + direct.getPath()
                    + AS_ON_A_NETWORK, "postgres", "postgres");
            ActorSystem<SpawnProtocol.Command> process = Tally.system(config);
            try {
                address.dies();
                List<Boolean> written = new ArrayList<>();
                for (int i = 0; i < APPENDS; i++) {
                    ActorRef<Tally.Add> tally = Tallies.spawn(process, "channel" + i);
                    CompletableFuture<Void> ended = Tallies.ended(process, tally);
                    CompletableFuture<Tally.Total> add = Tallies.add(process, tally, i == 0 ? events : 1);
                    CompletableFuture.anyOf(ended, add).join();
                    written.add(add.isDone());
                }
                assertThat(written.getFirst()).as("what was written when the machine died").isFalse();
                assertThat(written.subList(4, APPENDS)).as("later appends, of " + written).containsOnly(true);
            } finally {
                address.close();
                Tally.stop(process);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
