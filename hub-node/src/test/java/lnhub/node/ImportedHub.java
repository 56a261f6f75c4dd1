package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import lnhub.node.command.Hub;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.sandbox.processes.FreePort;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.seed.SeedFile;
import lnhub.node.signersetup.RunningSigner;
import lnhub.node.signersetup.SignerFolder;
import lnhub.ops.hubrpc.MetricsRequest;
import lnhub.protocol.crypto.PublicKey;

/** The hub that takes an lnd's place: its data folders, its processes, and the commands that its operator types. */
final class ImportedHub implements AutoCloseable {
    static final String ROOT_KEY = "lnd-root-key.txt";

    private final Path root;
    private final LndProcess lnd;
    private final List<Path> folders;
    private final List<HubProcess> processes = new ArrayList<>();
    private final List<NodeFile> running = new ArrayList<>();

    /**
     * @param lnd null for a hub into which none moves
     * @param size how many processes; more than one are a cluster
     */
    ImportedHub(Path root, LndProcess lnd, int size) {
        this.root = root;
        this.lnd = lnd;
        this.folders = size == 1 ? List.of(root)
                : IntStream.rangeClosed(1, size).mapToObj(number -> root.resolve("hub" + number)).toList();
    }

    /**
     * Runs "hub init". The first process will listen where lnd does.
     *
     * @param url      of its database
     * @param seed     the text of an old seed.txt to restore
     * @param settings more lines of node.conf
     */
    void init(String url, Optional<String> seed, String settings) throws IOException {
        List<Object> words = new ArrayList<>(List.of("init", "-n", "regtest", "--jdbc", url, "--data-folder", root));
        if (folders.size() > 1) {
            words.addAll(List.of("--cluster", folders.size()));
        }
        seed.ifPresent(_ -> words.add("--restore"));
        succeed(type(seed.orElse(""), words.toArray()));
        for (Path folder : folders) {
            Files.writeString(folder.resolve("node.conf"), """
                    hub { listen.port = %d, rpc.port = 0, rest.port = 0, health.enabled = false, cluster.port = 0 }
                    %s
                    """.formatted(folder.equals(folder()) && lnd != null ? lnd.address.getPort() : FreePort.find(),
                    settings), StandardOpenOption.APPEND);
        }
    }

    /** Of the first process. */
    Path folder() {
        return folders.getFirst();
    }

    List<Path> folders() {
        return folders;
    }

    // --- import-lnd ---

    Cli.Result check(Path lnddir) throws IOException {
        return type("", "import-lnd", "check", "--lnddir", lnddir, "--json");
    }

    Cli.Result run(Path lnddir, String... flags) throws IOException {
        return type(lnd.words() + "\n", Stream.concat(Stream.of("import-lnd", "run", "--lnddir", lnddir,
                "--data-folder", folder(), "--yes", "--lnd-passphrase-file", passphraseFile()), Stream.of(flags))
                .toArray());
    }

    /** Runs the import, which must succeed, and gives the other processes the root key. */
    void moveIn(Path lnddir, String... flags) throws IOException {
        succeed(run(lnddir, flags));
        for (Path other : folders.subList(1, folders.size())) {
            Files.copy(folder().resolve(ROOT_KEY), other.resolve(ROOT_KEY));
        }
    }

    Cli.Result undo(Path lnddir) throws IOException {
        return type("", "import-lnd", "undo", "--lnddir", lnddir, "--data-folder", folder());
    }

    Cli.Result key() throws IOException {
        return type(lnd.words() + "\n", "import-lnd", "key", "--data-folder", folder(), "--lnd-passphrase-file",
                passphraseFile());
    }

    Cli.Result sweep(String... flags) throws IOException {
        return type(lnd.words() + "\n", Stream.concat(Stream.of("import-lnd", "sweep", "--data-folder", folder(),
                "--lnd-passphrase-file", passphraseFile()), Stream.of(flags)).toArray());
    }

    private Path passphraseFile() throws IOException {
        return Files.writeString(root.resolveSibling("lnd-passphrase"), lnd.passphrase + "\n");
    }

    static void succeed(Cli.Result result) {
        assertThat(result.status()).as("%s", result).isZero();
    }

