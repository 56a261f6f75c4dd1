package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import lnhub.node.sandbox.chain.RegtestChain;
import lnhub.node.transport.SocksServer;
import lnhub.ops.access.CallPermissions;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.ListPermissionsRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What every read call answers on the nodes of a {@link ReleaseStore}, compared with a {@link Recording} for each node
 * and subject. {@code -Dgolden.write=true} rewrites the answers; to record another call, add its line first.
 * {@code -Dcalls.timed=N} also prints the median time of N repetitions of each call.
 */
@Tag("ci")
@Timeout(900)
class StoredNodeAnswersIT {
    private static final Path ANSWERS = Path.of("src/test/resources/lnhub/node/answers");
    private static final Path ACTUAL = Path.of("target/answers");
    private static final boolean WRITE = Boolean.getBoolean("golden.write");
    private static final int TIMED = Integer.getInteger("calls.timed", 0);
    /** Longer than the page and the metrics keep an answer. */
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final int MAX_ROUNDS = 15;
    /** Only for writing, which has no answers to wait for. Run the test again to check what was written. */
    private static final Duration SETTLED_AFTER = Duration.ofSeconds(5);

    @TempDir
    private Path folder;
    private final List<AutoCloseable> resources = new ArrayList<>();
    private TestNetwork network;
    private HubNode hub;
    private NodeClient client;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : resources.reversed()) {
            resource.close();
        }
    }

    /** Bob is online and Alice is not. The calls of setup.txt add what the store lacks. */
    @Test
    void h2() throws Exception {
        open("h2");
        SocksServer toHub = own(new SocksServer());
        toHub.route("127.0.0.1", hub.lightningAddress().getPort());
        HubNode bob = startBehind(toHub, "bob");
        network.connect(bob, hub.nodeId(), hub.lightningAddress());
        network.awaitUsable(hub, 1);
        Recording.read(ANSWERS.resolve("setup.txt")).calls().forEach(line ->
                assertThat(RecordedCall.parse(line).send(channel()).status()).as(line).matches(Status::isOk));

        compare("h2");
        requireEveryReadCall();
    }

    @Test
    void closing() throws Exception {
        open("closing");
        compare("closing");
        network.mine(1);
        compare("closing-confirmed");
    }

    @Test
    void splicing() throws Exception {
        open("splicing");
        compare("splicing");
    }

    @Test
    void imported() throws Exception {
        open("imported");
        compare("imported");
    }

    private void open(String kind) throws IOException {
        ReleaseStore.unzip("0c7e4c73-" + kind + ".zip", folder);
        network = own(new TestNetwork(folder,
                RegtestChain.open(folder.resolve(ReleaseStore.CHAIN), Clock.systemUTC())));
        hub = startBehind(own(new SocksServer()), "hub");
        client = own(hub.client());
        Await.until("the chain to be heard", () -> hub.assembly().view().heard().isAfter(Instant.EPOCH));
        Books.requireBalanced(client);
    }

    /** A stored node dials the ports that its peers once had, which may be anybody's now. */
    private HubNode startBehind(SocksServer proxy, String alias) {
        return network.start(network.configure(alias, "tor.socks = \"127.0.0.1:" + proxy.address().getPort() + "\""));
    }

    private <T extends AutoCloseable> T own(T resource) {
        resources.add(resource);
        return resource;
    }

    private Channel channel() {
        return client.lightning().getChannel();
    }

    private void compare(String node) throws Exception {
        List<Recording> recorded = recordings(ANSWERS.resolve(node));
        assertThat(recorded).isNotEmpty();
        if (WRITE) {
            record(recorded);
        } else {
            requireSame(recorded);
        }
        if (TIMED > 0) {
            recorded.stream().flatMap(Recording::calls).forEach(line -> System.out.printf(Locale.ROOT,
                    "timed %8.3f ms %s %.150s%n", RecordedCall.parse(line).medianMs(channel(), TIMED), node, line));
        }
    }

    private void record(List<Recording> recorded) throws Exception {
        Thread.sleep(SETTLED_AFTER);
        recorded.forEach(each -> each.replay(channel()));
        Thread.sleep(PAUSE);
        for (Recording each : recorded) {
            each.replay(channel()).write(each.file());
        }
    }

    /** Gossip, the wallet and the page catch up by themselves after a start, so a file that differs is tried again. */
    private void requireSame(List<Recording> recorded) throws Exception {
        List<Recording> differing = new ArrayList<>(recorded);
        for (int round = 0; round < MAX_ROUNDS && !differing.isEmpty(); round++) {
            Thread.sleep(round == 0 ? Duration.ZERO : PAUSE);
            differing.removeIf(each -> each.replay(channel()).equals(each));
        }
        List<Path> actual = new ArrayList<>();
        for (Recording each : differing) {
            actual.add(ACTUAL.resolve(ANSWERS.relativize(each.file())));
            each.replay(channel()).write(actual.getLast());
        }
        assertThat(actual).as("answers that differ from those in %s", ANSWERS).isEmpty();
    }

    private void requireEveryReadCall() throws IOException {
        Set<String> covered = Stream.concat(
                recordings(ANSWERS).stream().flatMap(Recording::calls)
                        .map(line -> RecordedCall.parse(line).method().getFullMethodName()),
                Files.readAllLines(ANSWERS.resolve("not-recorded.txt")).stream().filter(line -> line.contains(": "))
                        .map(line -> line.substring(0, line.indexOf(": ")))).collect(Collectors.toSet());
        assertThat(client.lightning().listPermissions(ListPermissionsRequest.getDefaultInstance())
                .getMethodPermissionsMap().keySet().stream().map(path -> path.substring(1))
                .filter(CallPermissions::onlyReads)).isNotEmpty()
                .filteredOn(call -> !covered.contains(call)).as("neither recorded nor in not-recorded.txt").isEmpty();
    }

    private static List<Recording> recordings(Path under) throws IOException {
        try (Stream<Path> files = Files.walk(under)) {
            return files.filter(Files::isRegularFile).sorted().map(Recording::read).toList();
        }
    }
}
