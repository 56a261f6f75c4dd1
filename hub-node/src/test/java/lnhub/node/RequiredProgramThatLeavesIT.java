package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.actors.invoice.InvoiceStatus;
import lnhub.actors.invoice.InvoiceView;
import lnhub.actors.payment.PaymentStatus;
import lnhub.actors.payment.PaymentView;
import lnhub.ops.command.NodeClient;
import lnhub.ops.routerrpc.ForwardHtlcInterceptRequest;
import lnhub.ops.routerrpc.ForwardHtlcInterceptResponse;
import lnhub.ops.routerrpc.ResolveHoldForwardAction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Where a program is required, what it has not answered waits while it is restarted: it may have paid for that. */
@Tag("proof")
@Timeout(900)
class RequiredProgramThatLeavesIT {
    @Test
    void canStillSettleWhenItIsBack(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            HubBetween nodes = new HubBetween(network.start("alice"), network.start("bob"),
                    network.start(network.configure("hub", "relay.require-interceptor = true")));
            nodes.openChannels(network);
            try (NodeClient hub = HubBetween.client(nodes.hub())) {
                settlesAfterItsRestart(nodes, hub);
            }
        }
    }

    private static void settlesAfterItsRestart(HubBetween nodes, NodeClient hub) throws Exception {
        Program first = new Program();
        StreamObserver<ForwardHtlcInterceptResponse> answers = hub.routerAsync().htlcInterceptor(first);
        InvoiceView invoice = TestPayments.invoice(nodes.bob(), 10_000_000, 3_600,
                TestPayments.hints(nodes.bob(), nodes.hub().nodeId()));
        CompletableFuture<PaymentView> payment =
                TestPayments.pay(nodes.alice(), invoice.invoice().paymentRequest(), 30_000);
        ForwardHtlcInterceptRequest question = first.asked.get(3, TimeUnit.MINUTES);

        answers.onCompleted();
        first.ended.get(1, TimeUnit.MINUTES);
        hub.routerAsync().htlcInterceptor(new Program()).onNext(ForwardHtlcInterceptResponse.newBuilder()
                .setIncomingCircuitKey(question.getIncomingCircuitKey()).setAction(ResolveHoldForwardAction.SETTLE)
                .setPreimage(ByteString.copyFrom(invoice.invoice().preimage().orElseThrow().toArray())).build());

        Await.until("the payment to end", payment::isDone);
        assertThat(Await.get(payment).status()).isEqualTo(PaymentStatus.SUCCEEDED);
        assertThat(TestPayments.lookup(nodes.bob(), invoice.invoice().paymentHash()).status())
                .as("no program has let it go on to bob").isEqualTo(InvoiceStatus.OPEN);
    }

    private static final class Program implements StreamObserver<ForwardHtlcInterceptRequest> {
        private final CompletableFuture<ForwardHtlcInterceptRequest> asked = new CompletableFuture<>();
        private final CompletableFuture<Void> ended = new CompletableFuture<>();

        @Override
        public void onNext(ForwardHtlcInterceptRequest question) {
            asked.complete(question);
        }

        @Override
        public void onError(Throwable end) {
            ended.completeExceptionally(end);
        }

        @Override
        public void onCompleted() {
            ended.complete(null);
        }
    }
}
