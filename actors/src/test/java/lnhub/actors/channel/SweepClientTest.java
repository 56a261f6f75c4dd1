package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainException;
import lnhub.actors.chain.Publisher;
import lnhub.actors.chain.Wallet;
import lnhub.protocol.channel.Command;
import lnhub.protocol.sweep.ChannelSweeps;
import lnhub.protocol.sweep.Estimates;
import lnhub.protocol.sweep.SweepOrder;
import lnhub.protocol.sweep.SweepRequest;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.UnsignedTransaction;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/** A channel's line to a wallet that takes its time. */
class SweepClientTest {
    private static final ChannelRef CHANNEL = new ChannelRef(Bytes32.ZEROES);
    private static final OutPoint OUTPUT = new OutPoint(Bytes32.ZEROES, 0);
    private static final List<SweepOrder> ORDERS =
            List.of(new SweepOrder(CHANNEL, List.of(OUTPUT), List.of(), 1_000, 1_000, 1));

    private final BlockingQueue<Question> asked = new LinkedBlockingQueue<>();
    private final BlockingQueue<Command> told = new LinkedBlockingQueue<>();
    private final Wallet wallet = (Wallet) Proxy.newProxyInstance(Wallet.class.getClassLoader(),
            new Class<?>[] {Wallet.class}, (_, _, arguments) -> {
                Question question = new Question((ChannelSweeps) arguments[0], new CompletableFuture<>());
                asked.add(question);
                return question.answer;
            });
    private final Chain chain = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(),
            new Class<?>[] {Chain.class}, (_, _, _) -> CompletableFuture.completedFuture(List.of()));
    private final SweepClient client = new SweepClient(
            new ChannelServices.ChainAccess(null, null, new Publisher(chain, wallet), wallet), told::add);

    private record Question(ChannelSweeps list, CompletableFuture<List<SweepOrder>> answer) {
    }

    private static ChannelSweeps list(int height, boolean needsUtxos) {
        return new ChannelSweeps(CHANNEL, height, Estimates.of(_ -> 1_000, 253),
                Bytes.fromHex("0014" + "11".repeat(20)), needsUtxos, UnsignedTransaction.DEFAULT_VERSION, 0,
                List.of(new SweepRequest(OUTPUT, 0, 500_000,
                        500_000, 500_000, 320, 0, height + 100, Optional.empty())), List.of());
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(60, TimeUnit.SECONDS);
        assertThat(next).isNotNull();
        return next;
    }

    @Test
    void onlyTheLatestListWaitsAlsoBehindAFailure() throws InterruptedException {
        for (int height = 1; height <= 100; height++) {
            client.request(list(height, true));
        }
        next(asked).answer.completeExceptionally(new ChainException(ChainException.Kind.BUSY, "deliberate"));
        Question latest = next(asked);
        assertThat(latest.list).isEqualTo(list(100, true));
        latest.answer.complete(ORDERS);
        assertThat(next(told)).isEqualTo(new Command.SweepsOrdered(ORDERS));
    }

    @Test
    void aPenaltyDoesNotWaitForTheWallet() throws InterruptedException {
        client.request(list(1, true));
        client.request(list(1, false));
        assertThat(next(told)).isInstanceOfSatisfying(Command.SweepsOrdered.class, ordered ->
                assertThat(ordered.orders()).flatExtracting(SweepOrder::outputs).containsExactly(OUTPUT));
    }

    @Test
    void whatWaitsIsDroppedWhenTheChannelStops() throws InterruptedException {
        client.request(list(1, true));
        client.request(list(2, true));
        client.stop();
        next(asked).answer.complete(ORDERS);
        next(told);
        assertThat(asked.poll(200, TimeUnit.MILLISECONDS)).isNull();
    }
}
