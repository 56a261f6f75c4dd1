package lnhub.node.membership;

import akka.actor.ActorSystem;
import akka.cluster.Cluster;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.Processes;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Processes that find each other in a database, which is H2 here: all of them are in this JVM. */
@Timeout(300)
abstract class MembershipFixture {
    static final Duration DEAD = Duration.ofSeconds(10);

    @TempDir
    Path folder;
    HikariDataSource tables;
    Processes processes;
    final List<ActorSystem> systems = new ArrayList<>();
    final BlockingQueue<String> excluded = new LinkedBlockingQueue<>();
    final List<Membership> memberships = new ArrayList<>();

    @BeforeEach
    void open() throws SQLException {
        tables = JournalConfig.dataSource(JournalConfig.h2(folder).withFallback(ConfigFactory.load()).resolve(), 4);
        Schema.migrate(tables);
        processes = new Processes(tables);
    }

    @AfterEach
    void close() throws Exception {
        for (Membership membership : memberships) {
            membership.close();
        }
        for (ActorSystem system : systems) {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
        tables.close();
    }

    Membership process(String id) {
        return process(id, "");
    }

    Membership process(String id, String past) {
        Membership membership = new Membership(processes, id, past, () -> excluded.add(id));
        memberships.add(membership);
        return membership;
    }

    ActorSystem system() {
        ActorSystem system = ActorSystem.create("hub", ConfigFactory.parseString("""
                akka.loglevel = WARNING
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.cluster { jmx.enabled = off, seed-node-timeout = 2 s, retry-unsuccessful-join-after = 1 s }
                akka.actor.allow-java-serialization = off
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                """).withFallback(ConfigFactory.load()));
        systems.add(system);
        return system;
    }

    void silenceAll() throws SQLException {
        execute("UPDATE hub_process SET heard_at = heard_at - INTERVAL '60' SECOND");
    }

    void execute(String sql) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    static int members(ActorSystem system) {
        return Cluster.get(system).state().members().size();
    }
}
