package lnhub.node.sandbox.processes;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import lnhub.node.HubNode;
import lnhub.node.NodeFile;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MembersRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node on several processes of this machine, with a database and one address in front of them all. */
public final class LocalCluster implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalCluster.class);
    private final Class<?> main;
    private final Path folder;
    private final Settings settings;
    private final LoadBalancer loadBalancer = new LoadBalancer();
    private final LoadBalancer apis = new LoadBalancer();
    private final LoadBalancer pages = new LoadBalancer();
    private final List<Process> processes = new CopyOnWriteArrayList<>();
    private Optional<LocalPostgres> postgres = Optional.empty();
    private Optional<SignerProcesses> signer = Optional.empty();
    private Database database;
    private volatile boolean startedAgain;

    /** A PostgreSQL database that is there already. */
    public record Database(String url, String user, String password) {
        /** As settings under {@code hub}. */
        public String settings() {
            return "journal { kind = postgres, url = " + HubProcess.quoted(url) + ", user = " + HubProcess.quoted(user)
                    + ", password = " + HubProcess.quoted(password) + " }";
        }
    }

    /** One of the processes; away while it does not run. */
    private static final class Process {
        private final Path folder;
        private final Optional<Wire> wire;
        private volatile HubProcess.Program program;
        private volatile HubProcess running;
        private volatile Optional<NodeFile> file = Optional.empty();
        private boolean frozen;

        private Process(Path folder, Optional<Wire> wire) {
            this.folder = folder;
            this.wire = wire;
        }
    }

    /**
     * How each process is to run.
     *
     * @param hub     settings under {@code hub}: where its chain is
     * @param others  settings of the libraries, each line whole
     * @param options of the JVM
     * @param wired   whether a process can be cut off from the others; only on Linux
     * @param program what the first one runs
     * @param signer  its database is on the cluster's own PostgreSQL; H2 if there is none
     */
    public record Settings(String hub, String others, List<String> options, boolean wired, HubProcess.Program program,
            Optional<SignerProcesses.Settings> signer) {
        /** All share one machine: a process that waits for its turn is not to be taken for dead. */
        public static final String PATIENT = "akka.cluster.failure-detector.acceptable-heartbeat-pause = 8 s";

        public Settings {
            options = List.copyOf(options);
        }

        public Settings(String hub, String others, List<String> options) {
            this(hub, others, options, false, HubProcess.Program.own(), Optional.empty());
        }

        public Settings with(Optional<SignerProcesses.Settings> wanted) {
            return new Settings(hub, others, options, wired, program, wanted);
        }
    }

    private LocalCluster(Class<?> main, Path folder, Settings settings) {
        this.main = main;
        this.folder = folder;
        this.settings = settings;
    }

    /**
     * Starts the first process, which makes the seed, and then the others with it.
     *
     * @param main      the command line's class, which every process runs
     * @param processes how many, at least 1
     * @param database  else a PostgreSQL of its own is started, with all its durability on
     */
    public static LocalCluster start(Class<?> main, int processes, Path folder, Settings settings,
            Optional<Database> database) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        LocalCluster cluster = new LocalCluster(main, folder, settings);
        try {
            if (database.isEmpty()) {
                cluster.postgres = Optional.of(new LocalPostgres(folder));
            }
            cluster.database = database.orElseGet(() -> cluster.postgres.orElseThrow().database());
            cluster.startSigner();
            cluster.add();
            cluster.start(0);
            cluster.await(0);
            if (processes > 1) {
                cluster.archiveClasses();
            }
            for (int i = 1; i < processes; i++) {
                cluster.grow();
            }
            for (int i = 1; i < processes; i++) {
                cluster.awaitJoined(i);
            }
            return cluster;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            cluster.close();
            throw failed;
        }
    }

    private void startSigner() throws IOException, InterruptedException {
        if (settings.signer().isPresent()) {
            signer = Optional.of(SignerProcesses.start(main, folder, settings.signer().get(),
                    postgres.isPresent() ? Optional.of(postgres.get().create("signer")) : Optional.empty()));
            signer.get().await();
        }
    }

    /** On a busy machine the others may give up one that is still starting: it gets one more start. */
    private void awaitJoined(int index) throws IOException, InterruptedException {
        try {
            await(index);
        } catch (IOException ended) {
            if (processes.get(index).running.isAlive() || !ended.getMessage().contains(HubNode.CUT_OFF)) {
                throw ended;
            }
            LOG.warn("process {} was given up by the others while it started, and is started again", index + 1);
            start(index);
            await(index);
        }
    }

    /** Of the node, as settings under {@code hub}. */
    public String journal() {
        return database.settings();
    }

    public Database database() {
        return database;
    }

    /** The server that was started for it; none when there was a database already. */
    public Optional<LocalPostgres> postgres() {
        return postgres;
    }

    public Optional<SignerProcesses> signer() {
        return signer;
    }

    private void add() throws IOException {
        Process process = new Process(folder.resolve("hub-" + (processes.size() + 1)),
                settings.wired() ? Optional.of(new Wire(processes.size())) : Optional.empty());
        String signing = signer.isPresent() ? signer.get().equip(process.folder) : "";
        Path file = HubProcess.configure("hub", process.folder, "cluster.enabled = true\n" + journal() + "\n"
                + signing + "\n" + settings.hub() + "\n" + process.wire.map(Wire::settings).orElse(""));
        Files.writeString(file, settings.others() + "\n" + process.wire.map(Wire::others).orElse("") + "\n",
                StandardOpenOption.APPEND);
        process.program = processes.isEmpty() ? settings.program() : processes.getFirst().program;
        processes.add(process);
    }

    /**
     * Stops the first process in order and starts it again, unless one has left its classes before. From then on each
     * starts in half the time, as it does where a hub has been run for a while.
     */
    public void archiveClasses() throws IOException, InterruptedException {
        if (HubProcess.lacksClassArchive()) {
            stop(0);
            start(0);
            await(0);
        }
    }

    /** Starts one more process. */
    public void grow() throws IOException {
        add();
        if (signer.isEmpty()) {
            // The folder may be that of a process which was taken away.
            Files.copy(processes.getFirst().folder.resolve("seed.txt"), processes.getLast().folder.resolve("seed.txt"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
        start(processes.size() - 1);
    }

    /** SIGTERM to the last process, which is not needed any more. */
    public void shrink() {
        Process last = processes.removeLast();
        lead();
        last.running.close();
        last.wire.ifPresent(Wire::close);
    }

    /** Starts a process, for the first time or again. */
    public void start(int index) throws IOException {
        Process process = processes.get(index);
        process.running = HubProcess.start(HubProcess.command(main, process.folder.resolve("node.conf"),
                settings.options(), process.program), process.folder);
    }

    /** From its next start on. A process that is added runs what the first one does. */
    public void install(int index, HubProcess.Program program) {
        processes.get(index).program = program;
    }

    /** Until it runs, and peers are led to it too. */
    public void await(int index) throws IOException, InterruptedException {
        Process process = processes.get(index);
        process.file = Optional.of(process.running.await());
        lead();
    }

    private void lead() {
        loadBalancer.behind(running().stream().map(NodeFile::lightning).toList());
        apis.behind(running().stream().map(NodeFile::grpc).toList());
        pages.behind(running().stream().map(NodeFile::rest).toList());
    }

    /**
     * What a supervisor does, and a load balancer that asks for signs of life: what has ended is started again, and
     * peers are led to what runs. To be called again and again.
     *
     * @return how many had ended
     */
    public int supervise() throws IOException {
        int ended = 0;
        for (int i = 0; i < processes.size(); i++) {
            Process process = processes.get(i);
            if (!process.running.isAlive()) {
                process.file = Optional.empty();
                process.frozen = false;
                startedAgain = true;
                start(i);
                ended++;
            } else if (process.file.isEmpty() && !process.frozen) {
                process.file = NodeFile.read(process.folder);
            }
        }
        lead();
        return ended;
    }

    /** Whether a process has ended, be it started again by {@link #supervise} or not yet. */
    public boolean hasLostProcess() {
        // In this order: one that runs again was noted before it was started.
        return processes.stream().anyMatch(process -> !process.running.isAlive()) || startedAgain;
    }

    /** SIGSTOP, until it is woken up. */
    public void freeze(int index) throws IOException, InterruptedException {
        processes.get(index).running.freeze();
        processes.get(index).frozen = true;
        away(index);
    }

    /** SIGCONT. */
    public void wake(int index) throws IOException, InterruptedException {
        processes.get(index).frozen = false;
        processes.get(index).running.wake();
    }

    /** The others do not reach this process, nor it them; database, chain, peers and API are there for all. */
    public void cutOff(int index) {
        Process alone = processes.get(index);
        alone.wire.orElseThrow().cut(processes.stream().filter(process -> process != alone)
                .flatMap(process -> process.wire.stream()).toList());
    }

    /** All reach each other again. */
    public void mend() {
        processes.forEach(process -> process.wire.ifPresent(Wire::mend));
    }

    /** SIGKILL. */
    public void kill(int index) throws IOException, InterruptedException {
        away(index);
        processes.get(index).running.kill();
    }

    /** SIGTERM: it leaves the cluster in order. */
    public void stop(int index) {
        away(index);
        processes.get(index).running.close();
    }

    /** The same, without waiting for it. {@link #supervise} starts it again. */
    public void retire(int index) {
        Process process = processes.get(index);
        process.frozen = true;
        away(index);
        Thread.startVirtualThread(process.running::close);
    }

    /** No new connections of peers go to it, whatever becomes of it. */
    public void away(int index) {
        processes.get(index).file = Optional.empty();
        lead();
    }

    /** The data folder of one. */
    public Path folder(int index) {
        return processes.get(index).folder;
    }

    public HubProcess process(int index) {
        return processes.get(index).running;
    }

    /** How many there are, whether they run or not. */
    public int size() {
        return processes.size();
    }

    /**
     * Whether all have been at work for a while, and each hosts what it is to host. Until then channels move, and are
     * away for a moment.
     *
     * @param client that any of them answers
     */
    public boolean isSettled(NodeClient client) {
        return isSettled(client, processes.size());
    }

    /** The same of any node that is to have so many processes. */
    public static boolean isSettled(NodeClient client, int processes) {
        try {
            List<Member> members = client.hub().members(MembersRequest.getDefaultInstance()).getMembersList();
            // What is hosted is left out when the answer to that was late.
            return members.size() == processes && members.stream().allMatch(member ->
                    member.getState() == Member.State.UP && member.hasHosted() && member.getHosted().getMoving() == 0);
        } catch (StatusRuntimeException notNow) {
            return false;
        }
    }

    /** The processes that peers are led to. */
    public List<NodeFile> running() {
        return processes.stream().flatMap(process -> process.file.stream()).toList();
    }

    /** What peers dial. */
    public InetSocketAddress address() {
        return loadBalancer.address();
    }

    /** To which process each peer's connection has gone, by the port that the process sees it come from. */
    public Map<Integer, InetSocketAddress> led() {
        return loadBalancer.led();
    }

    /** Of the API, whichever process answers. */
    public InetSocketAddress api() {
        return apis.address();
    }

    /** Of REST and the hub's page, whichever process answers. */
    public InetSocketAddress page() {
        return pages.address();
    }

    @Override
    public void close() {
        loadBalancer.close();
        apis.close();
        pages.close();
        processes.stream().filter(process -> process.running != null).parallel()
                .forEach(process -> process.running.close());
        processes.forEach(process -> process.wire.ifPresent(Wire::close));
        signer.ifPresent(SignerProcesses::close);
        postgres.ifPresent(LocalPostgres::close);
    }
}
