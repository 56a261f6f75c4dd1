package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CloseStatusUpdate;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.PendingUpdate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;

/** A node with three channels: 0 and 1 are in use, and the peer of 2 is not there. */
@Tag("ci")
@Timeout(60)
class CloseAllChannelsTest extends VerbsFixture {
    private static final String CLOSING_TXID = "0201";

    private final List<CloseChannelRequest> asked = Collections.synchronizedList(new ArrayList<>());
    private volatile int refused;
    private volatile int silent;

    @Override
    void register(Rpcs rpcs, ServerAccess access) {
        rpcs.streaming(LightningGrpc.getCloseChannelMethod(), this::close);
    }

    @BeforeEach
    void haveThreeChannels() {
        asked.clear();
        refused = -1;
        silent = -1;
        respond("""
                ListChannels channels { remote_pubkey: '02aa' channel_point: '$TXID:0' active: true }
                             channels { remote_pubkey: '02aa' channel_point: '$TXID:1' active: true }
                             channels { remote_pubkey: '02aa' channel_point: '$TXID:2' }""");
    }

    private void close(CloseChannelRequest request, StreamObserver<CloseStatusUpdate> caller) {
        asked.add(request);
        if (request.getChannelPoint().getOutputIndex() == refused) {
            caller.onError(Status.FAILED_PRECONDITION.withDescription("the peer objects").asRuntimeException());
        } else if (request.getChannelPoint().getOutputIndex() != silent) {
            caller.onNext(CloseStatusUpdate.newBuilder()
                    .setClosePending(PendingUpdate.newBuilder().setTxid(ByteString.fromHex("0102"))).build());
        }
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
            assertThat(result.path("remote_pub_key").asText()).isEqualTo("02aa");
            lines.add(result.path("channel_point").asText().substring(TXID.length() + 1) + " "
                    + result.path("closing_txid").asText() + result.path("error").asText());
        }
        Collections.sort(lines);
        return lines;
    }

    @Test
    void whoForcesItClosesAllOfThem() throws Exception {
        assertThat(closeAll("yes\n", "--force", "--sat_per_vbyte", "2")).as(err.toString()).isZero();
        assertThat(err.toString()).contains("3 channels, 1 of them by force");
        assertThat(told()).containsExactly("0 " + CLOSING_TXID, "1 " + CLOSING_TXID, "2 " + CLOSING_TXID);
        assertThat(asked).hasSize(3).allSatisfy(close -> {
            assertThat(close.getForce()).isEqualTo(close.getChannelPoint().getOutputIndex() == 2);
            assertThat(close.getSatPerVbyte()).as("by force it cannot be chosen").isEqualTo(close.getForce() ? 0 : 2);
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
        assertThat(asked).hasSize(4).noneMatch(CloseChannelRequest::getForce);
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
                line -> assertThat(line).isEqualTo("2 " + CLOSING_TXID));
    }

    @Test
    void wrongFlagsCloseNothing() {
        assertThat(closeAll("", "-s", "--sat_per_vbyte", "2", "--conf_target", "3")).isEqualTo(2);
        assertThat(closeAll("", "-s", "--timeout", "soon")).isEqualTo(2);
        assertThat(asked).isEmpty();
    }
}
