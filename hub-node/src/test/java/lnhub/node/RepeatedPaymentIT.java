package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import lnhub.actors.chain.Wallet;
import lnhub.ops.command.NodeClient;
import lnhub.ops.lnrpc.GetTransactionsRequest;
import lnhub.ops.lnrpc.LightningGrpc.LightningStub;
import lnhub.ops.lnrpc.SendCoinsRequest;
import lnhub.ops.lnrpc.SendManyRequest;
import lnhub.ops.lnrpc.Transaction;
import org.bitcoinj.base.BitcoinNetwork;
import org.bitcoinj.base.SegwitAddress;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The wallet answers nothing for a while, as when it changes its owner or reads the chain. One of lnd's clients, which
 * name no request, stops waiting, finds no payment among the transactions, and asks again.
 */
@Tag("ci")
@Isolated("it reads the log, which all tests share")
@Timeout(900)
class RepeatedPaymentIT {
    private static final long AMOUNT_SAT = 300_000;
    private static final String PAYEE = SegwitAddress.fromHash(BitcoinNetwork.REGTEST, new byte[32]).toBech32();

    @Test
    void whoHasGivenUpSendCoinsAndFindsNoPaymentPaysOnce(@TempDir Path folder) throws Exception {
        paysOnce(folder, (node, over) -> node.sendCoins(
                SendCoinsRequest.newBuilder().setAddr(PAYEE).setAmount(AMOUNT_SAT).build(), ending(over)));
    }

    @Test
    void whoHasGivenUpSendManyAndFindsNoPaymentPaysOnce(@TempDir Path folder) throws Exception {
        paysOnce(folder, (node, over) -> node.sendMany(
                SendManyRequest.newBuilder().putAddrToAmount(PAYEE, AMOUNT_SAT).build(), ending(over)));
    }

    private static void paysOnce(Path folder, BiConsumer<LightningStub, CompletableFuture<Void>> pay) throws Exception {
        CompletableFuture<Long> answers = new CompletableFuture<>();
        try (TestNetwork network = new TestNetwork(folder)) {
            HubNode hub = network.start("hub");
            network.fund(hub, 2);
            try (NodeClient client = NodeClient.of(hub.grpcAddress(), hub.dataFolder());
                    Context.CancellableContext waiting = Context.current().withCancellation()) {
                assertThat(paidSat(client)).isZero();
                holdUp(hub.assembly().wallet(), answers);
                GivenUp.begin(waiting.wrap(() -> pay.accept(client.lightningAsync(), new CompletableFuture<>())));
                assertThat(paidSat(client)).isZero();
                GivenUp.by(waiting);
                assertThat(paidSat(client)).isZero();

                answers.complete(0L);
                CompletableFuture<Void> again = new CompletableFuture<>();
                pay.accept(client.lightningAsync(), again);
                Await.get(again);

                Await.until("a payment to be listed", () -> paidSat(client) > 0);
                assertThat(paidSat(client)).isEqualTo(AMOUNT_SAT);
            } finally {
                answers.complete(0L);
            }
        }
    }

    /** All that is asked of the wallet waits behind one question. */
    private static void holdUp(Wallet wallet, CompletableFuture<Long> until) {
        CompletableFuture<Void> held = new CompletableFuture<>();
        wallet.feeReserve(() -> {
            held.complete(null);
            return until.join();
        });
        wallet.balance();
        Await.get(held);
    }

    private static long paidSat(NodeClient client) {
        return client.lightning().getTransactions(GetTransactionsRequest.newBuilder().setEndHeight(-1).build())
                .getTransactionsList().stream().map(Transaction::getOutputDetailsList).flatMap(all -> all.stream())
                .filter(output -> output.getAddress().equals(PAYEE)).mapToLong(output -> output.getAmount()).sum();
    }

    private static <T> StreamObserver<T> ending(CompletableFuture<Void> over) {
        return new StreamObserver<>() {
            @Override
            public void onNext(T answer) {
            }

            @Override
            public void onError(Throwable failure) {
                over.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                over.complete(null);
            }
        };
    }
}
