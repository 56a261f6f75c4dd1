package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.FutureTask;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only who has surely died is given up without patience. */
class DeathsTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final Socket deaf = new Socket();
    private ServerSocket frozen;
    private Config database;
    private HikariDataSource tables;

    /** A port that is bound, and not listened at, refuses connections; nobody else can take it. */
    @BeforeEach
    void start(@TempDir Path folder) throws IOException, SQLException {
        deaf.bind(new InetSocketAddress(LOOPBACK, 0));
        frozen = new ServerSocket(0, 50, LOOPBACK);
        database = JournalConfig.h2(folder);
        tables = JournalConfig.dataSource(database, 1);
        Schema.migrate(tables);
    }

    @AfterEach
    void stop() throws IOException {
        tables.close();
        deaf.close();
        frozen.close();
    }

    @Test
    void oneThatRefusesConnectionsAndIsSilentHasDied() throws SQLException {
        assertThat(Deaths.haveAllDied(Set.of(silent(deaf.getLocalPort())), database)).isTrue();
    }

    /** A busy machine may hang up later than is waited for: then it is asked again, as at each look. */
    @Test
    void soHasOneWhoseProxyHangsUp() throws Exception {
        Set<Address> member = Set.of(silent(frozen.getLocalPort()));
        boolean died = false;
        for (int look = 0; look < 20 && !died; look++) {
            FutureTask<Boolean> asked = new FutureTask<>(() -> Deaths.haveAllDied(member, database));
            Thread.startVirtualThread(asked);
            frozen.accept().close();
            died = asked.get();
        }
        assertThat(died).isTrue();
    }

    @Test
    void notOneThatIsFrozen() throws SQLException {
        Set<Address> both = Set.of(silent(deaf.getLocalPort()), silent(frozen.getLocalPort()));
        assertThat(Deaths.haveAllDied(both, database)).isFalse();
    }

    /** A busy machine may take longer to ask than a heartbeat lasts: then the answer says nothing. */
    @Test
    void norOneBehindAFirewall() throws SQLException {
        Address member = silent(deaf.getLocalPort());
        boolean died;
        long began;
        do {
            began = System.nanoTime();
            new Processes(tables).heard(member.toString(), Processes.Stage.MEMBER);
            died = Deaths.haveAllDied(Set.of(member), database);
        } while (System.nanoTime() - began > Duration.ofSeconds(2).toNanos());
        assertThat(died).isFalse();
    }

    private Address silent(int port) throws SQLException {
        Address member = new Address("akka", "hub", LOOPBACK.getHostAddress(), port);
        new Processes(tables).start(member.toString(), "", member.toString(), Duration.ofMinutes(1));
        try (Connection connection = tables.getConnection(); PreparedStatement older = connection.prepareStatement(
                "UPDATE hub_process SET heard_at = heard_at - INTERVAL '3' SECOND")) {
            older.executeUpdate();
        }
        return member;
    }
}
