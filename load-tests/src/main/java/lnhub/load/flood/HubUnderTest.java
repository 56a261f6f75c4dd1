package lnhub.load.flood;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import lnhub.load.peer.Coins;
import lnhub.load.report.FloodReport;
import lnhub.node.NodeFile;
import lnhub.node.bitcoind.BitcoindConfig;
import lnhub.node.bitcoind.BitcoindRpc;
import lnhub.node.command.Hub;
import lnhub.node.config.Networks;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.node.sandbox.demo.DemoChain;
import lnhub.node.sandbox.demo.RpcChain;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.BitcoindBinary;
import lnhub.node.sandbox.processes.BitcoindProcess;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.SignerProcesses;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.ChannelBalanceMsat;
import lnhub.ops.hubrpc.ChannelBalancesMsatRequest;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MembersRequest;
import lnhub.ops.hubrpc.StatsRequest;
import lnhub.ops.hubrpc.StatsResponse;
import lnhub.ops.lnrpc.GetInfoRequest;
import lnhub.ops.lnrpc.GetInfoResponse;
import lnhub.ops.lnrpc.ListChannelsRequest;
import lnhub.ops.lnrpc.NodeInfoRequest;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.signer.SignerStatus;

/** The hub that a flood loads: one that runs, or one in processes of its own, with its chain. */
public final class HubUnderTest implements AutoCloseable {
    private static final long SETTLED_SECONDS = 120;

    private final Path folder;
    private final List<AutoCloseable> parts = new ArrayList<>();
    private final Map<Api, NodeClient> clients = new HashMap<>();
    private Supplier<List<Api>> apis = List::of;
    private Optional<LocalCluster> cluster = Optional.empty();
    private List<Long> pids = List.of();
    /** Of a node that has only lnd's API. */
    private OptionalLong foreignPid = OptionalLong.empty();
    private Coins coins;
    private PublicKey nodeId;
    private InetSocketAddress address;

    /** Of one process. @param folder where its certificate and macaroons are */
    private record Api(InetSocketAddress address, Path folder) {
    }

    private HubUnderTest(Path folder) {
        this.folder = folder;
    }

    /** @param neededSat coins for its peers' channels */
    static HubUnderTest of(FloodSettings.Hub settings, Path folder, long neededSat)
            throws IOException, InterruptedException {
        HubUnderTest hub = new HubUnderTest(folder);
        try {
            if (settings.running().isPresent()) {
                FloodSettings.Running running = settings.running().get();
                hub.foreignPid = running.pid();
                hub.mine(running.chain(), running.cookieFile(), neededSat);
                hub.runs(running.nodeId(), running.lightning(), () ->
                        List.of(new Api(running.rpc(), running.folder())));
            } else {
                DemoChain chain = hub.own(chain(settings.chain(), folder));
                hub.mine(chain.rpcUrl(), chain.cookieFile(), neededSat);
                hub.start(settings, chain);
            }
            return hub;
        } catch (IOException | InterruptedException | RuntimeException failed) {
            hub.close();
            throw failed;
        }
    }

    private void mine(URI url, Path cookieFile, long neededSat) throws IOException, InterruptedException {
        coins = new Coins(own(new BitcoindRpc(BitcoindConfig.of(url, BitcoindConfig.Credentials.cookie(cookieFile),
                Networks.REGTEST.bitcoin()))));
        coins.mine(neededSat);
    }

    private <T extends AutoCloseable> T own(T part) {
        parts.add(part);
        return part;
    }

    private static DemoChain chain(FloodSettings.Chain kind, Path folder) throws IOException {
        if (kind == FloodSettings.Chain.EMBEDDED) {
            Path cookie = folder.resolve(".cookie");
            RegtestServer server = RegtestServer.start(RegtestChain.inMemory(Clock.systemUTC()), 0, cookie);
            return new RpcChain(server.uri(), cookie, Optional.empty(), server::close);
        }
        Path binary = BitcoindBinary.find().orElseThrow(() -> new IOException(BitcoindBinary.HOW_TO_GET_ONE));
        BitcoindProcess process = BitcoindProcess.start(binary, folder.resolve("bitcoind"), List.of());
        return new RpcChain(process.rpcUrl(), process.cookieFile(), Optional.of(process.zmq()), process::close);
    }

