package lnhub.node.sandbox.processes;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import lnhub.node.NodeFile;
import lnhub.node.config.SignerProcessConfig;
import lnhub.node.init.NewSigner;
import lnhub.node.seed.Passphrase;
import lnhub.node.seed.SeedFile;
import lnhub.node.signer.client.SignerClient;
import lnhub.node.signer.wire.TlsFiles;
import lnhub.node.signersetup.AdoptedState;
import lnhub.node.signersetup.SignerFolder;
import lnhub.protocol.channel.Live;
import lnhub.protocol.crypto.NodeSeed;
import lnhub.protocol.signer.NodeKeys;
import lnhub.protocol.signer.SignerStatus;

/** A validating signer with a new seed, and its standbys, each run as {@code hub signer start} runs it. */
public final class SignerProcesses implements AutoCloseable {
    private static final String NETWORK = "regtest";
    private static final String HOST = "127.0.0.1";
    private static final long START_SECONDS = 300;

    private final Class<?> main;
    private final Settings settings;
    private final NodeSeed seed;
    private final List<SignerFolder> folders = new ArrayList<>();
    private final List<InetSocketAddress> addresses = new ArrayList<>();
    private final List<HubProcess> running = new CopyOnWriteArrayList<>();
    /** Made on first use, since it warns of a signer that is still starting. */
    private volatile SignerClient client;

    /**
     * @param rpcUrl of its bitcoind
     * @param processes more than one need PostgreSQL
     * @param signer settings under {@code signer} that differ from the defaults
     * @param options of the JVM
     */
    public record Settings(URI rpcUrl, Path cookieFile, int processes, String signer, List<String> options,
            HubProcess.Program program) {
        /** One process of this build. */
        public Settings(URI rpcUrl, Path cookieFile, String signer, List<String> options) {
            this(rpcUrl, cookieFile, 1, signer, options, HubProcess.Program.own());
        }
    }

    private SignerProcesses(Class<?> main, Settings settings, NodeSeed seed) {
        this.main = main;
        this.settings = settings;
        this.seed = seed;
    }

    /**
     * Makes the folders signer-1, signer-2 and so on, and starts a process in each. A hub may start at once.
     *
     * @param main the command line's class
     * @param database else H2
     */
    public static SignerProcesses start(Class<?> main, Path folder, Settings settings,
            Optional<LocalCluster.Database> database) throws IOException {
        if (settings.processes() > 1 && database.isEmpty()) {
            throw new IllegalArgumentException("a signer's standby needs PostgreSQL");
        }
        SeedFile seedFile = SeedFile.generate(new SecureRandom());
        SignerProcesses signer = new SignerProcesses(main, settings, seedFile.open(Passphrase.of(Optional.empty())));
        try {
            for (int i = 0; i < settings.processes(); i++) {
                signer.add(new SignerFolder(folder.resolve("signer-" + (i + 1))), seedFile, database);
                signer.running.add(signer.launch(i));
            }
            return signer;
        } catch (IOException | GeneralSecurityException | RuntimeException failed) {
            signer.close();
            throw new IOException("the signer cannot be started: " + failed.getMessage(), failed);
        }
    }

