package lnhub.actors.peer.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import lnhub.actors.directory.ShownConnection;
import lnhub.actors.messages.PeerCommand;
import lnhub.actors.peer.PeerAddress;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When seeds are asked, and whom of their nodes is dialled. Nodes are numbers here, and this one is 0. */
class PeerBootstrapTest {
    private final List<ShownConnection> connections = new ArrayList<>();
    private final List<Integer> askedAtLook = new ArrayList<>();
    private final List<Integer> dialled = new ArrayList<>();
    private List<Integer> withChannel = List.of();
    private List<Integer> dead = List.of();
    private CompletionStage<List<PeerAddress>> named = CompletableFuture.failedStage(new IOException("no seed"));
    private int looks;
    private final PeerBootstrap bootstrap = new PeerBootstrap(node(0), this::sample,
            () -> CompletableFuture.completedStage(connections),
            peer -> withChannel.stream().map(PeerBootstrapTest::node).anyMatch(peer::equals), this::dial);

    private static PublicKey node(int number) {
        return PublicKey.fromHex("02%064x".formatted(number));
    }

    private static List<Integer> numbers(String text) {
        return text == null ? List.of() : Arrays.stream(text.split(" ")).map(Integer::valueOf).toList();
    }

    private CompletionStage<List<PeerAddress>> sample() {
        askedAtLook.add(looks);
        return named;
    }

    private CompletionStage<Void> dial(PeerAddress peer) {
        dialled.add(peer.port());
        return dead.contains(peer.port()) ? CompletableFuture.failedStage(new IOException("refused"))
                : CompletableFuture.completedStage(null);
    }

    private void connect(String nodes, boolean incoming) {
        numbers(nodes).forEach(number -> connections.add(new ShownConnection(node(number),
                new PeerCommand.Address("127.0.0.1", number), incoming, 0, 0, 0)));
    }

    private void look(int times) {
        IntStream.range(0, times).forEach(_ -> {
            assertThat(bootstrap.look()).isCompleted();
            looks++;
        });
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        // case, dialled by us, by them, with a channel, named by the seed, dead, expected dials
        "a new node,            ,      ,         ,      1 2 3 4 5,            ,                     1 2 3",
        "some are dead,         ,      ,         ,      1 2 3 4 5 6,          1 3,                  1 2 3 4 5",
        "all are dead,          ,      ,         ,      1 2 3 4 5 6 7 8 9 10, 1 2 3 4 5 6 7 8 9 10, 1 2 3 4 5 6 7 8",
        "one is missing,        20,    21,       21,    1 2,                  ,                     1",
        "none is missing,       20 21, 22,       22,    1 2,                  ,",
        "strangers don't count, ,      20 21 22, ,      1 2 3,                ,                     1 2 3",
        "known ones are left,   20,    21,       22,    0 20 21 22 1 1 2,     ,                     1 2"})
    void nodesAreDialledUntilThereAreThreePeers(String name, String outgoing, String incoming, String channels,
            String seedNames, String refusing, String expected) {
        connect(outgoing, false);
        connect(incoming, true);
        withChannel = numbers(channels);
        dead = numbers(refusing);
        named = CompletableFuture.completedStage(numbers(seedNames).stream()
                .map(number -> new PeerAddress(node(number), "127.0.0.1", number)).toList());

        look(1);

        assertThat(dialled).isEqualTo(numbers(expected));
        assertThat(askedAtLook).hasSize(expected == null ? 0 : 1);
    }

    @Test
    void seedsAreAskedLessAndLessOftenUntilThereAreEnoughPeers() {
        look(421);
        assertThat(askedAtLook).containsExactly(0, 12, 36, 84, 180, 300, 420);

        askedAtLook.clear();
        connect("1 2 3", false);
        look(120);
        connections.clear();
        look(24);
        assertThat(askedAtLook).containsExactly(552, 564);
    }
}
