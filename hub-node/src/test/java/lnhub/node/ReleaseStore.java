package lnhub.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import lnhub.node.lnd.records.LndFixture;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.LocalPostgres;

/**
 * What a release stored for alice, hub and bob, with their chain, as a zip file for {@link UpgradeIT}. The hub's
 * database is H2, or a dump of PostgreSQL. It has a channel with each of the others, has forwarded one payment, made
 * {@link #INVOICES} of which the first and the last are paid, and paid {@link #PAYMENTS}. All keys are for regtest.
 * In a store of the kind "closing" it has also force closed the channel with bob, who holds a forward. In one of the
 * kind "splicing" it has spliced into that channel, bumped the splice and paid bob once more, and no block has come
 * since. One of the kind "imported" has only a hub, which has taken over {@link #LND} and run once.
 */
final class ReleaseStore {
    static final List<String> NODES = List.of("alice", "hub", "bob");
    static final List<Long> INVOICES = List.of(3_000L, 1_000L, 2_000L);
    static final List<Long> PAYMENTS = List.of(600L, 400L, 500L);
    static final long FORWARD_SAT = 7_000;
    static final long HELD_SAT = 200_000;
    static final long SPLICED_SAT = 300_000;
    static final LndFixture LND = LndFixture.AT_REST;
    static final String CHAIN = "chain";
    static final String DUMP = "hub.sql";

    private static final Pattern LEFT_OUT = Pattern.compile(
            ".*(\\.macaroon|\\.log|node\\.conf|node\\.json|tls\\.key|tls\\.cert|lock|cookie|\\.trace\\.db)");

    private final Path launcher;
    private final Path folder;
    private final Map<String, Process> processes = new LinkedHashMap<>();

    private ReleaseStore(Path launcher, Path folder) {
        this.launcher = launcher;
        this.folder = folder;
    }

