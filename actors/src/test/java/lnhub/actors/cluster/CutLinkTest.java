package lnhub.actors.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.remote.testkit.Blackhole;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two of three processes cannot talk to each other, though both talk to the third: with the settings of production. */
@Tag("proof")
@Timeout(120)
class CutLinkTest extends ProcessesFixture {
    private static final String WAITING = "SELECT count(*) FROM pg_locks WHERE locktype = 'advisory' AND NOT granted";

    @TempDir
    private Path folder;

    /** Each asks the database whether it goes on, at about the same time: here all ask before one is answered. */
    @Test
    void whoIsNotToGoOnDoesNotTakeTheThirdWithIt() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource(); Connection turn = tables.getConnection()) {
            Config settings = WITH_LINKS.withFallback(database.config());
            start(settings, tables);
            execute(turn, TURN);
            link(systems.get(0), systems.get(1), Blackhole.getInstance());
            try (Connection asking = tables.getConnection()) {
                while (execute(asking, WAITING) < 2) {
                    Thread.onSpinWait();
                }
            }
            List<CompletableFuture<Object>> ends = systems.stream().map(system -> end(system, "one")).toList();
            execute(turn, NEXT_TURN);
            CompletableFuture.anyOf(ends.get(0), ends.get(1)).join();
            CompletableFuture<Object> joined = join(process(settings), address(systems.get(2)));
            assertThat(CompletableFuture.anyOf(ends.get(2), joined).join()).isEqualTo("goes on");
        }
    }

    private void start(Config database, HikariDataSource tables) throws SQLException {
        Schema.migrate(tables);
        for (int i = 0; i < 3; i++) {
            process(database);
        }
        systems.sort(Comparator.comparing(system -> address(system).getPort().orElseThrow()));
        for (ActorSystem<Void> system : systems) {
            member(system, tables);
        }
    }

    private static int execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return sql.equals(WAITING) ? row.getInt(1) : 0;
        }
    }
}
