package lnhub.node.sandbox.demo;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import lnhub.node.sandbox.demo.FloodOrder.Kind;

/** Something to look at: a few payments a second, each of which is paid back, and a block now and then. */
record Traffic(DemoNetwork network, DemoChain chain, RandomGenerator random) {
    private static final long MOST_PAUSE_MS = 1_500;
    private static final long LEAST_SAT = 1_000;
    private static final long MOST_SAT = 200_000;
    private static final int ROUNDS_PER_FAILURE = 12;
    private static final int ROUNDS_PER_BLOCK = 60;

    void runUntil(CountDownLatch stop) throws IOException, InterruptedException, TimeoutException {
        for (long round = 1; !stop.await(random.nextLong(MOST_PAUSE_MS), TimeUnit.MILLISECONDS); round++) {
            try {
                pay(random.nextBoolean() ? "bob" : "carol", 1000 * random.nextLong(LEAST_SAT, MOST_SAT));
                if (round % ROUNDS_PER_BLOCK == 0) {
                    chain.mine(1, ChannelSteps.NOBODY);
                }
            } catch (IOException | StatusRuntimeException failed) {
                // Ctrl-C reaches the hub's process too.
                if (!stop.await(MOST_PAUSE_MS, TimeUnit.MILLISECONDS)) {
                    throw failed;
                }
            }
        }
    }

    private void pay(String other, long amountMsat) throws IOException, InterruptedException, TimeoutException {
        List<FloodOrder> orders = random.nextInt(ROUNDS_PER_FAILURE) == 0
                ? List.of(new FloodOrder(0, "alice", other, Kind.UNKNOWN_HASH, amountMsat))
                : List.of(new FloodOrder(0, "alice", other, Kind.PAYMENT, amountMsat),
                        new FloodOrder(1, other, "alice", Kind.PAYMENT, amountMsat));
        Payer payer = new Payer(network, random);
        payer.makeInvoices(orders, () -> { });
        new Flood(1).run(orders, payer, _ -> { });
    }
}
