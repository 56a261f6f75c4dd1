package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.PeerMessage;
import lnhub.ops.FakeNode;
import lnhub.ops.lnrpc.AbandonChannelRequest;
import lnhub.ops.lnrpc.EstimateFeeRequest;
import lnhub.ops.lnrpc.Failure.FailureCode;
import lnhub.ops.lnrpc.ListAliasesRequest;
import lnhub.ops.lnrpc.SendCustomMessageRequest;
import lnhub.ops.lnrpc.SubscribeCustomMessagesRequest;
import lnhub.ops.routerrpc.CircuitKey;
import lnhub.ops.routerrpc.ForwardHtlcInterceptRequest;
import lnhub.ops.routerrpc.ForwardHtlcInterceptResponse;
import lnhub.ops.routerrpc.ResolveHoldForwardAction;
import lnhub.ops.routerrpc.RouterGrpc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Programs beside the node, over real gRPC. */
@Timeout(120)
class PluginServiceTest extends ApiFixture {
    private static final CircuitKey PLACE = CircuitKey.newBuilder().setChanId(FakeNode.SCID.value()).setHtlcId(7)
            .build();
    private static final ByteString PEER = ByteString.copyFrom(FakeNode.PEER.toArray());

    /** What the stream brings: questions, and how it ends. */
    private final BlockingQueue<Object> heard = new LinkedBlockingQueue<>();

    private Object next() throws InterruptedException {
        return heard.poll(60, TimeUnit.SECONDS);
    }

    private String said() throws InterruptedException {
        return node.plugins().said.poll(60, TimeUnit.SECONDS);
    }

    private StreamObserver<ForwardHtlcInterceptResponse> intercept() throws InterruptedException {
        StreamObserver<ForwardHtlcInterceptResponse> answers = RouterGrpc.newStub(channel)
                .htlcInterceptor(new StreamObserver<>() {
                    @Override
                    public void onNext(ForwardHtlcInterceptRequest question) {
                        heard.add(question);
                    }

                    @Override
                    public void onError(Throwable end) {
                        heard.add(Status.fromThrowable(end).getCode() + ": "
                                + Status.fromThrowable(end).getDescription());
                    }

                    @Override
                    public void onCompleted() {
                        heard.add("completed");
                    }
                });
        assertThat(next()).isEqualTo(ForwardHtlcInterceptRequest.newBuilder().setIncomingCircuitKey(PLACE)
                .setIncomingAmountMsat(1_001_000).setIncomingExpiry(900)
                .setPaymentHash(ByteString.copyFrom(FakeNode.HASH.toArray())).setOutgoingAmountMsat(1_000_000)
                .setOutgoingExpiry(860).setOutgoingRequestedChanId((104L << 40) + (1L << 16))
                .putCustomRecords(65_537, ByteString.fromHex("0102")).setOnionBlob(ByteString.fromHex("00ff"))
                .setAutoFailHeight(880).build());
        return answers;
    }

    private static ForwardHtlcInterceptResponse.Builder answer(ResolveHoldForwardAction action) {
        return ForwardHtlcInterceptResponse.newBuilder().setIncomingCircuitKey(PLACE).setAction(action);
    }

    @Test
    void aProgramDecidesWhatIsForwarded() throws Exception {
        StreamObserver<ForwardHtlcInterceptResponse> answers = intercept();
        answers.onNext(answer(ResolveHoldForwardAction.RESUME).setOutAmountMsat(5).build());
        assertThat(said()).isEqualTo("resume 0");
        answers.onNext(answer(ResolveHoldForwardAction.RESUME_MODIFIED).setOutAmountMsat(999_000).build());
        assertThat(said()).isEqualTo("resume 999000");
        answers.onNext(answer(ResolveHoldForwardAction.SETTLE)
                .setPreimage(ByteString.copyFrom(FakeNode.PREIMAGE.toArray())).build());
        assertThat(said()).isEqualTo("settle " + FakeNode.PREIMAGE.toHex());
        answers.onNext(answer(ResolveHoldForwardAction.FAIL).build());
        assertThat(said()).isEqualTo("fail 1007");
        answers.onNext(answer(ResolveHoldForwardAction.FAIL).setFailureCode(FailureCode.INVALID_ONION_HMAC).build());
        assertThat(said()).isEqualTo("fail c005");
        answers.onNext(answer(ResolveHoldForwardAction.FAIL)
                .setFailureMessage(ByteString.copyFrom(new byte[292])).build());
        assertThat(said()).isEqualTo("fail with 292");
        answers.onCompleted();
        assertThat(said()).isEqualTo("left");
        assertThat(next()).isEqualTo("completed");
    }

    private void isRefused(ForwardHtlcInterceptResponse wrong, String words) throws InterruptedException {
        intercept().onNext(wrong);
        assertThat(next()).asString().contains(words);
        assertThat(said()).isEqualTo("gone");
        node.plugins().said.clear();
    }

