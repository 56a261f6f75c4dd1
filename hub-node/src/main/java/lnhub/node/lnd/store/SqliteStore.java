package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;

/** lnd's channel.sqlite, chain.sqlite and lnd.sqlite, which are in WAL mode. */
final class SqliteStore implements Store {
    static final String CHANNELS = "channel.sqlite";
    private static final int SQLITE_BUSY = 5;
    private static final int SQLITE_CORRUPT = 11;
    private static final int SQLITE_NOTADB = 26;
    private static final String FIRST_READ = "SELECT count(*) FROM sqlite_master";

    private final boolean exclusive;
    private final Resources resources;
    private final Path path;
    private final Connection connection;
    private final Optional<Bucket> wallet;
    private final Optional<Connection> nativeSql;
    private final Optional<Connection> walletSql;

    SqliteStore(Path graphFolder, Path chainFolder, boolean exclusive, Resources resources) throws IOException {
        this.exclusive = exclusive;
        this.resources = resources;
        path = graphFolder.resolve(CHANNELS);
        connection = open(path);
        Path chain = chainFolder.resolve("chain.sqlite");
        Path walletTables = chainFolder.resolve("wallet.sqlite");
        walletSql = Files.notExists(walletTables) ? Optional.empty() : Optional.of(open(walletTables));
        // Beside a native SQL wallet that file has only the macaroons.
        wallet = Files.notExists(chain) || walletSql.isPresent() ? Optional.empty()
                : Optional.of(SqlBucket.root(open(chain), chain.toString(), "walletdb_kv"));
        Path tables = graphFolder.resolve("lnd.sqlite");
        nativeSql = Files.notExists(tables) ? Optional.empty() : Optional.of(open(tables));
    }

    private Connection open(Path file) throws IOException {
        // SQLite's own error does not say that a permission is missing.
        file.getFileSystem().provider().checkAccess(file, AccessMode.READ,
                exclusive ? AccessMode.WRITE : AccessMode.READ);
        try {
            // The WAL lies beside the file that a link leads to.
            return exclusive ? lock(file) : read(file.toRealPath());
        } catch (SQLException failed) {
            throw new IOException(switch (failed.getErrorCode()) {
                case SQLITE_BUSY -> "lnd is running, or another program has " + file + " open: stop it";
                case SQLITE_CORRUPT, SQLITE_NOTADB -> file + " is truncated or damaged: " + failed.getMessage();
                default -> file + " cannot be opened: " + failed.getMessage();
            }, failed);
        }
    }

    /**
     * In WAL mode every open connection holds a shared lock on the file, even an idle one. lnd's pool for lnd.sqlite
     * closes idle connections, but those for the two key-value files keep some until lnd ends.
     */
    private Connection lock(Path file) throws SQLException {
        // Waiting for the lock would stall a running lnd.
        return connect(file, "mode=rw", "PRAGMA busy_timeout = 0", "PRAGMA locking_mode = EXCLUSIVE",
                "PRAGMA synchronous = FULL", "BEGIN EXCLUSIVE", "COMMIT");
    }

    /** A plain read-only connection would create the -wal and -shm files, and leave them behind. */
    private Connection read(Path file) throws IOException, SQLException {
        if (Files.notExists(beside(file, "-wal"))) {
            // This takes no lock, so an lnd that starts now can only be noticed afterwards.
            FileTime modified = Files.getLastModifiedTime(file);
            resources.add(() -> {
                if (!Files.getLastModifiedTime(file).equals(modified)) {
                    throw new IOException(file + " changed while it was read: try again");
                }
            });
            return connect(file, "immutable=1");
        }
        if (Files.exists(beside(file, "-shm"))) {
            return connect(file, "mode=ro&readonly_shm=1");
        }
        // SQLite cannot read a WAL without creating its index beside it.
        Path folder = Files.createTempDirectory("hub-lnd");
        Path copy = folder.resolve(file.getFileName());
        resources.add(() -> Files.delete(folder));
        for (String suffix : List.of("", "-wal", "-shm")) {
            resources.add(() -> Files.deleteIfExists(beside(copy, suffix)));
        }
        Files.copy(file, copy);
        Files.copy(beside(file, "-wal"), beside(copy, "-wal"));
        return connect(copy, "mode=ro");
    }

    private static Path beside(Path file, String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    private Connection connect(Path file, String parameters, String... setup) throws SQLException {
        String url = "jdbc:sqlite:" + file.toUri() + "?" + parameters;
        Connection opened = resources.add(DriverManager.getConnection(url));
        execute(opened, setup);
        opened.setAutoCommit(false);
        // The snapshot begins with the first read.
        execute(opened, FIRST_READ);
        return opened;
    }

    private static void execute(Connection on, String... statements) throws SQLException {
        for (String sql : statements) {
            try (Statement statement = on.createStatement()) {
                statement.execute(sql);
            }
        }
    }

    @Override
    public Bucket channels() {
        return SqlBucket.root(connection, path.toString(), "channeldb_kv");
    }

    @Override
    public Optional<Bucket> wallet() {
        return wallet;
    }

    @Override
    public Optional<Connection> nativeSql() {
        return nativeSql;
    }

    @Override
    public Optional<Connection> walletSql() {
        return walletSql;
    }

    @Override
    public void setTombstone(Optional<String> text) throws IOException {
        try {
            Tombstone.write(connection, text);
            connection.commit();
            // So that the file is disabled even without its WAL.
            execute(connection, "PRAGMA wal_checkpoint(TRUNCATE)");
        } catch (SQLException failed) {
            throw new IOException(path + " cannot be written: " + failed.getMessage(), failed);
        }
    }
}
