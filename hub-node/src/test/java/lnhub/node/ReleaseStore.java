package lnhub.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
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
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.LocalPostgres;

/**
 * What a release stored for alice, hub and bob, with their chain, as a zip file for {@link UpgradeIT}. The hub's
 * database is H2, or a dump of PostgreSQL. It has a channel with each of the others, has forwarded one payment, made
 * {@link #INVOICES} of which the first and the last are paid, and paid {@link #PAYMENTS}. All keys are for regtest.
 * In a store of the kind "closing" it has also force closed the channel with bob, who holds a forward.
 */
final class ReleaseStore {
    static final List<String> NODES = List.of("alice", "hub", "bob");
    static final List<Long> INVOICES = List.of(3_000L, 1_000L, 2_000L);
    static final List<Long> PAYMENTS = List.of(600L, 400L, 500L);
    static final long FORWARD_SAT = 7_000;
    static final long HELD_SAT = 200_000;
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

    /** @param arguments the bin/hub of a release, h2, postgres or closing, and the zip file. Needs pg_dump */
    public static void main(String[] arguments) throws Exception {
        Path folder = Files.createTempDirectory("store");
        ReleaseStore store = new ReleaseStore(Path.of(arguments[0]), folder);
        try (LocalPostgres postgres = arguments[1].equals("postgres")
                ? new LocalPostgres(Files.createTempDirectory("postgres")) : null) {
            store.fill(postgres == null ? "" : journal(postgres.database()), arguments[1].equals("closing"));
            if (postgres != null) {
                Files.writeString(folder.resolve(DUMP), output(List.of("pg_dump", "--inserts", "--no-owner", "-U",
                        postgres.database().user(), postgres.database().url().substring("jdbc:".length())))
                        .replaceAll("(?m)^\\\\.*", ""));
            }
        }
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

    private void fill(String journal, boolean closing) throws Exception {
        try (TestNetwork network = new TestNetwork(folder,
                RegtestChain.open(folder.resolve(CHAIN), Clock.systemUTC()))) {
            try {
                for (String node : NODES) {
                    start(node, network.chainSettings() + "\n" + (node.equals("hub") ? journal : ""));
                }
                network.reward(ask("hub", "newaddress").path("address").asText(), 2);
                network.mine(100);
                Await.until("coins", () -> ask("hub", "walletbalance").path("confirmed_balance").asLong() > 0);
                open("alice", network);
                open("bob", network);
                pay();
                if (closing) {
                    forceCloseWithAForward();
                }
            } finally {
                processes.values().forEach(Process::destroy);
                processes.values().forEach(process -> Await.get(process.onExit()));
            }
        }
    }

    private void start(String node, String more) throws IOException {
        Path data = Files.createDirectories(folder.resolve(node));
        // The oldest release has no REST; later ones move it to a free port by themselves.
        Path config = Files.writeString(data.resolve("node.conf"),
                "hub {\nalias = %s\ndata-folder = \"%s\"\nlisten.port = 0\nrpc.port = 0\n%s\n}\n"
                        .formatted(node, data, more));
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
        return json(output(command(node, verb)));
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
        try {
            Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (Await.get(process.onExit()).exitValue() != 0) {
                throw new IOException(command + " has failed: " + output);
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
