package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import lnhub.ops.access.ServerAccess;
import lnhub.ops.api.Rpcs;
import lnhub.ops.lnrpc.FundingStateStepResp;
import lnhub.ops.lnrpc.FundingTransitionMsg;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.ops.lnrpc.OpenStatusUpdate;
import lnhub.ops.lnrpc.PendingUpdate;
import lnhub.ops.lnrpc.PsbtShim;
import lnhub.ops.lnrpc.ReadyForPsbtFunding;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A person at a terminal funds a channel from another wallet. */
@Timeout(60)
class PsbtOpeningTest extends VerbsFixture {
    private static final OpenChannelRequest REQUEST =
            OpenChannelRequest.newBuilder().setLocalFundingAmount(500_000).build();
    private static final ByteString FUNDED = ByteString.fromHex("70736274ff");
    private static final String PSBT = GivenTransaction.base64(FUNDED);
    private static final String VERIFY = "psbt_verify { ID funded_psbt: x'70736274ff' }";

    private final List<Message> steps = Collections.synchronizedList(new ArrayList<>());
    private final List<String> said = Collections.synchronizedList(new ArrayList<>());
    private volatile PsbtShim shim;
    private volatile StreamObserver<OpenStatusUpdate> updates;

    /** A channel that is pending once it has its transaction. */
    @Override
    void register(Rpcs rpcs, ServerAccess access) {
        rpcs.streaming(LightningGrpc.getOpenChannelMethod(), (request, caller) -> {
            shim = request.getFundingShim().getPsbtShim();
            updates = caller;
            caller.onNext(OpenStatusUpdate.newBuilder().setPsbtFund(ReadyForPsbtFunding.newBuilder().setPsbt(FUNDED)
                    .setFundingAddress("bcrt1qfunding").setFundingAmount(request.getLocalFundingAmount())).build());
        }).immediate(LightningGrpc.getFundingStateStepMethod(), step -> {
            steps.add(step);
            if (step.hasPsbtVerify() && !step.getPsbtVerify().getFundedPsbt().equals(FUNDED)) {
                throw Status.INVALID_ARGUMENT.withDescription("the PSBT does not pay 500000 sat").asRuntimeException();
            }
            if (step.hasPsbtFinalize()) {
                updates.onNext(OpenStatusUpdate.newBuilder().setChanPending(PendingUpdate.newBuilder()).build());
            }
            return FundingStateStepResp.getDefaultInstance();
        });
    }

    @BeforeEach
    void forgetTheLastOpening() {
        steps.clear();
        said.clear();
    }

    /** @param expected in text format, with ID for the id under which the channel was asked for */
    private void assertSteps(String... expected) {
        String id = "pending_chan_id: x'" + HexFormat.of().formatHex(shim.getPendingChanId().toByteArray()) + "'";
        assertThat(steps).containsExactlyElementsOf(Stream.of(expected)
                .map(step -> parse(step.replace("ID", id), FundingTransitionMsg.getDefaultInstance())).toList());
    }

    private static InputStream typing(String... lines) {
        return new ByteArrayInputStream((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private PsbtOpening begin(NodeClient client, boolean publish, InputStream typed) {
        return PsbtOpening.begin(client, REQUEST, ByteString.EMPTY, publish, typed, said::add);
    }

    @Test
    void whatIsGivenIsVerifiedAndThenPublished() {
        try (NodeClient client = NodeClient.of(server.address(), folder);
                PsbtOpening opening = begin(client, true, typing(PSBT, "", PSBT))) {
            assertThat(opening.next().hasChanPending()).isTrue();
            opening.giveUp();
        }
        assertThat(shim.getNoPublish()).isFalse();
        assertSteps(VERIFY, "psbt_finalize { ID signed_psbt: x'70736274ff' }");
        assertThat(said.getFirst()).contains("Pay 500000 satoshi to bcrt1qfunding", PSBT, "DO NOT PUBLISH");
    }

    @Test
    void aMistakeCanBeMended() throws Exception {
        Path file = Files.write(folder.resolve("my.psbt"), FUNDED.toByteArray());
        String other = GivenTransaction.base64(ByteString.fromHex("70736274ff00"));
        try (NodeClient client = NodeClient.of(server.address(), folder);
                PsbtOpening opening = begin(client, false,
                        typing("nonsense", "0200", other, file.toString(), "0200"))) {
            assertThat(opening.next().hasChanPending()).isTrue();
        }
        assertThat(shim.getNoPublish()).isTrue();
        assertSteps("psbt_verify { ID funded_psbt: x'70736274ff00' }", VERIFY,
                "psbt_finalize { ID final_raw_tx: x'0200' }");
        assertThat(String.join("\n", said)).contains("not before all channels", "neither a PSBT in base 64",
                "wants to see a PSBT first", "the PSBT does not pay 500000 sat");
    }

    @Test
    void whoeverStopsGivesTheChannelUp() {
        try (NodeClient client = NodeClient.of(server.address(), folder);
                PsbtOpening opening = begin(client, true, typing(PSBT))) {
            assertThat(opening.hasNext()).isFalse();
        }
        assertSteps(VERIFY, "shim_cancel { ID }");
        assertThat(said.getLast()).contains("is given up");
    }

    @Test
    void whatEndsTheChannelIsSaidAtOnce() throws Exception {
        InputStream silence = new InputStream() {
            @Override
            public int read() {
                updates.onError(Status.FAILED_PRECONDITION.withDescription("the peer disconnected").asException());
                while (true) {
                    LockSupport.park();
                }
            }
        };
        try (NodeClient client = NodeClient.of(server.address(), folder);
                PsbtOpening opening = begin(client, true, silence)) {
            assertThatThrownBy(opening::hasNext).isInstanceOf(StatusRuntimeException.class)
                    .hasMessageContaining("the peer disconnected");
        }
    }
}
