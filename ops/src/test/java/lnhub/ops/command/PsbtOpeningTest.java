package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import lnhub.actors.api.FundingApi;
import lnhub.actors.api.FundingApi.Step;
import lnhub.actors.api.NodeApi.OpenChannel;
import lnhub.actors.api.NodeApi.OpenUpdate;
import lnhub.actors.api.NodeApi.Refused;
import lnhub.actors.api.NodeApi.Subscription;
import lnhub.actors.api.NodeApi.Updates;
import lnhub.ops.FakeNode;
import lnhub.ops.FakePsbts;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A person at a terminal funds a channel from another wallet. */
@Timeout(60)
class PsbtOpeningTest extends VerbsFixture {
    private static final OpenChannelRequest REQUEST = OpenChannelRequest.newBuilder().setLocalFundingAmount(500_000)
            .setNodePubkey(ByteString.copyFrom(FakeNode.PEER.toArray())).build();
    private static final String PSBT = GivenTransaction.base64(ByteString.copyFrom(FakePsbts.DONE.toArray()));
    private static final Step VERIFIED = new Step.Verify(FakePsbts.DONE, false);

    private final Waiting channel = new Waiting();
    private final List<String> said = Collections.synchronizedList(new ArrayList<>());

    /** A channel that is pending once it has its transaction. */
    private static final class Waiting implements FundingApi {
        private final List<Step> steps = Collections.synchronizedList(new ArrayList<>());
        private volatile Outside asked;
        private volatile Updates<OpenUpdate> updates;

        @Override
        public CompletionStage<List<OutPoint>> openBatch(Batch request) {
            throw new AssertionError();
        }

        @Override
        public Subscription openUnfunded(OpenChannel wanted, Outside funding, Updates<OpenUpdate> told) {
            asked = funding;
            updates = told;
            told.next(new OpenUpdate.FundingWanted("bcrt1qfunding", wanted.capacitySat(), FakePsbts.DONE));
            return () -> { };
        }

        @Override
        public CompletionStage<Void> step(Bytes32 id, Step step) {
            assertThat(id).isEqualTo(asked.id());
            steps.add(step);
            if (step instanceof Step.Verify verify && !verify.psbt().equals(FakePsbts.DONE)) {
                throw new Refused(Refused.Code.INVALID_ARGUMENT, "the PSBT does not pay 500000 sat");
            }
            if (step instanceof Step.Finalise) {
                updates.next(new OpenUpdate.Pending(FakeNode.FUNDING));
            }
            return CompletableFuture.completedFuture(null);
        }
    }

    @BeforeEach
    void letItWait() {
        node.fundings = channel;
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
        assertThat(channel.asked.publish()).isTrue();
        assertThat(channel.steps).containsExactly(VERIFIED,
                new Step.Finalise(Optional.of(FakePsbts.DONE), Optional.empty()));
        assertThat(said.getFirst()).contains("Pay 500000 satoshi to bcrt1qfunding", PSBT, "DO NOT PUBLISH");
    }

    @Test
    void aMistakeCanBeMended() throws Exception {
        Path file = Files.write(folder.resolve("my.psbt"), FakePsbts.DONE.toArray());
        String other = GivenTransaction.base64(ByteString.copyFrom(Bytes.fromHex("70736274ff00").toArray()));
        try (NodeClient client = NodeClient.of(server.address(), folder);
                PsbtOpening opening = begin(client, false,
                        typing("nonsense", "0200", other, file.toString(), "0200"))) {
            assertThat(opening.next().hasChanPending()).isTrue();
        }
        assertThat(channel.asked.publish()).isFalse();
        assertThat(channel.steps).hasSize(3).endsWith(VERIFIED,
                new Step.Finalise(Optional.empty(), Optional.of(Bytes.fromHex("0200"))));
        assertThat(String.join("\n", said)).contains("not before all channels", "neither a PSBT in base 64",
                "wants to see a PSBT first", "the PSBT does not pay 500000 sat");
    }

    @Test
    void whoeverStopsGivesTheChannelUp() {
        try (NodeClient client = NodeClient.of(server.address(), folder);
                PsbtOpening opening = begin(client, true, typing(PSBT))) {
            assertThat(opening.hasNext()).isFalse();
        }
        assertThat(channel.steps).containsExactly(VERIFIED, new Step.Cancel());
        assertThat(said.getLast()).contains("is given up");
    }

    @Test
    void whatEndsTheChannelIsSaidAtOnce() throws Exception {
        InputStream silence = new InputStream() {
            @Override
            public int read() {
                channel.updates.failed(new Refused(Refused.Code.FAILED_PRECONDITION, "the peer disconnected"));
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

    @Test
    void whatTheOtherWalletChoosesCannotBeAskedFor() {
        assertThat(run("openchannel", FakeNode.PEER.toHex(), "500000", "--psbt", "--sat_per_vbyte", "5")).isEqualTo(2);
        assertThat(run("openchannel", FakeNode.PEER.toHex(), "500000", "--no_publish")).isEqualTo(2);
        assertThat(err.toString()).contains("go with --psbt");
    }
}
