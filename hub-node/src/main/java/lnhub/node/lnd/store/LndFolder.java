package lnhub.node.lnd.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where an lnd keeps its database: data folder, network and backend. lnd may have got any of them as a flag, which
 * leaves no trace. Where two answers are possible none is guessed, since the wrong one holds revoked states.
 */
public final class LndFolder {
    /** lnd's folders and switches have the hub's names. */
    private static final List<String> NETWORKS = List.of("mainnet", "testnet", "testnet4", "signet", "regtest");
    private static final String BOLT = "bolt";
    private static final String SQLITE = "sqlite";
    private static final String POSTGRES = "postgres";

    private final Path confFile;
    private final LndConf conf;
    private final Path data;
    private final String network;
    private final String backend;
    private final Optional<PostgresDsn> dsn;

    private LndFolder(Path lnddir, Optional<String> givenNetwork, Optional<String> givenDsn) throws IOException {
        confFile = lnddir.resolve("lnd.conf");
        conf = new LndConf(confFile);
        if (conf.get("db.backend").equals(Optional.of("etcd"))) {
            throw new IOException(confFile + " names the backend etcd, which cannot be imported:"
                    + " only bolt, sqlite and postgres can");
        }
        data = findData(lnddir);
        network = findNetwork(givenNetwork);
        backend = findBackend(givenDsn.isPresent());
        dsn = !backend.equals(POSTGRES) ? Optional.empty()
                : Optional.of(new PostgresDsn(givenDsn.or(() -> conf.get("db.postgres.dsn")).orElseThrow(() ->
                        new IOException(confFile + " has no db.postgres.dsn: give --postgres-dsn"))));
    }

    /**
     * @param network needed if lnd.conf names none and the folder has several
     * @param postgresDsn instead of the one in lnd.conf
     */
    public static LndFolder of(Path lnddir, Optional<String> network, Optional<String> postgresDsn)
            throws IOException {
        if (!Files.isDirectory(lnddir)) {
            throw new IOException(lnddir + " is not a folder: give --lnddir the one with lnd's lnd.conf and data");
        }
        return new LndFolder(lnddir.toAbsolutePath(), network, postgresDsn);
    }

    /** One of mainnet, testnet, testnet4, signet and regtest. */
    public String network() {
        return network;
    }

    /** The names of those that lnd.conf has. */
    public Set<String> settings() {
        return conf.names();
    }

    /** lnd honours datadir only if its lnddir is the default, ~/.lnd; and in a copy it still names the original. */
    private Path findData(Path lnddir) throws IOException {
        Path own = lnddir.resolve("data");
        Optional<String> setting = conf.get("lnddir").filter(folder -> !folder.matches("~/\\.lnd/?"))
                .map(folder -> folder + "/data").or(() -> conf.get("datadir"))
                .filter(folder -> !folder.matches("~/\\.lnd/data/?"));
        if (setting.isEmpty()) {
            return own;
        }
        Path named = lnddir.resolve(setting.get().startsWith("~")
                ? System.getProperty("user.home") + setting.get().substring(1) : setting.get());
        if (!networksIn(own).isEmpty() && !(Files.exists(named) && Files.isSameFile(own, named))) {
            throw new IOException(confFile + " puts lnd's data in " + named + ", but " + own + " has data too. If lnd"
                    + " used that one, or this is a copy, remove datadir and lnddir from the file; else rename " + own);
        }
        return named;
    }

    private String findNetwork(Optional<String> given) throws IOException {
        if (given.isPresent() && !NETWORKS.contains(given.get())) {
            throw new IOException("the network " + given.get() + " is not one of " + String.join(", ", NETWORKS));
        }
        List<String> named = NETWORKS.stream()
                .filter(name -> conf.isOn("bitcoin." + name) || given.equals(Optional.of(name))).toList();
        if (named.size() > 1) {
            throw new IOException(confFile + (given.isPresent() ? " and --network name " : " names ")
                    + String.join(" and ", named) + ": only one can be right");
        }
        List<String> found = named.isEmpty() ? networksIn(data) : named;
        if (found.size() != 1) {
            throw new IOException(found.isEmpty() ? data + " has no data of lnd that this user can read: check --lnddir"
                    : data + " has data for " + String.join(" and ", found) + ": choose with --network");
        }
        return found.getFirst();
    }

    private static List<String> networksIn(Path data) {
        return NETWORKS.stream().filter(name -> Files.exists(graphFolder(data, name))
                || Files.exists(chainFolder(data, name))).toList();
    }

    private String findBackend(boolean dsnIsGiven) throws IOException {
        Optional<String> named = conf.get("db.backend");
        if (named.isPresent() && !List.of(BOLT, SQLITE, POSTGRES).contains(named.get())) {
            throw new IOException(confFile + " names the unknown backend " + named.get());
        }
        if (dsnIsGiven && !named.orElse(POSTGRES).equals(POSTGRES)) {
            throw new IOException(confFile + " names the backend " + named.get()
                    + ", but --postgres-dsn is given: only one can be right");
        }
        if (named.isPresent() || dsnIsGiven) {
            return named.orElse(POSTGRES);
        }
        Path graph = graphFolder(data, network);
        List<String> found = new ArrayList<>();
        if (Files.exists(graph.resolve(SqliteStore.CHANNELS))) {
            found.add(SQLITE);
        }
        if (conf.get("db.postgres.dsn").isPresent()) {
            found.add(POSTGRES);
        }
        if (Files.exists(graph.resolve(BoltStore.CHANNELS)) && (found.isEmpty() || !boltWasMigrated())) {
            found.addFirst(BOLT);
        }
        if (found.size() != 1) {
            throw new IOException(found.isEmpty() ? graph + " has no channel.db or channel.sqlite that this user can"
                    + " read: check --lnddir and --network, or give --postgres-dsn"
                    : "lnd has databases for " + String.join(" and ", found) + ": set db.backend in " + confFile
                            + " to the one that it used last");
        }
        return found.getFirst();
    }

    private boolean boltWasMigrated() throws IOException {
        try (Resources resources = new Resources()) {
            return Tombstone.read(open(BOLT, false, resources).channels()).isPresent();
        }
    }

    Store open(boolean exclusive, Resources resources) throws IOException {
        return open(backend, exclusive, resources);
    }

    private Store open(String kind, boolean exclusive, Resources resources) throws IOException {
        if (kind.equals(POSTGRES)) {
            return new PostgresStore(dsn.orElseThrow(), exclusive, resources);
        }
        if (Files.notExists(channelFile(kind))) {
            throw new IOException(channelFile(kind) + " is missing: check --lnddir, --network and db.backend");
        }
        Path graph = graphFolder(data, network);
        Path chain = chainFolder(data, network);
        return kind.equals(BOLT) ? new BoltStore(graph, chain, exclusive, resources)
                : new SqliteStore(graph, chain, exclusive, resources);
    }

    String describe() {
        return dsn.map(PostgresDsn::toString).orElseGet(() -> channelFile(backend).toString());
    }

    private Path channelFile(String kind) {
        return graphFolder(data, network).resolve(kind.equals(BOLT) ? BoltStore.CHANNELS : SqliteStore.CHANNELS);
    }

    private static Path graphFolder(Path data, String network) {
        return data.resolve("graph").resolve(network);
    }

    private static Path chainFolder(Path data, String network) {
        return data.resolve("chain/bitcoin").resolve(network);
    }
}
