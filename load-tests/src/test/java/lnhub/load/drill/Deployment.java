package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import lnhub.load.flood.Flood;
import lnhub.load.flood.FloodSettings;
import lnhub.load.flood.FloodedHub;
import lnhub.load.peer.Closures;
import lnhub.load.peer.JournalRows;
import lnhub.load.peer.Journaled;
import lnhub.load.peer.SyntheticChannel;
import lnhub.load.report.DrillReport;
import lnhub.node.NodeFile;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.sandbox.chain.RegtestServer;
import lnhub.node.sandbox.demo.DemoChain;
import lnhub.node.sandbox.demo.RpcChain;
import lnhub.node.sandbox.processes.Await;
import lnhub.node.sandbox.processes.HubProcess;
import lnhub.node.sandbox.processes.LocalCluster;
import lnhub.node.sandbox.processes.LocalPostgres;
import lnhub.ops.command.NodeClient;
import lnhub.ops.hubrpc.Member;
import lnhub.ops.hubrpc.MembersRequest;

/**
 * Three processes of the distribution on {@link Machines}, on PostgreSQL with a synchronous standby. Peers pay each
 * other through HAProxy while the busiest process is killed and started again. It is the first process of its
 * namespaces, so all that it has started ends with it.
 */
final class Deployment {
    private static final Await AWAIT = new Await(300);
    private static final int RATE = 20;
    /** For a minute, as in the drill. */
    private static final int RETRIES = 300;

    private final Machines machines;
    private final List<HubProcess> processes = new ArrayList<>();
    private final Gaps gaps = new Gaps(System::nanoTime);
    private final DemoChain chain;
    private final LocalCluster.Database database;

    private Deployment(Path archive, Path folder) throws Exception {
        machines = new Machines(archive, folder);
        Path cookie = folder.resolve(".cookie");
        RegtestServer server = RegtestServer.start(RegtestChain.inMemory(Clock.systemUTC()), 0, cookie);
        chain = new RpcChain(server.uri(), cookie, Optional.empty(), server::close);
        LocalPostgres postgres = new LocalPostgres(folder);
        postgres.addStandby();
        LocalCluster.Database admin = postgres.database();
        try (Connection connection = DriverManager.getConnection(admin.url(), admin.user(), admin.password());
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE ROLE hub LOGIN");
            statement.execute("CREATE DATABASE hub OWNER hub");
        }
        database = new LocalCluster.Database(admin.url().replaceFirst("/postgres$", "/hub"), "hub", "");
        machines.install(URI.create(admin.url().substring("jdbc:".length())).getPort(), chain);
    }

    /** @param arguments the archive, and an empty folder */
    public static void main(String[] arguments) {
        try {
            new Deployment(Path.of(arguments[0]), Path.of(arguments[1])).run();
            System.exit(0);
        } catch (Exception | AssertionError failed) {
            failed.printStackTrace();
            System.exit(1);
        }
    }

    private void run() throws Exception {
        for (int i = 0; i < Machines.HOSTS.size(); i++) {
            processes.add(machines.start(i));
        }
        NodeFile node = processes.getFirst().await();
        NodeClient client = NodeClient.of(new InetSocketAddress("127.0.0.1", 10_009), machines.dataFolder(0));
        awaitAll(client);

        FloodSettings settings = FloodSettings.read(Optional.empty(), List.of("payments=100000000", "warm-up=500",
                "in-flight=10", "rate=" + RATE, "in-turn=true", "senders=6", "receivers=6",
                "hub.address=\"" + node.nodeId() + "@127.0.0.1:9735\"", "hub.rpc=\"127.0.0.1:10009\"",
                "hub.data-folder=" + HubProcess.quoted(machines.dataFolder(0)),
                "hub.chain-url=" + HubProcess.quoted(chain.rpcUrl()),
                "hub.cookie-file=" + HubProcess.quoted(chain.cookieFile())));
        Flood flood = new Flood(settings, RETRIES, gaps);
        FloodedHub hub = FloodedHub.open(settings, machines.dataFolder(0), flood);
        List<SyntheticChannel> channels = hub.payers().stream().flatMap(peer -> peer.channels().stream()).toList();
        int height = hub.hub().coins().height();
        flood.warmUp();
        hub.crowd().expectBreaks();
        gaps.begin(channels);
        try (ExecutorService thread = Executors.newSingleThreadExecutor()) {
            Future<?> payments = thread.submit(() -> {
                flood.run();
                return null;
            });
            try {
                killOne(client);
            } finally {
                flood.stop();
            }
            payments.get();
        }

        AWAIT.until("the channels to come to rest",
                () -> hub.conservation().isAtRest() && accounts(hub, channels).faults().isEmpty());
        DrillReport report = accounts(hub, channels).report(new DrillSettings(processes.size(), 0, RATE, 0,
                List.of(Action.KILL), settings.seed()), List.of(), flood,
                Closures.since(height, hub.hub().coins(), hub.crowd().peers()), hub.crowd().faults());
        System.out.println(report.text());
        assertThat(report.held()).isTrue();
        assertThat(report.failed()).as("payments that failed beyond their retries").isZero();

        for (HubProcess process : processes) {
            process.close();
            assertThat(process.awaitEnd(0)).as("the status after SIGTERM").isZero();
        }
    }

    private Accounts accounts(FloodedHub hub, List<SyntheticChannel> channels) throws IOException {
        try {
            return new Accounts(channels, hub.conservation(), hub.hub().channels(),
                    Journaled.of(new JournalRows(database).channels(), channels));
        } catch (SQLException refused) {
            throw new IOException("the hub's journal cannot be read", refused);
        }
    }

    private void killOne(NodeClient client) throws IOException, InterruptedException {
        awaitPayments();
        Member busiest = client.hub().members(MembersRequest.getDefaultInstance()).getMembersList().stream()
                .max(Comparator.comparingInt(member -> member.getHosted().getChannels())).orElseThrow();
        assertThat(busiest.getHosted().getChannels()).isPositive();
        int victim = Machines.HOSTS.indexOf(busiest.getAddress().split(":")[0]);

        processes.get(victim).kill();
        long killed = System.nanoTime();
        AWAIT.until("the others to go on without it", () -> LocalCluster.isSettled(client, processes.size() - 1));
        awaitPayments();
        System.out.printf(Locale.ROOT, "%s hosted %d channels; %.1f s after the kill all had settled a payment%n",
                busiest.getAddress(), busiest.getHosted().getChannels(), (System.nanoTime() - killed) / 1e9);

        processes.set(victim, machines.start(victim));
        awaitAll(client);
        awaitPayments();
    }

    private void awaitAll(NodeClient client) throws IOException, InterruptedException {
        for (HubProcess process : processes) {
            process.await();
        }
        AWAIT.until("all processes to be up", () -> LocalCluster.isSettled(client, processes.size()));
        for (String host : Machines.HOSTS) {
            AWAIT.until(host + " to be ready", () -> isReady(host));
        }
    }

    private static boolean isReady(String host) throws IOException {
        return ((HttpURLConnection) URI.create("http://" + host + ":9737/readyz").toURL().openConnection())
                .getResponseCode() == HttpURLConnection.HTTP_OK;
    }

    private void awaitPayments() throws IOException, InterruptedException {
        long now = System.nanoTime();
        AWAIT.until("a payment over every channel", () -> gaps.silentSince(now) == 0);
    }
}
