package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.api.NodeApi;
import lnhub.actors.api.NodeApi.Channel;
import lnhub.actors.api.NodeApi.CloseChannel;
import lnhub.actors.api.NodeApi.CloseUpdate;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.ops.FakeNode;
import lnhub.ops.TestAccess;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** A node with three channels: 0 and 1 are in use, and the peer of 2 is not there. */
@Tag("ci")
@Timeout(60)
class CloseAllChannelsTest extends VerbsFixture {
    private final List<CloseChannel> asked = Collections.synchronizedList(new ArrayList<>());
    private int refused = -1;
    private int silent = -1;

    @BeforeEach
    void haveThreeChannels() throws Exception {
        server.close();
        Channel one = node.channels().toCompletableFuture().join().getFirst();
        List<Channel> open = List.of(channel(one, 0, true), channel(one, 1, true), channel(one, 2, false));
        NodeApi three = (NodeApi) Proxy.newProxyInstance(NodeApi.class.getClassLoader(), new Class<?>[] {NodeApi.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "channels" -> CompletableFuture.completedFuture(open);
                    case "closeChannel" -> close((CloseChannel) arguments[0], arguments[1]);
                    default -> method.invoke(node, arguments);
                });
        server = TestAccess.serve(three, folder);
    }

    private static Channel channel(Channel like, int index, boolean active) {
        return new Channel(new OutPoint(FakeNode.FUNDING.txid(), index), like.shortChannelId(), like.remoteNodeId(),
                active, like.announced(), like.initiator(), like.capacitySat(), like.localMsat(), like.remoteMsat(),
                like.commitFeeSat(), like.format(), like.commitWeight(), like.feeratePerKw(), like.sentMsat(),
                like.receivedMsat(), like.commitmentNumber(), like.htlcs(), like.local(), like.remote(),
                like.pushedMsat(), like.lifetime(), like.uptime());
    }

    @SuppressWarnings("unchecked")
    private Subscription close(CloseChannel request, Object listener) {
        asked.add(request);
        var updates = (Updates<CloseUpdate>) listener;
        if (request.channelPoint().index() == refused) {
            updates.failed(new Refused(Refused.Code.FAILED_PRECONDITION, "the peer objects"));
        } else if (request.channelPoint().index() != silent) {
            updates.next(new CloseUpdate.Pending(FakeNode.FUNDING.txid()));
        }
        return () -> { };
    }

    /** @param typed by whoever is asked */
    private int closeAll(String typed, String... flags) {
        List<String> all = new ArrayList<>(List.of("--rpcserver", "127.0.0.1:" + server.address().getPort(),
                "--data-folder", folder.toString()));
        all.addAll(List.of(flags));
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        return new CommandLine(new CloseAllChannels(new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8))))
                .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true))
                .execute(all.toArray(String[]::new));
    }

    /** By the output of its funding: the transaction that closes it, or why there is none. */
    private List<String> told() throws Exception {
        List<String> lines = new ArrayList<>();
        for (String line : out.toString().lines().toList()) {
            JsonNode result = new ObjectMapper().readTree(line);
            assertThat(result.path("remote_pub_key").asText()).isEqualTo(FakeNode.PEER.toHex());
            lines.add(result.path("channel_point").asText().substring(FakeNode.FUNDING_TEXT.length() + 1) + " "
                    + result.path("closing_txid").asText() + result.path("error").asText());
        }
        Collections.sort(lines);
        return lines;
    }

    @Test
    void whoForcesItClosesAllOfThem() throws Exception {
        assertThat(closeAll("yes\n", "--force", "--sat_per_vbyte", "2")).as(err.toString()).isZero();
        assertThat(err.toString()).contains("3 channels, 1 of them by force");
        assertThat(told()).containsExactly("0 " + FakeNode.FUNDING_TEXT, "1 " + FakeNode.FUNDING_TEXT,
                "2 " + FakeNode.FUNDING_TEXT);
        assertThat(asked).hasSize(3).allSatisfy(close -> {
            assertThat(close.force()).isEqualTo(close.channelPoint().index() == 2);
            assertThat(close.feeratePerKw().isPresent()).as("by force it cannot be chosen").isNotEqualTo(close.force());
        });
    }

    @Test
    void nothingIsClosedWithoutAYes() {
        assertThat(closeAll("", "--force")).isEqualTo(1);
        assertThat(closeAll("y\n")).isEqualTo(1);
        assertThat(err.toString()).contains("nothing was closed");
        assertThat(asked).isEmpty();
    }

    /** It costs more, and takes longer. */
    @Test
    void nobodyIsClosedByForceUnasked() throws Exception {
        assertThat(closeAll("", "--skip_confirmation")).isEqualTo(1);
        assertThat(told()).hasSize(3).last().asString().startsWith("2 it stays open: its peer is not connected");
        assertThat(asked).hasSize(2);
        assertThat(closeAll("yes\nno\n")).isEqualTo(1);
        assertThat(asked).hasSize(4).noneMatch(CloseChannel::force);
        assertThat(closeAll("yes\nyes\n")).isZero();
        assertThat(asked).hasSize(7);
    }

    @Test
    void oneThatFailsOrWaitsKeepsNoOtherFromClosing() throws Exception {
        refused = 0;
        silent = 1;
        assertThat(closeAll("", "-s", "--force", "--timeout", "1")).isEqualTo(1);
        assertThat(told()).satisfiesExactly(line -> assertThat(line).isEqualTo("0 the peer objects"),
                line -> assertThat(line).startsWith("1 no closing transaction within 1 s"),
                line -> assertThat(line).isEqualTo("2 " + FakeNode.FUNDING_TEXT));
    }

    @Test
    void wrongFlagsCloseNothing() {
        assertThat(closeAll("", "-s", "--sat_per_vbyte", "2", "--conf_target", "3")).isEqualTo(2);
        assertThat(closeAll("", "-s", "--timeout", "soon")).isEqualTo(2);
        assertThat(asked).isEmpty();
    }
}
