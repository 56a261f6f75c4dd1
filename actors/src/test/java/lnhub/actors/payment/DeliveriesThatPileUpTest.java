package lnhub.actors.payment;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.sharding.ShardRegion.CurrentShardRegionState;
import akka.cluster.sharding.typed.GetShardRegionState;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.persistence.Persistence;
import akka.persistence.RecoveryPermitter;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.invoice.Invoices;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * A channel delivers an HTLC again every five seconds, and with each connection. Each copy has its own payload, which
 * the sender can make 17 KB. Its invoice may wait for long: behind thousands, and beside those of a dead process.
 */
@Tag("proof")
@Timeout(120)
class DeliveriesThatPileUpTest {
    /** Some have their turn and wait for the journal, the others wait for their turn. */
    private static final int HTLCS = 32;
    private static final int REPETITIONS = 30;
    /** It ends as all the unknown ones do: they have one shard. */
    private static final Bytes32 KNOWN = Fixtures.bytes(0);

    private final List<WeakReference<Effect.Deliver>> copies = new ArrayList<>();
    private ActorSystem<Void> system;
    private Invoices invoices;

    @BeforeEach
    void start() throws Exception {
        system = TestClusters.ofOne();
        invoices = Invoices.start(system, Fixtures.issuer(), (channel, answer) -> { }, new Fixtures.Clock(),
                Fixtures.unlisted(), news -> { }, () -> true);
        invoices.hold(KNOWN, Fixtures.wanted(1_000, Fixtures.bytes(1))).toCompletableFuture().get();
    }

    @AfterEach
    void stop() {
        ActorTestKit.shutdown(system);
    }

    @Test
    void anInvoiceThatIsNotReadYetDoesNotKeepEachCopy() throws Exception {
        TestProbe<Object> others = othersAreRead();

        for (int i = 0; i < HTLCS * REPETITIONS; i++) {
            deliver(i % HTLCS);
        }
        // Behind them in the shard, and awake.
        invoices.lookup(KNOWN).toCompletableFuture().get();

        assertFewAreKept(others);
    }

    /** The channel's own write has stalled for ten seconds: the shard takes the invoices that wait for idle. */
    @Test
    void norDoesItsShardAfterAPause() throws Exception {
        TestProbe<Object> others = othersAreRead();
        for (int i = 0; i < HTLCS; i++) {
            deliver(i);
        }
        // The last to be told anything, so none is told to stop after it.
        invoices.lookup(KNOWN).toCompletableFuture().get();
        others.awaitAssert(Duration.ofSeconds(90), Duration.ofSeconds(1),
                () -> assertThat(inMemory()).noneMatch(id -> id.endsWith(KNOWN.toHex())));

        for (int i = 0; i < HTLCS * REPETITIONS; i++) {
            deliver(i % HTLCS);
        }

        assertFewAreKept(others);
    }

    private List<String> inMemory() {
        TestProbe<CurrentShardRegionState> state = TestProbe.create(system);
        ClusterSharding.get(system).shardState().tell(new GetShardRegionState(Invoices.KEY, state.ref()));
        return state.receiveMessage(Duration.ofSeconds(20)).getShards().stream()
                .flatMap(shard -> shard.getEntityIds().stream()).toList();
    }

    private TestProbe<Object> othersAreRead() {
        TestProbe<Object> others = TestProbe.create(system);
        for (int i = 0; i < system.settings().config().getInt("akka.persistence.max-concurrent-recoveries"); i++) {
            Persistence.get(system).recoveryPermitter()
                    .tell(RecoveryPermitter.RequestRecoveryPermit$.MODULE$, Adapter.toClassic(others.ref()));
        }
        return others;
    }

    private void assertFewAreKept(TestProbe<Object> probe) {
        probe.awaitAssert(Duration.ofSeconds(45), Duration.ofSeconds(1), () -> {
            long alive = alive();
            // An invoice that became idle would stop, and let go of its copies.
            IntStream.range(0, HTLCS).forEach(this::deliver);
            return assertThat(alive).as("deliveries in memory").isLessThanOrEqualTo(3 * HTLCS);
        });
    }

    private long alive() {
        System.gc();
        return copies.stream().filter(copy -> !copy.refersTo(null)).count();
    }

    private void deliver(int number) {
        long expiry = HEIGHT + 100;
        Effect.Deliver delivery = new Effect.Deliver(number, Fixtures.bytes((number + 1) << 16), 1_000, expiry,
                new HopPayload.Final(1_000, expiry, Optional.of(KNOWN), 1_000, Optional.empty(), Optional.empty()));
        copies.add(new WeakReference<>(delivery));
        invoices.receive(Fixtures.channel(1), delivery, HEIGHT, HEIGHT, new ShortChannelId(0));
    }
}
