package lnhub.node.sandbox.demo;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import lnhub.node.NodeFile;
import lnhub.node.RunningNode;
import lnhub.node.config.NodeConfig;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.SignerProcesses;
import lnhub.ops.command.PageLink;

/** The four nodes: alice, bob and carol in this process, the hub in its own, or in several. */
final class DemoNetwork implements AutoCloseable {
    /** A process loses its connections before anybody is told of its end; one that hands over, long before. */
    static final long END_KNOWN_SECONDS = 20;
    /** The story is over before the optimising compiler would have paid for the core that it takes. */
    private static final List<String> HUB_OPTIONS = List.of("-Xmx1g", "-XX:TieredStopAtLevel=1");

    private final List<RunningNode> here = new ArrayList<>();
    private final List<DemoNode> nodes = new ArrayList<>();
    private final List<DemoNode> hubProcesses = new ArrayList<>();
    private final Consumer<String> story;
    private AutoCloseable hub;
    private InetSocketAddress page;
    private Optional<Supervisor> supervisor = Optional.empty();
    private Optional<SignerProcesses> signer = Optional.empty();
    private BooleanSupplier lostProcess = () -> false;
    private boolean closed;

    private DemoNetwork(Consumer<String> story) {
        this.story = story;
    }

    /** Nodes that run already, and that somebody else stops. The second one is the hub. */
    static DemoNetwork of(List<DemoNode> running, BooleanSupplier lostProcess) {
        DemoNetwork network = new DemoNetwork(line -> { });
        network.lostProcess = lostProcess;
        network.nodes.addAll(running);
        network.hubProcesses.add(running.get(1));
        return network;
    }

    /**
     * @param main      the command line's class, which the hub's processes run
     * @param processes of the hub: none for a hub alone, on H2; else a cluster of so many, on PostgreSQL
     * @param story     told when one of them has ended
     */
    static DemoNetwork start(RunningNode.Starter starter, DemoChain chain, Class<?> main, Path folder,
            Optional<DemoCluster> processes, DemoOptions options, Consumer<String> story)
            throws IOException, InterruptedException {
        DemoNetwork network = new DemoNetwork(story);
        try {
            List<CompletableFuture<? extends RunningNode>> starting = new ArrayList<>();
            for (String alias : List.of("alice", "bob", "carol")) {
                Path file = HubProcess.configure(alias, folder.resolve(alias), chain.settings());
                starting.add(starter.start(NodeConfig.read(file), new CompletableFuture<>()).toCompletableFuture());
            }
            Optional<SignerProcesses.Settings> signing = Optional.of(new SignerProcesses.Settings(chain.rpcUrl(),
                    chain.cookieFile(), options.signerSettings(), HUB_OPTIONS)).filter(_ -> options.signer());
            if (processes.isPresent()) {
                network.addHere("alice", starting.get(0));
                network.addCluster(processes.get(), chain, main, folder, signing);
            } else {
                // Before alice is waited for, so that they start at the same time.
                HubProcess process = network.startHub(chain, main, folder, signing);
                network.addHere("alice", starting.get(0));
                network.addHub(process);
            }
            network.addHere("bob", starting.get(1));
            network.addHere("carol", starting.get(2));
            return network;
        } catch (IOException | InterruptedException | RuntimeException e) {
            network.close();
            throw e;
        }
    }

    private HubProcess startHub(DemoChain chain, Class<?> main, Path root, Optional<SignerProcesses.Settings> signing)
            throws IOException, InterruptedException {
        Path folder = root.resolve("hub");
        String settings = chain.settings();
        if (signing.isPresent()) {
            signer = Optional.of(SignerProcesses.start(main, root, signing.get(), Optional.empty()));
            settings += "\n" + signer.get().equip(folder);
        }
        Path config = HubProcess.configure("hub", folder, settings);
        HubProcess process = HubProcess.start(main, config, folder, HUB_OPTIONS);
        hub = process;
        return process;
    }

    private void addHub(HubProcess process) throws IOException, InterruptedException {
        NodeFile file = process.await();
        page = file.rest();
        DemoNode only = DemoNode.retrying("hub", file.nodeId(), file.lightning(), file.grpc(), file.folder());
        hubProcesses.add(only);
        nodes.add(only);
        // Nothing starts it again, so its client must not wait for it.
        process.onExit().thenRun(only.client()::close);
    }

