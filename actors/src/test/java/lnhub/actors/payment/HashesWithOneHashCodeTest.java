package lnhub.actors.payment;

import static lnhub.actors.payment.Fixtures.HEIGHT;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.persistence.Persistence;
import akka.persistence.RecoveryPermitter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.invoice.Invoices;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.onion.HopPayload;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A payer chooses the name of an invoice's entity, and with it the shard and the hash code. Channels deliver again
 * every five seconds, and what the shard has not passed on by then piles up in its mailbox.
 */
@Tag("proof")
@Isolated("it compares times, and starts tens of thousands of entities")
@Timeout(300)
class HashesWithOneHashCodeTest {
    private static final int SLOTS = 240;
    private static final int HTLCS = 80 * SLOTS;
    private static final int ROUNDS = 3;
    /** It ends as all the unknown ones do: they have one shard. */
    private static final Bytes32 KNOWN = Fixtures.bytes(0);
    /** They have one hash code, and so have any five in a row. */
    private static final List<String> ALIKE = List.of("0d19f37a87f4", "a171ce616197", "8eb5693e5c52", "7f7e8d29872c",
            "b5889bacefef", "82f62d596ec4", "b171a2f0b03a", "fc8619c1698d");

    @Test
    void costTheirShardNoMoreThanOthers() throws Exception {
        Duration others = fastestRound(number -> Fixtures.bytes((number + 1) << 16));

        assertThat(fastestRound(HashesWithOneHashCodeTest::chosen)).as("others take %s", others)
                .isLessThan(others.multipliedBy(3).plusSeconds(4));
    }

    private static Bytes32 chosen(int number) {
        StringBuilder hex = new StringBuilder();
        for (int piece = 0; piece < 5; piece++) {
            hex.append(ALIKE.get((number >> 3 * piece) % ALIKE.size()));
        }
        return Bytes32.fromHex(hex + "0000");
    }

    private static Duration fastestRound(IntFunction<Bytes32> hashes) throws Exception {
        ActorSystem<Void> system = TestClusters.ofOne();
        try {
            Invoices invoices = Invoices.start(system, Fixtures.issuer(), (channel, answer) -> { },
                    new Fixtures.Clock(), Fixtures.unlisted(), news -> { }, () -> true);
            invoices.hold(KNOWN, Fixtures.wanted(1_000, Fixtures.bytes(1))).toCompletableFuture().get();
            othersAreRead(system);
            long fastest = Long.MAX_VALUE;
            for (int round = 0; round < ROUNDS; round++) {
                long began = System.nanoTime();
                deliverAll(invoices, hashes);
                fastest = Math.min(fastest, System.nanoTime() - began);
            }
            return Duration.ofNanos(fastest);
        } finally {
            ActorTestKit.shutdown(system, Duration.ofMinutes(1));
        }
    }

    private static void othersAreRead(ActorSystem<Void> system) {
        TestProbe<Object> others = TestProbe.create(system);
        for (int i = 0; i < system.settings().config().getInt("akka.persistence.max-concurrent-recoveries"); i++) {
            Persistence.get(system).recoveryPermitter()
                    .tell(RecoveryPermitter.RequestRecoveryPermit$.MODULE$, Adapter.toClassic(others.ref()));
        }
    }

    private static void deliverAll(Invoices invoices, IntFunction<Bytes32> hashes) throws Exception {
        long expiry = HEIGHT + 100;
        HopPayload.Final payload =
                new HopPayload.Final(1_000, expiry, Optional.of(KNOWN), 1_000, Optional.empty(), Optional.empty());
        for (int number = 0; number < HTLCS; number++) {
            Effect.Deliver delivery = new Effect.Deliver(number % SLOTS, hashes.apply(number), 1_000, expiry, payload);
            invoices.receive(Fixtures.channel(number / SLOTS), delivery, HEIGHT, HEIGHT, new ShortChannelId(0));
            if ((number + 1) % SLOTS == 0) {
                // Behind them in the shard, and kept awake by this.
                invoices.lookup(KNOWN).toCompletableFuture().get();
            }
        }
    }
}
