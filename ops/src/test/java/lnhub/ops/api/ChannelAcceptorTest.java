package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.AcceptorApi.Answer;
import lnhub.actors.api.AcceptorApi.Request;
import lnhub.actors.api.NodeApi;
import lnhub.ops.FakeNode;
import lnhub.ops.lnrpc.ChannelAcceptRequest;
import lnhub.ops.lnrpc.ChannelAcceptResponse;
import lnhub.ops.lnrpc.CloseChannelRequest;
import lnhub.ops.lnrpc.CommitmentType;
import lnhub.ops.lnrpc.LightningGrpc;
import lnhub.ops.lnrpc.OpenChannelRequest;
import lnhub.protocol.channel.FundeeTerms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Channels that peers open as a program wants them, and ours at the fee that the operator wants. */
@Timeout(120)
class ChannelAcceptorTest extends ApiFixture {
    private static final Object END = "the end";

    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

    private StreamObserver<ChannelAcceptResponse> begin() {
        return LightningGrpc.newStub(channel).channelAcceptor(new StreamObserver<>() {
            @Override
            public void onNext(ChannelAcceptRequest request) {
                heard.add(request);
            }

            @Override
            public void onError(Throwable failure) {
                heard.add(failure);
            }

            @Override
            public void onCompleted() {
                heard.add(END);
            }
        });
    }

    private static ChannelAcceptResponse.Builder accept() {
        return ChannelAcceptResponse.newBuilder().setAccept(true).setPendingChanId(Messages.bytes(FakeNode.SECRET));
    }

    private Answer answer() throws InterruptedException {
        return node.acceptors().answers.poll(60, TimeUnit.SECONDS);
    }

    @Test
    void aProgramIsAskedAndAnswersOverOneCall() throws Exception {
        StreamObserver<ChannelAcceptResponse> answers = begin();
        node.acceptors().program.get(60, TimeUnit.SECONDS).next(new Request(FakeNode.PEER, FakeNode.HASH,
                FakeNode.SECRET, 100_000, 5_000, 354, Long.MAX_VALUE, 1_000, 1, 253, 144, 483, 1, true, false, true,
                false));
        assertThat(heard.poll(60, TimeUnit.SECONDS)).isEqualTo(ChannelAcceptRequest.newBuilder()
                .setNodePubkey(Messages.bytes(FakeNode.PEER)).setChainHash(Messages.bytes(FakeNode.HASH))
                .setPendingChanId(Messages.bytes(FakeNode.SECRET)).setFundingAmt(100_000).setPushAmt(5_000)
                .setDustLimit(354).setMaxValueInFlight(Long.MAX_VALUE).setChannelReserve(1_000).setMinHtlc(1)
                .setFeePerKw(253).setCsvDelay(144).setMaxAcceptedHtlcs(483).setChannelFlags(1)
                .setCommitmentType(CommitmentType.ANCHORS).setWantsScidAlias(true).build());
        answers.onNext(accept().setPendingChanId(ByteString.copyFromUtf8("what?")).build());
        answers.onNext(accept().setCsvDelay(200).setReserveSat(2_000).setInFlightMaxMsat(-1).setMaxHtlcCount(30)
                .setMinHtlcIn(7).setMinAcceptDepth(6).setUpfrontShutdown("bcrt1q").build());
        assertThat(answer()).isEqualTo(new Answer(FakeNode.SECRET, true, "", Optional.of("bcrt1q"),
                new FundeeTerms(200, 2_000, Long.MAX_VALUE, 30, 7, 6)));
        answers.onNext(accept().setAccept(false).setError("too small").build());
        assertThat(answer().error()).isEqualTo("too small");
        answers.onNext(accept().setZeroConf(true).build());
        assertThat(answer().terms()).isEqualTo(FundeeTerms.TRUSTED);
        answers.onCompleted();
        assertThat(heard.poll(60, TimeUnit.SECONDS)).isEqualTo(END);
        node.acceptors().left.get(60, TimeUnit.SECONDS);
    }

    @Test
    void zeroFeeCommitmentsHaveATypeOfTheirOwn() {
        assertThat(AcceptorMessages.request(new Request(FakeNode.PEER, FakeNode.HASH, FakeNode.SECRET, 100_000, 0, 354,
                1, 1_000, 1, 0, 144, 114, 1, false, false, false, true)).getCommitmentType())
                .isEqualTo(CommitmentType.ZERO_FEE_COMMITMENTS);
    }

    @Test
    void aProgramThatVanishesIsAskedNoMore() throws Exception {
        StreamObserver<ChannelAcceptResponse> answers = begin();
        node.acceptors().program.get(60, TimeUnit.SECONDS);
        answers.onError(new IllegalStateException("it crashes"));
        node.acceptors().left.get(60, TimeUnit.SECONDS);
    }

    @Test
    void aFeeCanBeChosenByTheBlocksThatItMayTake() {
        OpenChannelRequest open = OpenChannelRequest.newBuilder().setTargetConf(5).setLocalFundingAmount(100_000)
                .setNodePubkey(Messages.bytes(FakeNode.PEER)).build();
        lightning.openChannelSync(open);
        assertThat(node.last(NodeApi.OpenChannel.class).feeratePerKw()).isEqualTo(OptionalInt.of(500));
        assertThatThrownBy(() -> lightning.openChannelSync(open.toBuilder().setSatPerVbyte(3).build()))
                .isInstanceOf(StatusRuntimeException.class).hasMessageContaining("mutually exclusive");
        lightning.closeChannel(CloseChannelRequest.newBuilder().setTargetConf(2)
                .setChannelPoint(Messages.channelPoint(FakeNode.FUNDING)).build()).forEachRemaining(update -> { });
        assertThat(node.last(NodeApi.CloseChannel.class).feeratePerKw()).isEqualTo(OptionalInt.of(1_250));
    }
}