    /** @param arguments the bin/hub of a release, the kind, and the zip file. The kind postgres needs pg_dump */
    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("store");
        ReleaseStore store = new ReleaseStore(Path.of(arguments[0]), folder);
        try (LocalPostgres postgres = arguments[1].equals("postgres")
                ? new LocalPostgres(Files.createTempDirectory("postgres")) : null) {
            store.fill(postgres == null ? "" : journal(postgres.database()), arguments[1]);
            if (postgres != null) {
                Files.writeString(folder.resolve(DUMP), output(List.of("pg_dump", "--inserts", "--no-owner", "-U",
                        postgres.database().user(), postgres.database().url().substring("jdbc:".length())))
                        .replaceAll("(?m)^\\\\.*", ""));
            }
        }
        store.compact();
        store.zip(Path.of(arguments[2]));
        System.exit(0);
    }

    /** As settings under hub. */
    static String journal(LocalCluster.Database database) {
        return "journal { kind = postgres, url = \"%s\", user = %s, password = %s }\n"
                .formatted(database.url(), database.user(), database.password());
    }

    static void unzip(String name, Path folder) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(ReleaseStore.class.getResourceAsStream("stores/" + name))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Files.createDirectories(folder.resolve(entry.getName()).getParent());
                Files.copy(zip, folder.resolve(entry.getName()));
            }
        }
    }

    /** Most of an H2 file is overwritten pages. */
    private void compact() throws SQLException {
        for (String node : NODES) {
            if (Files.exists(folder.resolve(node).resolve("hub.mv.db"))) {
                try (Connection connection = DriverManager.getConnection("jdbc:h2:" + folder.resolve(node + "/hub"),
                        "sa", ""); Statement statement = connection.createStatement()) {
                    statement.execute("SHUTDOWN COMPACT");
                }
            }
        }
    }

    private void zip(Path file) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file));
                Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.filter(Files::isRegularFile).sorted().toList()) {
                if (!LEFT_OUT.matcher(each.toString()).matches()) {
                    zip.putNextEntry(new ZipEntry(folder.relativize(each).toString()));
                    Files.copy(each, zip);
                }
            }
        }
    }

    private void fill(String journal, String kind) throws Exception {
        try (TestNetwork network = new TestNetwork(folder,
                RegtestChain.open(folder.resolve(CHAIN), Clock.systemUTC()))) {
            try {
                switch (kind) {
                    case "h2", "postgres" -> openAndPay(network, journal);
                    case "closing" -> {
                        openAndPay(network, journal);
                        forceCloseWithAForward();
                    }
                    case "splicing" -> {
                        openAndPay(network, journal);
                        spliceAndBump();
                    }
                    case "imported" -> importLnd(network);
                    default -> throw new IllegalArgumentException("there is no store of the kind " + kind);
                }
            } finally {
                processes.values().forEach(Process::destroy);
                processes.values().forEach(process -> Await.get(process.onExit()));
            }
        }
    }

    private void openAndPay(TestNetwork network, String journal) throws IOException {
        for (String node : NODES) {
            start(node, network.configure(node, node.equals("hub") ? journal : ""));
        }
        network.reward(ask("hub", "newaddress").path("address").asText(), 2);
        network.mine(100);
        Await.until("coins", () -> ask("hub", "walletbalance").path("confirmed_balance").asLong() > 0);
        open("alice", network);
        open("bob", network);
        pay();
    }

    private void spliceAndBump() {
        String point = ask("bob", "listchannels").at("/channels/0/channel_point").asText();
        output(command("hub", "splice", "in", "--chan_point", point, "--amt", Long.toString(SPLICED_SAT),
                "--sat_per_vbyte", "2"));
        output(command("hub", "splice", "bump", "--chan_point", point, "--sat_per_vbyte", "5"));
        ask("hub", "payinvoice", invoice("bob", 700));
    }

    private void importLnd(TestNetwork network) throws IOException {
        Path lnddir = LND.unpack(Files.createTempDirectory("lnd"));
        Path words = Files.writeString(lnddir.resolve("words"), LND.words() + "\n" + LND.passphrase() + "\n");
        Path config = network.configure("hub", "");
        output(new ProcessBuilder(launcher.toString(), "import-lnd", "run", "--yes", "--lnddir", lnddir.toString(),
                "--data-folder", config.getParent().toString()).redirectInput(words.toFile()));
        start("hub", config);
        Await.until("the import to be booked", () -> output(command("hub", "books", "export")).contains("import"));
    }

    private void start(String node, Path config) throws IOException {
        Path data = config.getParent();
        processes.put(node, new ProcessBuilder(launcher.toString(), "start", "--config", config.toString())
                .redirectErrorStream(true).redirectOutput(data.resolve("hub.log").toFile()).start());
        Await.until(node + " to start", () -> Files.exists(data.resolve("node.json")));
    }

    private void open(String peer, TestNetwork network) {
        JsonNode where = json(read(folder.resolve(peer).resolve("node.json")));
        ask("hub", "openchannel", where.path("nodeId").asText(), "1000000", "500000", "--connect",
                where.path("address").asText());
        network.mine(TestNetwork.DEPTH);
    }

    private void pay() {
        for (String node : List.of("alice", "hub")) {
            Await.until(node + " to know both channels", () -> {
                JsonNode edges = ask(node, "describegraph").path("edges");
                return edges.size() == 2 && edges.findValues("fee_base_msat").size() == 4;
            });
        }
        ask("alice", "payinvoice", invoice("bob", FORWARD_SAT));
        List<String> invoices = INVOICES.stream().map(sat -> invoice("hub", sat)).toList();
        ask("alice", "payinvoice", invoices.getFirst());
        ask("alice", "payinvoice", invoices.getLast());
        PAYMENTS.forEach(sat -> ask("hub", "payinvoice", invoice("bob", sat)));
        Await.until("the forward to be stored",
                () -> !ask("hub", "fwdinghistory").path("forwarding_events").isEmpty());
    }

    /** The commitment is left unconfirmed, with a CPFP child that holds a UTXO of the wallet. */
    private void forceCloseWithAForward() throws IOException {
        String held = ask("bob", "addholdinvoice", "11".repeat(32), Long.toString(HELD_SAT)).path("payment_request")
                .asText();
        processes.put("payment", new ProcessBuilder(command("alice", "payinvoice", held)).start());
        Await.until("bob to hold it", () ->
                ask("bob", "lookupinvoice", "11".repeat(32)).path("state").asText().equals("ACCEPTED"));
        String point = ask("bob", "listchannels").at("/channels/0/channel_point").asText();
        Await.get(processes.get("bob").destroyForcibly().onExit());
        processes.put("close", new ProcessBuilder(command("hub", "closechannel", "--force", "--chan_point", point))
                .start());
        Await.until("the close", () -> !ask("hub", "pendingchannels").path("waiting_close_channels").isEmpty());
        output(command("hub", "wallet", "bumpforceclosefee", "--sat_per_vbyte", "50", "--budget", "50000", point));
        Await.until("the child", () -> ask("hub", "walletbalance").path("locked_balance").asLong() > 0
                || ask("hub", "walletbalance").path("unconfirmed_balance").asLong() > 0);
    }

    private String invoice(String node, long sat) {
        return ask(node, "addinvoice", "--amt", Long.toString(sat), "--memo", "for " + sat).path("payment_request")
                .asText();
    }

    private JsonNode ask(String node, String... verb) {
        String[] rpc = json(read(folder.resolve(node).resolve("node.json"))).path("rpc").asText().split(":");
        return Cli.json(String.join(" ", verb),
                Cli.run(new InetSocketAddress(rpc[0], Integer.parseInt(rpc[1])), folder.resolve(node), verb));
    }

    /** Of the release's own client. */
    private List<String> command(String node, String... verb) {
        Path data = folder.resolve(node);
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(verb));
        command.add("--rpcserver=" + json(read(data.resolve("node.json"))).path("rpc").asText());
        if (Files.exists(data.resolve("tls.cert"))) {
            command.add("--data-folder=" + data);
        }
        return command;
    }

    private static String output(List<String> command) {
        return output(new ProcessBuilder(command));
    }

    private static String output(ProcessBuilder command) {
        try {
            Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (Await.get(process.onExit()).exitValue() != 0) {
                throw new IOException(command.command() + " has failed: " + output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