    private void addCluster(DemoCluster wanted, DemoChain chain, Class<?> main, Path folder,
            Optional<SignerProcesses.Settings> signing) throws IOException, InterruptedException {
        LocalCluster cluster = LocalCluster.start(main, wanted.processes(), folder,
                new LocalCluster.Settings(chain.settings(), LocalCluster.Settings.PATIENT, HUB_OPTIONS).with(signing),
                wanted.database());
        hub = cluster;
        signer = cluster.signer();
        lostProcess = cluster::hasLostProcess;
        page = cluster.page();
        for (NodeFile file : cluster.running()) {
            hubProcesses.add(new DemoNode("hub", file.nodeId(), cluster.address(), file.grpc(), file.folder(),
                    file.client()));
        }
        nodes.add(DemoNode.retrying("hub", hubProcesses.getFirst().nodeId(), cluster.address(), cluster.api(),
                cluster.folder(0)));
        supervisor = Optional.of(new Supervisor(cluster, story));
    }

    Optional<SignerProcesses> signer() {
        return signer;
    }

    boolean isCluster() {
        return hub instanceof LocalCluster;
    }

    /** Whether a process of the hub has ended since it was started. */
    boolean hasLostProcess() {
        return lostProcess.getAsBoolean();
    }

    /** For who has just been failed by the hub. */
    Takeover.Processes processes() {
        return new Takeover.Processes() {
            @Override
            public boolean haveLostOne() throws IOException, InterruptedException {
                return new Await(isCluster() ? END_KNOWN_SECONDS : 0).holds("a process's end", () -> hasLostProcess());
            }

            @Override
            public void awaitSettled() throws IOException, InterruptedException {
                DemoNetwork.this.awaitSettled();
            }
        };
    }

    /** Until the hub's channels stay where they are: while one moves, nobody can pay over it. */
    void awaitSettled() throws IOException, InterruptedException {
        if (hub instanceof LocalCluster cluster) {
            new Await(Demo.PATIENCE_SECONDS).until("the hub's processes to share its channels",
                    () -> cluster.isSettled(node("hub").client()));
            story.accept("the hub's " + cluster.size() + " processes share its channels");
        }
    }

    /** The hub as each of the processes shows it that it began with. */
    List<DemoNode> hubProcesses() {
        return List.copyOf(hubProcesses);
    }

    private void addHere(String alias, CompletableFuture<? extends RunningNode> starting)
            throws IOException, InterruptedException {
        try {
            RunningNode node = starting.get(Demo.PATIENCE_SECONDS, TimeUnit.SECONDS);
            here.add(node);
            nodes.add(DemoNode.retrying(alias, node.nodeId(), node.lightningAddress(), node.grpcAddress(),
                    node.dataFolder()));
        } catch (ExecutionException e) {
            throw new IOException(alias + " did not start: " + e.getCause().getMessage(), e.getCause());
        } catch (TimeoutException e) {
            throw new IOException(alias + " has not started within " + Demo.PATIENCE_SECONDS + " s", e);
        }
    }

    /** Where browsers of this machine see the hub at work. */
    String page() {
        return PageLink.onLoopback(nodes.get(1).client(), NodeFile.text(page)).toString();
    }

    /** alice, hub, bob, carol. */
    List<DemoNode> nodes() {
        return List.copyOf(nodes);
    }

    DemoNode node(String alias) {
        return nodes.stream().filter(node -> node.alias().equals(alias)).findFirst().orElseThrow();
    }

    /** Stops them all; a second call does nothing. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        nodes.forEach(node -> node.client().close());
        hubProcesses.forEach(node -> node.client().close());
        supervisor.ifPresent(Supervisor::close);
        CompletableFuture<?>[] stopping = here.stream().map(node -> node.stop().toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new);
        try {
            if (hub != null) {
                hub.close();
            }
            CompletableFuture.allOf(stopping).get(Demo.PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            System.err.println("not every node stopped in order: " + e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (Exception e) {
            System.err.println("the hub did not stop in order: " + e);
        } finally {
            signer.ifPresent(SignerProcesses::close);
        }
    }
}
