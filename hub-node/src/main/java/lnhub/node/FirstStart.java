package lnhub.node;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import lnhub.node.config.NodeConfig;
import lnhub.persistence.tables.Identity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Refuses, before anything is written, a start that would make a node by mistake. */
final class FirstStart {
    private static final Logger LOG = LoggerFactory.getLogger(FirstStart.class);

    private FirstStart() {
    }

    /**
     * @param journal the settings of the database, which is asked only if there is no seed or a setting is misread
     * @throws IllegalStateException when the seed of a node is missing, or a new node has a misread setting
     */
    static void check(NodeConfig config, Config journal, Duration databaseWithin)
            throws SQLException, InterruptedException {
        config.warnings().forEach(LOG::warn);
        Path seed = config.dataFolder().resolve(DataFolder.SEED);
        boolean noSeed = Files.notExists(seed);
        if (!noSeed && config.misread().isEmpty()) {
            return;
        }
        boolean hasRun = switch (config.journal().kind()) {
            case H2 -> !Files.notExists(config.dataFolder().resolve(DataFolder.JOURNAL));
            case POSTGRES -> {
                Optional<Identity.Owner> owner = owner(journal, databaseWithin);
                if (owner.isPresent() && noSeed) {
                    throw new IllegalStateException(seed + " is missing, and the database belongs to node "
                            + owner.get().nodeId() + ": copy seed.txt from another process of that node, or from its"
                            + " backup");
                }
                yield owner.isPresent();
            }
        };
        if (!hasRun && !config.misread().isEmpty()) {
            throw new IllegalStateException(String.join("\n", config.misread()));
        }
        config.misread().forEach(fault -> LOG.error("wrong setting: {}. The node has run before, so it starts as it"
                + " did; correct the setting and restart", fault));
    }

    private static Optional<Identity.Owner> owner(Config journal, Duration within)
            throws SQLException, InterruptedException {
        try (HikariDataSource database = DatabaseStartup.open(journal, 1, within)) {
            return Identity.owner(database);
        }
    }
}