    private void start(FloodSettings.Hub settings, DemoChain chain) throws IOException, InterruptedException {
        List<NodeFile> processes;
        InetSocketAddress reached;
        // The hub's wallet is empty, and on regtest it counts as having its reserve. Builds that are compared get the
        // same one, since the default of an older build refuses large HTLCs.
        String reserve = settings.launcher().isPresent() ? "chain.fee-reserve-least-sat = 5000000\n" : "";
        String hub = chain.settings() + "\n" + reserve + settings.settings();
        HubProcess.Program program = settings.launcher().map(HubProcess.Program::launchedBy)
                .orElseGet(HubProcess.Program::own);
        if (settings.journal() == FloodSettings.Journal.H2) {
            Path data = folder.resolve("hub");
            HubProcess process = own(HubProcess.start(HubProcess.command(Hub.class,
                    HubProcess.configure("hub", data, hub), settings.jvm(), program), data));
            processes = List.of(process.await());
            reached = processes.getFirst().lightning();
        } else {
            LocalCluster.Settings each = new LocalCluster.Settings(hub, "", settings.jvm(), settings.wired(), program,
                    Optional.of(new SignerProcesses.Settings(chain.rpcUrl(), chain.cookieFile(), settings.signers(),
                            settings.signerSettings(), settings.jvm(), program)).filter(_ -> settings.signers() > 0));
            LocalCluster started = own(LocalCluster.start(Hub.class, settings.processes(), folder, each,
                    Optional.empty()));
            cluster = Optional.of(started);
            processes = started.running();
            reached = started.address();
        }
        pids = processes.stream().map(NodeFile::pid).toList();
        runs(processes.getFirst().nodeId(), reached, () -> cluster.map(LocalCluster::running).orElse(processes)
                .stream().map(file -> new Api(file.grpc(), file.folder())).toList());
        if (settings.processes() > 1) {
            // Later its channels would move, and their peers be cut off for a moment.
            new Await(SETTLED_SECONDS).until("the hub's processes to be up", this::isSettled);
        }
    }

    /** SIGKILL for its first process. Returns when that runs again, and channels have stopped moving. */
    void killAndRestart() throws IOException, InterruptedException {
        LocalCluster processes = cluster.orElseThrow();
        processes.kill(0);
        processes.start(0);
        processes.await(0);
        pids = processes.running().stream().map(NodeFile::pid).toList();
        new Await(SETTLED_SECONDS).until("the hub's processes to be up again", this::isSettled);
    }

    /** Whether there is a process that can be asked, and channels do not move any more, see {@link LocalCluster}. */
    public boolean isSettled() {
        List<NodeClient> clients = clients();
        return !clients.isEmpty() && cluster.orElseThrow().isSettled(clients.getFirst());
    }

    private void runs(PublicKey id, InetSocketAddress reached, Supplier<List<Api>> listening) {
        nodeId = id;
        address = reached;
        apis = listening;
    }

    /** Of the processes that run now. */
    private List<NodeClient> clients() {
        return apis.get().stream().map(this::client).toList();
    }

    private synchronized NodeClient client(Api api) {
        return clients.computeIfAbsent(api, _ -> own(NodeClient.of(api.address(), api.folder())));
    }

    /** One that this process answers. */
    public NodeClient client(NodeFile process) {
        return client(new Api(process.grpc(), process.folder()));
    }

    /** One that its processes answer. */
    public NodeClient client() {
        return clients().getFirst();
    }

    /** Its processes, where it was started with a journal that several can share. */
    public Optional<LocalCluster> cluster() {
        return cluster;
    }

    public Optional<SignerProcesses> signer() {
        return cluster.flatMap(LocalCluster::signer);
    }

    PublicKey nodeId() {
        return nodeId;
    }

    InetSocketAddress address() {
        return address;
    }

    public Coins coins() {
        return coins;
    }

    /** Of each of its processes. */
    public List<StatsResponse> stats() {
        if (foreignPid.isPresent()) {
            return List.of(StatsResponse.newBuilder().setCpuMs(ProcessUsage.cpuMs(foreignPid.getAsLong()))
                    .setRssBytes(ProcessUsage.rssBytes(foreignPid.getAsLong())).build());
        }
        return clients().stream().map(client -> client.hub().stats(StatsRequest.getDefaultInstance())).toList();
    }

    /** CPU and journal of all its processes since they began; nothing else is filled in. */
    StatsResponse spent() {
        return stats().stream().reduce(StatsResponse.getDefaultInstance(), (sum, one) -> StatsResponse.newBuilder()
                .setCpuMs(sum.getCpuMs() + one.getCpuMs())
                .setJournalTransactions(sum.getJournalTransactions() + one.getJournalTransactions())
                .setJournalEvents(sum.getJournalEvents() + one.getJournalEvents())
                .setJournalBytes(sum.getJournalBytes() + one.getJournalBytes()).build());
    }

    /** What its processes have used since they began. */
    public long cpuMs() {
        return spent().getCpuMs();
    }

