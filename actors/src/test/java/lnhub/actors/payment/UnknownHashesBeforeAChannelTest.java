package lnhub.actors.payment;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.Persistence;
import akka.persistence.RecoveryPermitter;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.invoice.Invoices;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * For each HTLC that ends here an invoice is read, in the queue in which channels and peers wait to be read when a
 * process has died. HTLCs with unknown hashes cost nothing, and their last bytes choose the process.
 */
@Timeout(120)
class UnknownHashesBeforeAChannelTest {
    private static final int SLOTS = 240;
    private static final int HTLCS = 10 * SLOTS;
    /** It ends as all the unknown ones do: they have one shard. */
    private static final Bytes32 KNOWN = Fixtures.bytes(0);

    private final AtomicInteger answered = new AtomicInteger();
    private ActorSystem<Void> system;
    private Invoices invoices;

    @BeforeEach
    void start() throws Exception {
        system = TestClusters.ofOne();
        invoices = Invoices.start(system, Fixtures.issuer(), (channel, answer) -> answered.incrementAndGet(),
                new Fixtures.Clock(), Fixtures.unlisted(), news -> { }, () -> true);
        invoices.hold(KNOWN, Fixtures.wanted(1_000, Fixtures.bytes(1))).toCompletableFuture().get();
    }

    @AfterEach
    void stop() {
        ActorTestKit.shutdown(system);
    }

    @Test
    void aChannelIsNotReadBehindAllOfThem() throws Exception {
        ActorRef<Object> others = TestProbe.<Object>create(system).ref();
        forEachPlace(RecoveryPermitter.RequestRecoveryPermit$.MODULE$, others);
        for (int i = 0; i < HTLCS; i++) {
            payUnknown(i);
            if (i % SLOTS == 0) {
                // Keeps it in memory, however slow this machine is.
                invoices.lookup(KNOWN).toCompletableFuture().get();
            }
        }
        // Behind them in the shard, and awake.
        invoices.lookup(KNOWN).toCompletableFuture().get();

        int atOnce = answered.get();
        CompletableFuture<Integer> before = new CompletableFuture<>();
        ActorRef<Object> channel = system.systemActorOf(Behaviors.<Object>receiveMessage(mayRead -> {
            before.complete(answered.get() - atOnce);
            return Behaviors.same();
        }), "a-channel", Props.empty());
        tellTheQueue(RecoveryPermitter.RequestRecoveryPermit$.MODULE$, channel);
        // One place, which the channel keeps: nothing is read after its turn, however late it counts.
        tellTheQueue(RecoveryPermitter.ReturnRecoveryPermit$.MODULE$, others);

        assertThat(before.get()).as("invoices that are read while a channel waits").isLessThan(2 * SLOTS);
    }

    private void payUnknown(int number) {
        long expiry = HEIGHT + 100;
        Effect.Deliver delivery = new Effect.Deliver(number % SLOTS, Fixtures.bytes((number + 1) << 16), 1_000, expiry,
                new HopPayload.Final(1_000, expiry, Optional.of(KNOWN), 1_000, Optional.empty(), Optional.empty()));
        invoices.receive(Fixtures.channel(number / SLOTS), delivery, HEIGHT, HEIGHT, new ShortChannelId(0));
    }

    private void forEachPlace(Object message, ActorRef<Object> from) {
        for (int i = 0; i < system.settings().config().getInt("akka.persistence.max-concurrent-recoveries"); i++) {
            tellTheQueue(message, from);
        }
    }

    private void tellTheQueue(Object message, ActorRef<Object> from) {
        Persistence.get(system).recoveryPermitter().tell(message, Adapter.toClassic(from));
    }
}
