package lnhub.actors.cluster;

import akka.actor.Address;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;

/**
 * Tells a process that has died from one that may come back, or that goes on where we do not reach it: nobody listens
 * at its address, and it has missed a heartbeat in the database. A frozen one still accepts connections, and one behind
 * a firewall that refuses them still writes. Of a machine that is gone nothing is known.
 */
final class Deaths {
    private static final int CONNECT_WITHIN_MS = 300;
    /** Heartbeats are two seconds apart. */
    private static final Duration SILENT = Duration.ofMillis(2_500);

    private Deaths() {
    }

    /** Blocks. @param config names the database */
    static boolean haveAllDied(Set<Address> lost, Config config) throws SQLException {
        if (!lost.stream().allMatch(Deaths::refuses)) {
            return false;
        }
        try (HikariDataSource tables = JournalConfig.dataSource(config, 1)) {
            return new Processes(tables).all().stream().filter(row -> row.silent().compareTo(SILENT) < 0)
                    .noneMatch(row -> lost.stream().anyMatch(member -> member.toString().equals(row.address())));
        }
    }

    private static boolean refuses(Address member) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(member.getHost().orElseThrow(), member.getPort().orElseThrow()),
                    CONNECT_WITHIN_MS);
            return hangsUp(socket);
        } catch (IOException failed) {
            return failed instanceof ConnectException;
        }
    }

    /** A proxy, as of a container, accepts for a dead process too. One that lives waits for our first word. */
    private static boolean hangsUp(Socket socket) {
        try {
            socket.setSoTimeout(CONNECT_WITHIN_MS);
            return socket.getInputStream().read() < 0;
        } catch (IOException silentOrReset) {
            return !(silentOrReset instanceof SocketTimeoutException);
        }
    }
}
