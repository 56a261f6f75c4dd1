package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.CustomMessage;
import lnhub.ops.lnrpc.SendCustomMessageRequest;
import lnhub.ops.lnrpc.SubscribeCustomMessagesRequest;
import lnhub.ops.routerrpc.ForwardHtlcInterceptRequest;
import lnhub.ops.routerrpc.ForwardHtlcInterceptResponse;
import lnhub.ops.routerrpc.ResolveHoldForwardAction;
import lnhub.protocol.crypto.PublicKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A program beside a hub decides on real payments, and speaks with the hub's peers. */
@Tag("proof")
@Timeout(900)
class PluginsIT {
    private static final long AMOUNT_MSAT = 10_000_000;

    private final BlockingQueue<ForwardHtlcInterceptRequest> questions = new LinkedBlockingQueue<>();

    private StreamObserver<ForwardHtlcInterceptResponse> intercept(NodeClient hub) {
        return hub.routerAsync().htlcInterceptor(new StreamObserver<>() {
            @Override
            public void onNext(ForwardHtlcInterceptRequest question) {
                questions.add(question);
            }

            @Override
            public void onError(Throwable end) {
            }

            @Override
            public void onCompleted() {
            }
        });
    }

    private ForwardHtlcInterceptResponse.Builder answer(ResolveHoldForwardAction action) throws InterruptedException {
        ForwardHtlcInterceptRequest question = questions.poll(60, TimeUnit.SECONDS);
        assertThat(question).isNotNull();
        assertThat(question.getOutgoingAmountMsat()).isEqualTo(AMOUNT_MSAT);
        assertThat(question.getAutoFailHeight()).isEqualTo(question.getIncomingExpiry() - 20);
        return ForwardHtlcInterceptResponse.newBuilder().setIncomingCircuitKey(question.getIncomingCircuitKey())
                .setAction(action);
    }

    private static InvoiceView invoice(HubNode payee, HubNode hub) {
        return TestPayments.invoice(payee, AMOUNT_MSAT, 3_600, TestPayments.hints(payee, hub.nodeId()));
    }

    private static CompletableFuture<PaymentView> pay(HubNode payer, InvoiceView invoice) {
        return TestPayments.pay(payer, invoice.invoice().paymentRequest(), 30_000);
    }

    private static void requireEnd(CompletableFuture<PaymentView> payment, PaymentStatus expected) {
        Await.until("a payment to end", payment::isDone);
        assertThat(Await.get(payment).status()).isEqualTo(expected);
    }

    @Test
    void forwardsWaitForItAndPeersHearIt(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubBetween nodes = HubBetween.start(network);
            nodes.openChannels(network);
            HubNode alice = nodes.alice();
            try (NodeClient ofAlice = HubBetween.client(alice); NodeClient ofHub = HubBetween.client(nodes.hub())) {
                decides(alice, nodes.bob(), nodes.hub(), ofHub);
                speaks(alice.nodeId(), ofAlice, ofHub);
            }
        }
    }

    private void decides(HubNode alice, HubNode bob, HubNode hub, NodeClient ofHub) throws Exception {
        StreamObserver<ForwardHtlcInterceptResponse> answers = intercept(ofHub);
        Await.until("the program to be heard", () -> {
            CompletableFuture<PaymentView> first = pay(alice, invoice(bob, hub));
            Await.until("an end or a question", () -> first.isDone() || !questions.isEmpty());
            return !questions.isEmpty();
        });
        answers.onNext(answer(ResolveHoldForwardAction.RESUME).build());

        CompletableFuture<PaymentView> failed = pay(alice, invoice(bob, hub));
        answers.onNext(answer(ResolveHoldForwardAction.FAIL).build());
        requireEnd(failed, PaymentStatus.FAILED);

        InvoiceView taken = invoice(bob, hub);
        CompletableFuture<PaymentView> settled = pay(alice, taken);
        answers.onNext(answer(ResolveHoldForwardAction.SETTLE).setPreimage(ByteString.copyFrom(
                taken.invoice().preimage().orElseThrow().toArray())).build());
        requireEnd(settled, PaymentStatus.SUCCEEDED);
        assertThat(TestPayments.lookup(bob, taken.invoice().paymentHash()).status()).isEqualTo(InvoiceStatus.OPEN);

        CompletableFuture<PaymentView> held = pay(alice, invoice(bob, hub));
        answer(ResolveHoldForwardAction.RESUME);
        assertThat(held.isDone()).isFalse();
        answers.onCompleted();
        requireEnd(held, PaymentStatus.SUCCEEDED);
    }

    private static void speaks(PublicKey alice, NodeClient ofAlice, NodeClient ofHub) {
        Iterator<CustomMessage> heard = ofAlice.lightning().subscribeCustomMessages(
                SubscribeCustomMessagesRequest.getDefaultInstance());
        SendCustomMessageRequest message = SendCustomMessageRequest.newBuilder()
                .setPeer(ByteString.copyFrom(alice.toArray())).setType(42_069).setData(ByteString.copyFromUtf8("hi"))
                .build();
        CompletableFuture<CustomMessage> first = CompletableFuture.supplyAsync(heard::next, Thread::startVirtualThread);
        Await.until("a message to be heard", () -> {
            ofHub.lightning().sendCustomMessage(message);
            return first.isDone();
        });
        assertThat(Await.get(first).getData()).isEqualTo(message.getData());
    }
}