    private void add(SignerFolder folder, SeedFile seedFile, Optional<LocalCluster.Database> database)
            throws IOException, GeneralSecurityException {
        int port = FreePort.find();
        new NewSigner(folder, new SignerProcessConfig.First(NETWORK, HOST, port,
                database.map(LocalCluster.Database::url).orElse(""), settings.rpcUrl().toString(),
                settings.cookieFile().toString(), "", "")).write(seedFile, seed, List.of());
        String login = database.map(given -> "database { user = " + HubProcess.quoted(given.user()) + ", password = "
                + HubProcess.quoted(given.password()) + " }\n").orElse("");
        Files.writeString(folder.settings(), "signer {\n" + login + settings.signer() + "\n}\n",
                StandardOpenOption.APPEND);
        if (!folders.isEmpty()) {
            TlsFiles first = folders.getFirst().tls();
            for (Path file : List.of(first.ca(), first.certificate(), first.key())) {
                Files.copy(file, folder.path().resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING,
                        StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        folders.add(folder);
        addresses.add(new InetSocketAddress(HOST, port));
    }

    private HubProcess launch(int index) throws IOException {
        // Without the class archive, which is to have the classes of a hub.
        HubProcess.Program program = new HubProcess.Program(settings.program().classPath(), Optional.empty(),
                settings.program().launcher());
        SignerFolder folder = folders.get(index);
        return HubProcess.start(HubProcess.command(main, List.of("signer", "start", "--config",
                folder.settings().toString()), settings.options(), program), folder.path());
    }

    /** Puts the keys and certificates into a hub's data folder. @return its setting under {@code hub} */
    public String equip(Path hubFolder) throws IOException {
        folders.getFirst().copyToHub(Files.createDirectories(hubFolder));
        return "signer.address = " + addresses.stream().map(NodeFile::text).map(HubProcess::quoted).toList();
    }

    /** Until one is active. @throws IOException if none is in time, or a process has ended */
    public SignerStatus await() throws IOException, InterruptedException {
        return await("to answer", _ -> true);
    }

    /** Until it has taken what is buried at this height. Only then do channels funded there cover forwards. */
    public void awaitTip(int height) throws IOException, InterruptedException {
        int buried = height - SignerProcessConfig.read(folders.getFirst().settings()).buriedDepth() + 1;
        await("to follow block " + buried, status -> status.accounts().height() >= buried);
    }

    private SignerStatus await(String what, Predicate<SignerStatus> wanted) throws IOException, InterruptedException {
        return new Await(START_SECONDS).value("the signer " + what, () -> {
            for (HubProcess process : running) {
                process.requireAlive("the signer's");
            }
            return client == null && !areAllListening() ? Optional.empty() : status().filter(wanted);
        }).orElseThrow(() -> new IOException("waited " + START_SECONDS + " s in vain for the signer " + what));
    }

    /** Of the active one, at most a second old. */
    public Optional<SignerStatus> status() {
        return client().status();
    }

    /** The one that answers. */
    public Optional<HubProcess> active() {
        return client().address().map(addresses::indexOf).map(running::get);
    }

    public HubProcess awaitActive() throws IOException, InterruptedException {
        return new Await(START_SECONDS).value("a signer to answer", this::active)
                .orElseThrow(() -> new IOException("no signer has answered for " + START_SECONDS + " s"));
    }

    /** Whether each has started, to be active or to stand by. */
    public boolean areAllListening() {
        return addresses.stream().allMatch(address -> {
            try (Socket _ = new Socket(address.getAddress(), address.getPort())) {
                return true;
            } catch (IOException notYet) {
                return false;
            }
        });
    }

    private synchronized SignerClient client() {
        if (client == null) {
            client = new SignerClient(addresses, folders.getFirst().tls(), seed.nodeKey().publicKey(), NETWORK);
        }
        return client;
    }

    /** Starts those again that have ended. @return how many */
    public int supervise() throws IOException {
        int ended = 0;
        for (int i = 0; i < running.size(); i++) {
            if (!running.get(i).isAlive()) {
                running.set(i, launch(i));
                ended++;
            }
        }
        return ended;
    }

    /** Stops it, gives it channels that are buried and have never been used, and starts it again. */
    public void adopt(List<? extends Live> channels) throws IOException, SQLException, InterruptedException {
        close();
        new AdoptedState(SignerProcessConfig.read(folders.getFirst().settings()),
                new NodeKeys(seed, Optional.empty(), false)).addUnused(channels);
        supervise();
        await("to have the channels", status -> status.accounts().channels() >= channels.size());
    }

    /** In the order of their folders. */
    public List<HubProcess> processes() {
        return List.copyOf(running);
    }

    /** Its log is hub.log there. */
    public SignerFolder folder(int index) {
        return folders.get(index);
    }

    public NodeSeed seed() {
        return seed;
    }

    @Override
    public synchronized void close() {
        if (client != null) {
            client.close();
            client = null;
        }
        running.parallelStream().forEach(HubProcess::close);
    }
}
