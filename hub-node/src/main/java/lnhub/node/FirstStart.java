package lnhub.node;

import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import lnhub.node.config.Networks;
import lnhub.node.config.NodeConfig;
import lnhub.persistence.tables.Identity;

/** Refuses, before anything is written, a start that would make a node by mistake. */
final class FirstStart {
    private FirstStart() {
    }

    /**
     * @param journal the settings of the database, which is asked only if there is no seed
     * @throws IOException when the keys in the data folder do not fit hub.signer.address
     * @throws IllegalStateException when the seed of a node is missing, or a new one would be for mainnet
     */
    static void check(NodeConfig config, Config journal, Duration databaseWithin)
            throws IOException, SQLException, InterruptedException {
        if (config.signer().isPresent()) {
            DataFolder.requireOnlyHubKeys(config.dataFolder());
            return;
        }
        DataFolder.requireNoSigner(config.dataFolder());
        Path seed = config.dataFolder().resolve(DataFolder.SEED);
        if (!Files.notExists(seed)) {
            return;
        }
        if (Networks.of(config.network()).isMainnet()) {
            throw new IllegalStateException(seed + " is missing, and on mainnet a start makes no seed, since nobody"
                    + " would see its words: use \"hub init\" for a new node. For an existing one check"
                    + " hub.data-folder, copy its seed.txt there, or use \"hub init --restore\"");
        }
        if (config.journal().kind() == NodeConfig.JournalKind.POSTGRES) {
            owner(journal, databaseWithin).ifPresent(owner -> {
                throw new IllegalStateException(seed + " is missing, and the database belongs to node "
                        + owner.nodeId() + ": copy seed.txt from another process of that node, or from its backup");
            });
        }
    }

    private static Optional<Identity.Owner> owner(Config journal, Duration within)
            throws SQLException, InterruptedException {
        try (HikariDataSource database = DatabaseStartup.open(journal, 1, within)) {
            return Identity.owner(database);
        }
    }
}