    /** What its PostgreSQL has used, where this has started one. */
    long databaseCpuMs() {
        return cluster.flatMap(LocalCluster::postgres).map(server -> ProcessUsage.cpuMs(server.pid())).orElse(0L);
    }

    /** What the processes of its signer have used that run now. */
    public long signerCpuMs() {
        return signer().stream().flatMap(signer -> signer.processes().stream())
                .mapToLong(process -> ProcessUsage.cpuMs(process.pid())).sum();
    }

    /** What an honest hub never makes its signer do; of the active process, since it started. */
    public List<String> signerFaults() throws IOException, InterruptedException {
        return signer().isEmpty() ? List.of() : faults(signer().get().await());
    }

    public static List<String> faults(SignerStatus signer) {
        return Stream.concat(signer.stopped().map(why -> "the signer has stopped: " + why).stream(),
                signer.lastRefusal().map(last -> last.refused().text()).stream()).toList();
    }

    /** On their heaps, once they have collected garbage. */
    public long aliveBytes() {
        return clients().stream().mapToLong(client -> client.hub().stats(StatsRequest.newBuilder()
                .setCollectGarbage(true).build()).getHeapUsedBytes()).sum();
    }

    /** Whether all its processes have. */
    boolean hasSeen(int height) {
        return infos().allMatch(info -> info.getBlockHeight() >= height);
    }

    /** Whether all its processes count at least so many active channels. */
    boolean hasActive(int channels) {
        return infos().allMatch(info -> info.getNumActiveChannels() >= channels);
    }

    private Stream<GetInfoResponse> infos() {
        return clients().stream().map(client -> client.lightning().getInfo(GetInfoRequest.getDefaultInstance()));
    }

    /** Whether the graph of each of its processes has one. */
    boolean knowsAddressOf(PublicKey node) {
        NodeInfoRequest request = NodeInfoRequest.newBuilder().setPubKey(node.toHex()).build();
        try {
            return clients().stream()
                    .allMatch(client -> client.lightning().getNodeInfo(request).getNode().getAddressesCount() > 0);
        } catch (StatusRuntimeException notInGraph) {
            return false;
        }
    }

    /** How long the slowest of its processes takes for GetInfo. */
    double answerMs() {
        return clients().stream().mapToDouble(client -> {
            long began = System.nanoTime();
            client.lightning().getInfo(GetInfoRequest.getDefaultInstance());
            return (System.nanoTime() - began) / 1e6;
        }).max().orElse(0);
    }

    /** Of its processes, where this has started them. */
    List<Long> pids() {
        return pids;
    }

    /** For a recording of what a process does. */
    Path recording() {
        return folder.resolve("flood.jfr");
    }

    FloodReport.Memory memory() throws IOException {
        List<StatsResponse> stats = stats();
        return new FloodReport.Memory(stats.stream().mapToLong(StatsResponse::getHeapUsedBytes).sum(),
                stats.stream().mapToLong(StatsResponse::getRssBytes).sum(), diskBytes(),
                stats.stream().mapToLong(StatsResponse::getGcMs).sum());
    }

    /** Its processes, as one of them sees them. While another is silent it takes seconds to answer. */
    public List<Member> members() {
        return clients().getFirst().hub().members(MembersRequest.getDefaultInstance()).getMembersList();
    }

    /** By funding output. */
    public Map<String, ChannelBalanceMsat> channels() {
        Map<String, ChannelBalanceMsat> channels = new HashMap<>();
        clients().getFirst().hub().channelBalancesMsat(ChannelBalancesMsatRequest.getDefaultInstance())
                .getChannelsList().forEach(channel -> channels.put(channel.getChannelPoint(), channel));
        return channels;
    }

    /** What is wrong with the balances that it shows. */
    List<String> faults(Conservation conservation) {
        return foreignPid.isPresent()
                ? conservation.faultsInSatoshis(client().lightning()
                        .listChannels(ListChannelsRequest.getDefaultInstance()).getChannelsList())
                : conservation.faults(channels());
    }

    private long diskBytes() throws IOException {
        AtomicLong bytes = new AtomicLong();
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes.addAndGet(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            /** Databases delete files while they are looked at. */
            @Override
            public FileVisitResult visitFileFailed(Path file, IOException gone) {
                return FileVisitResult.CONTINUE;
            }
        });
        return bytes.get();
    }

    /** The last that was started goes first. */
    @Override
    public void close() throws IOException {
        IOException failure = null;
        for (AutoCloseable part : parts.reversed()) {
            try {
                part.close();
            } catch (Exception failed) {
                failure = new IOException("not all that was started could be stopped: " + failed, failed);
            }
        }
        parts.clear();
        if (failure != null) {
            throw failure;
        }
    }
}