    @Test
    void aWrongAnswerEndsTheStream() throws Exception {
        isRefused(ForwardHtlcInterceptResponse.getDefaultInstance(), "INVALID_ARGUMENT: CircuitKey missing");
        isRefused(answer(ResolveHoldForwardAction.RESUME).setIncomingCircuitKey(PLACE.toBuilder().setHtlcId(8)).build(),
                "NOT_FOUND: forward does not exist");
        isRefused(answer(ResolveHoldForwardAction.SETTLE).build(), "preimage must be 32 bytes, got 0");
        isRefused(answer(ResolveHoldForwardAction.FAIL).setFailureCode(FailureCode.MPP_TIMEOUT).build(),
                "unsupported failure code: MPP_TIMEOUT");
        isRefused(answer(ResolveHoldForwardAction.FAIL).setFailureMessage(PEER).build(),
                "failure_message must be 292 bytes, got 33");
        isRefused(answer(ResolveHoldForwardAction.FAIL).setFailureMessage(PEER)
                .setFailureCode(FailureCode.TEMPORARY_CHANNEL_FAILURE).build(), "mutually exclusive");
        isRefused(answer(ResolveHoldForwardAction.RESUME_MODIFIED).setInAmountMsat(5).build(),
                "in_amount_msat is not supported");
        isRefused(answer(ResolveHoldForwardAction.RESUME).setActionValue(9).build(), "unrecognized resolve action 9");
    }

    @Test
    void messagesGoToPeersThatAreConnected() {
        SendCustomMessageRequest request = SendCustomMessageRequest.newBuilder().setPeer(PEER).setType(42_069)
                .setData(PEER).build();
        assertThat(lightning.sendCustomMessage(request).getStatus()).isEqualTo("message sent successfully");
        assertThat(node.last(PeerMessage.class).data().length()).isEqualTo(33);
        assertThatThrownBy(() -> lightning.sendCustomMessage(request.toBuilder()
                .setPeer(ByteString.copyFrom(FakeNode.ID.toArray())).build()))
                .hasMessage("NOT_FOUND: peer is not connected");
        assertThatThrownBy(() -> lightning.sendCustomMessage(request.toBuilder().setType(32_767).build()))
                .hasMessage("INVALID_ARGUMENT: type must be 32768 to 65535, got 32767");
        assertThatThrownBy(() -> lightning.sendCustomMessage(request.toBuilder().clearPeer().build()))
                .hasMessageContaining("peer must be a compressed public key");
    }

    @Test
    void whatPeersSayIsHeard() {
        assertThat(lightning.subscribeCustomMessages(SubscribeCustomMessagesRequest.getDefaultInstance()))
                .toIterable().singleElement().satisfies(message -> {
                    assertThat(message.getPeer()).isEqualTo(PEER);
                    assertThat(message.getType()).isEqualTo(40_001);
                    assertThat(message.getData()).isEqualTo(ByteString.fromHex("beef"));
                });
    }

    @Test
    void aTransactionIsPricedForWhomItPays() {
        assertThat(lightning.estimateFee(EstimateFeeRequest.newBuilder().putAddrToAmount("bcrt1q", 700).build()))
                .satisfies(cost -> {
                    assertThat(cost.getFeeSat()).isEqualTo(141);
                    assertThat(cost.getSatPerVbyte()).isEqualTo(1);
                    assertThat(cost.getInputs(0).getTxidStr()).isEqualTo(FakeNode.FUNDING_TEXT);
                });
        assertThat(node.last(String.class)).isEqualTo("{bcrt1q=700} 6 1");
        assertThatThrownBy(() -> lightning.estimateFee(EstimateFeeRequest.newBuilder().setSpendUnconfirmed(true)
                .setMinConfs(1).build())).hasMessageContaining("SpendUnconfirmed set to true with MinConfs > 0");
    }

    @Test
    void whoKnowsWhatHeIsDoingAbandonsAChannel() {
        AbandonChannelRequest request = AbandonChannelRequest.newBuilder()
                .setChannelPoint(Messages.channelPoint(FakeNode.FUNDING)).build();
        assertThatThrownBy(() -> lightning.abandonChannel(request))
                .hasMessageContaining("only available in dev builds");
        assertThatThrownBy(() -> lightning.abandonChannel(request.toBuilder().setPendingFundingShimOnly(true).build()))
                .hasMessage("FAILED_PRECONDITION: channel " + FakeNode.FUNDING_TEXT
                        + ":1 is not externally funded or not pending");
        assertThat(lightning.abandonChannel(request.toBuilder().setIKnowWhatIAmDoing(true).build()).getStatus())
                .isEqualTo("channel " + FakeNode.FUNDING_TEXT + ":1 abandoned");
        assertThatThrownBy(() -> lightning.abandonChannel(AbandonChannelRequest.getDefaultInstance()))
                .hasMessageContaining("channel_point must name a funding transaction");
    }

    @Test
    void aliasesAreListedByTheirChannels() {
        assertThat(lightning.listAliases(ListAliasesRequest.getDefaultInstance()).getAliasMapsList())
                .singleElement().satisfies(named -> {
                    assertThat(named.getBaseScid()).isEqualTo(FakeNode.SCID.value());
                    assertThat(named.getAliasesList()).isEqualTo(List.of(16_000_000L << 40 | 1));
                });
    }
}
