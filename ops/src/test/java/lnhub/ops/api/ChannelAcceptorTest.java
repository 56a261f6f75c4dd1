package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.acceptor.Verdict;
import lnhub.actors.rpc.TestHub;
import lnhub.actors.rpc.TestStates;
import lnhub.ops.TestAccess;
import lnhub.ops.access.ClientAccess;
import lnhub.ops.lnrpc.ChannelAcceptRequest;
import lnhub.ops.lnrpc.ChannelAcceptResponse;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.service.funding.FundingService;
import lnhub.protocol.channel.FundeeTerms;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelTlvs;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.OpenChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The ChannelAcceptor stream, from a peer's open_channel to the verdict that its entity gets. */
@Timeout(120)
class ChannelAcceptorTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Features ANCHORS = Features.of(Features.STATIC_REMOTEKEY, Features.ANCHORS);

    private final BlockingQueue<ChannelAcceptRequest> requests = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private TestHub hub;
    private ApiServer server;
    private ManagedChannel channel;
    private StreamObserver<ChannelAcceptResponse> responses;
    private int openings;

    @BeforeEach
    void connect(@TempDir Path folder) throws Exception {
        hub = new TestHub(folder);
        server = TestAccess.serve(Rpcs.of(
                new FundingService(hub.fundingCalls, hub.services.channels().acceptors(),
                        new Feerates(hub.view), new OpenStreams())), folder);
        channel = TestAccess.channel(server.address(), ClientAccess.of(folder));
        responses = LightningGrpc.newStub(channel).channelAcceptor(new StreamObserver<>() {
            @Override
            public void onNext(ChannelAcceptRequest request) {
                requests.add(request);
            }

            @Override
            public void onError(Throwable failure) {
                end.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                end.complete(null);
            }
        });
        hub.peer.awaitAssert(SOON, () -> assertThat(propose(ANCHORS)).isNotDone());
        requests.take();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.close();
        hub.close();
    }

    private CompletableFuture<Verdict> propose(Features channelType) {
        PublicKey key = TestStates.PEER;
        Bytes32 id = Hashes.sha256(Integer.toString(++openings).getBytes(StandardCharsets.US_ASCII));
        return hub.services.channels().acceptors().judge(key, new OpenChannel(TestStates.bytes32(7), id,
                100_000, 5_000, 354, Long.MAX_VALUE, 1_000, 1, 253, 144, 483, key, key, key, key, key, key, 1,
                ChannelTlvs.opening(Optional.empty(), channelType))).toCompletableFuture();
    }

    private Verdict verdict(ChannelAcceptResponse.Builder response) throws Exception {
        CompletableFuture<Verdict> verdict = propose(ANCHORS);
        responses.onNext(response.setPendingChanId(requests.take().getPendingChanId()).build());
        return verdict.get();
    }

    private static ChannelAcceptResponse.Builder accept() {
        return ChannelAcceptResponse.newBuilder().setAccept(true);
    }

    @Test
    void theClientSeesWhatThePeerProposes() throws Exception {
        propose(Features.of(Features.STATIC_REMOTEKEY, Features.ANCHORS, Features.SCID_ALIAS));
        assertThat(requests.take().toBuilder().clearPendingChanId().build()).isEqualTo(ChannelAcceptRequest.newBuilder()
                .setNodePubkey(Messages.bytes(TestStates.PEER)).setChainHash(Messages.bytes(TestStates.bytes32(7)))
                .setFundingAmt(100_000).setPushAmt(5_000).setDustLimit(354).setMaxValueInFlight(Long.MAX_VALUE)
                .setChannelReserve(1_000).setMinHtlc(1).setFeePerKw(253).setCsvDelay(144).setMaxAcceptedHtlcs(483)
                .setChannelFlags(1).setCommitmentType(CommitmentType.ANCHORS).setWantsScidAlias(true).build());

        propose(Features.of(Features.ZERO_FEE_COMMITMENTS));
        assertThat(requests.take().getCommitmentType()).isEqualTo(CommitmentType.ZERO_FEE_COMMITMENTS);
    }

    @Test
    void theResponseDecides() throws Exception {
        // One that names no channel is ignored, as in lnd.
        responses.onNext(accept().setPendingChanId(ByteString.copyFromUtf8("what?")).build());

        assertThat(verdict(accept().setCsvDelay(200).setReserveSat(2_000).setInFlightMaxMsat(9_000).setMaxHtlcCount(30)
                .setMinHtlcIn(7).setMinAcceptDepth(6).setUpfrontShutdown("bcrt1" + TestStates.CLOSE_SCRIPT.toHex())))
                .isEqualTo(new Verdict.Accepted(new FundeeTerms(200, 2_000, 9_000, 30, 7, 6),
                        Optional.of(TestStates.CLOSE_SCRIPT)));
        assertThat(verdict(accept().setZeroConf(true)))
                .isEqualTo(new Verdict.Accepted(FundeeTerms.TRUSTED, Optional.empty()));
        assertThat(verdict(accept().setAccept(false).setError("too small")))
                .isEqualTo(new Verdict.Refused("too small"));
        assertThat(verdict(accept().setInFlightMaxMsat(-1))).as("above 2^63").isEqualTo(Verdict.REJECTED);
    }

    @Test
    void aClientThatEndsItsStreamIsAskedNoMore() throws Exception {
        responses.onCompleted();
        end.get();
        awaitUnregistered();
    }

    @Test
    void aClientThatCrashesIsAskedNoMore() {
        responses.onError(new IllegalStateException("it crashes"));
        awaitUnregistered();
    }

    private void awaitUnregistered() {
        hub.peer.awaitAssert(SOON, () -> assertThat(propose(ANCHORS)).isCompletedWithValue(Verdict.ACCEPTED));
    }
}
