package lnhub.node.signer.store;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Properties;

/** Where the signer keeps its state: PostgreSQL, or an H2 file for a trial. */
public record Database(String url, String user, String password) {
    private static final String POSTGRESQL = "jdbc:postgresql:";
    /** A server that has died closes nothing. Parameters of the URL win over these. */
    private static final Map<String, String> DRIVER_DEFAULTS = Map.of("connectTimeout", "3", "socketTimeout", "5",
            "targetServerType", "primary", "prepareThreshold", "1", "ApplicationName", "lnhub-signer",
            // Else the text of a failed insert has the row in it, with the peer's secrets.
            "logServerErrorDetail", "false");
    /** A commit waits for the disk and for synchronous replicas, whatever the server's default is. */
    private static final String SESSION = "SET lock_timeout = '2s'; SET idle_in_transaction_session_timeout = '5s';"
            + " SELECT set_config('synchronous_commit', 'on', false)"
            + " WHERE current_setting('synchronous_commit') <> 'remote_apply'";

    public Database {
        if (!url.startsWith(POSTGRESQL) && !url.startsWith("jdbc:h2:")) {
            throw new IllegalArgumentException("the URL of the signer's database must start with " + POSTGRESQL);
        }
    }

    /** In {@code folder/signer.mv.db}. One process has the file open, so a standby takes over only after its death. */
    public static Database h2(Path folder) {
        String file = folder.toAbsolutePath().resolve("signer").toString();
        if (file.contains(";")) {
            throw new IllegalArgumentException("the folder of an H2 database cannot contain a semicolon: " + folder);
        }
        // As the hub's. The trace file would have the rows of a failed statement.
        return new Database("jdbc:h2:retry:" + file + ";WRITE_DELAY=0;PAGE_SIZE=2048;RETENTION_TIME=200"
                + ";DB_CLOSE_ON_EXIT=FALSE;MAX_COMPACT_TIME=0;TRACE_LEVEL_FILE=0", "sa", "");
    }

    public boolean isPostgresql() {
        return url.startsWith(POSTGRESQL);
    }

    /** In auto-commit mode. */
    Connection connect() throws SQLException {
        Properties properties = new Properties();
        properties.putAll(Map.of("user", user, "password", password));
        if (!isPostgresql()) {
            return DriverManager.getConnection(url, properties);
        }
        properties.putAll(DRIVER_DEFAULTS);
        Connection connection = DriverManager.getConnection(url, properties);
        try (Statement statement = connection.createStatement()) {
            statement.execute(SESSION);
            return connection;
        } catch (SQLException e) {
            connection.close();
            throw e;
        }
    }

    /** Without the password, which the URL may hold too. */
    @Override
    public String toString() {
        return url.replaceFirst("[?;].*", "");
    }
}