    /** Runs "hub WORDS" as a process, and prints what its operator would see, but for a seed. */
    private Cli.Result type(String input, Object... words) throws IOException {
        List<String> typed = Stream.of(words).map(Object::toString).toList();
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java")
                .toString(), "--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow", "-cp",
                HubProcess.Program.own().classPath()));
        command.addAll(NodeProcess.SMALL);
        command.add(Hub.class.getName());
        command.addAll(typed);
        Path in = Files.writeString(root.resolveSibling("command.in"), input);
        Path out = root.resolveSibling("command.out");
        Path err = root.resolveSibling("command.err");
        long begun = System.nanoTime();
        Process process = new ProcessBuilder(command).redirectInput(in.toFile()).redirectOutput(out.toFile())
                .redirectError(err.toFile()).start();
        try {
            Await.until("hub " + typed, () -> !process.isAlive());
        } finally {
            process.destroyForcibly();
        }
        Cli.Result result = new Cli.Result(process.exitValue(), Files.readString(out), Files.readString(err));
        System.out.printf("$ hub %s%n%s%s(status %d after %.1f s)%n", String.join(" ", typed),
                typed.contains("init") ? "" : result.out(), result.err(), result.status(),
                (System.nanoTime() - begun) / 1e9);
        return result;
    }

    // --- the processes ---

    void start() throws IOException, InterruptedException {
        for (Path folder : folders) {
            processes.add(HubProcess.start(Hub.class, folder.resolve("node.conf"), folder, NodeProcess.SMALL));
        }
        for (HubProcess process : processes) {
            running.add(process.await());
        }
    }

    /** By the steps that "hub signer adopt" prints. The hub is stopped afterwards. */
    RunningSigner adopt(SignerFolder signer) throws Exception {
        stop();
        int port = FreePort.find();
        System.out.println(SignerOperator.succeed(SignerOperator.run("adopt --config " + folder().resolve("node.conf")
                + " --signer-folder " + signer.path() + " --signer-port " + port)));
        for (Path other : folders.subList(1, folders.size())) {
            Files.delete(other.resolve(SeedFile.NAME));
            Files.deleteIfExists(other.resolve(ROOT_KEY));
            signer.copyToHub(other);
            Files.writeString(other.resolve("node.conf"), SignerFolder.hubSetting("127.0.0.1", port),
                    StandardOpenOption.APPEND);
        }
        return RunningSigner.start(SignerProcessConfig.read(signer.settings()));
    }

    /** Until no channel moves between the processes any more. */
    void awaitSettled() {
        try (var client = running.getFirst().client()) {
            Await.until("the cluster to settle", () -> LocalCluster.isSettled(client, folders.size()));
        }
    }

    /** SIGKILL to this process. The others go on. */
    void kill(NodeFile process) throws IOException, InterruptedException {
        int index = running.indexOf(process);
        running.remove(index);
        processes.remove(index).kill();
    }

    HubProcess process(NodeFile process) {
        return processes.get(running.indexOf(process));
    }

    /** Starts a process again that was killed. */
    void restart(NodeFile killed) throws IOException, InterruptedException {
        processes.add(HubProcess.start(Hub.class, killed.folder().resolve("node.conf"), killed.folder(),
                NodeProcess.SMALL));
        running.add(processes.getLast().await());
    }

    /** The process that hosts the channels with this peer. */
    Optional<NodeFile> host(PublicKey peer) {
        return running.stream().filter(process -> {
            try (var client = process.client()) {
                return client.hub().metrics(MetricsRequest.getDefaultInstance()).getText().lines()
                        .anyMatch(line -> line.startsWith("hub_channel_active{") && line.contains(peer.toHex()));
            }
        }).findFirst();
    }

    List<NodeFile> running() {
        return List.copyOf(running);
    }

    boolean runs() {
        return !running.isEmpty();
    }

    void stop() {
        running.clear();
        processes.parallelStream().forEach(HubProcess::close);
        processes.clear();
    }

    // --- the API ---

    Cli.Result tell(String line) {
        return Cli.run(running.getFirst().grpc(), running.getFirst().folder(), line);
    }

    /** A command that must succeed. */
    JsonNode ask(String line) {
        return Cli.json(line, tell(line));
    }

    /** For an answer that may not be there yet, as during a rescan or while channels move between processes. */
    JsonNode awaitAnswer(String line) {
        return Cli.json(line, Await.value("an answer to " + line,
                () -> Optional.of(tell(line)).filter(result -> result.status() == 0)));
    }

    JsonNode channel(String funding) {
        return ImportNetwork.channel(awaitAnswer("listchannels"), funding);
    }

    /** The short channel id, as a number. */
    String scid(String funding) {
        return channel(funding).path("scid").asText();
    }

    boolean hasSeen(int height) {
        return running.stream().allMatch(process -> Cli.json("getinfo",
                Cli.run(process.grpc(), process.folder(), "getinfo")).path("block_height").asInt() >= height);
    }

    /** Confirmed, in its wallet. */
    long onChainSat() {
        JsonNode balance = awaitAnswer("walletbalance");
        return balance.path("confirmed_balance").asLong() + balance.path("locked_balance").asLong();
    }

    @Override
    public void close() {
        stop();
    }
}
