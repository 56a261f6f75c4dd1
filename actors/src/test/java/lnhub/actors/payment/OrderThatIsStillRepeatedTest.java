package lnhub.actors.payment;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.persistence.kryo.Registrations;
import lnhub.protocol.channel.Command;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * An order is lost with its payment's host, and the process that was asked will repeat it. Who asks that process
 * meanwhile must not hear that there is no such payment: he would refund it, or pay otherwise.
 */
@Tag("proof")
@Timeout(300)
class OrderThatIsStillRepeatedTest {
    private static final long AMOUNT = 100_000;
    private static final Bytes32 HASH = Fixtures.bytes(2);

    private final Fixtures.Channels channels = new Fixtures.Channels();
    private final CompletableFuture<Void> searched = new CompletableFuture<>();
    private ActorSystem<Void> system;
    private Payments payments;

    @BeforeEach
    void start() {
        Config config = ConfigFactory.parseString("""
                akka.loglevel = WARNING
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.persistence.journal.plugin = "akka.persistence.journal.inmem"
                akka.cluster.sharding.remember-entities-store = eventsourced
                akka.cluster.sharding.entity-restart-backoff = 200 ms
                akka.cluster.jmx.enabled = off
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                """).withFallback(ConfigFactory.load());
        KryoRegistry registry = KryoRegistry.builder().with(Registrations::protocol)
                .with(PaymentRegistrations::register).build();
        system = ActorSystem.create(Behaviors.empty(), "repeated",
                ActorSystemSetup.create(BootstrapSetup.create(config), AkkaKryoSerializer.setup(registry)));
        Cluster cluster = Cluster.get(system);
        cluster.manager().tell(Join.create(cluster.selfMember().address()));
        PaymentPorts.Settings settings = new PaymentPorts.Settings(5, Duration.ofSeconds(30), Duration.ofSeconds(10));
        payments = Payments.start(system, new PaymentPorts(Fixtures.NODE_KEY.publicKey(), this::route, channels,
                Fixtures.secrets(), new Fixtures.Clock(), Fixtures.unlisted(), settings, new PaymentNews(news -> { })));
    }

    @AfterEach
    void stop() throws Exception {
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void isNotCalledUnknownByTheProcessThatRepeatsIt() throws Exception {
        awaitUnknown(Fixtures.bytes(3));
        payments.pay(TestRoute.order(Fixtures.bytes(1), HASH, AMOUNT, 5_000), new FirstWord());
        searched.get(60, TimeUnit.SECONDS);
        // As a rebalance or a crash would.
        tell(HASH, new PaymentCommand.Stop());
        awaitUnknown(HASH);

        FirstWord tracked = new FirstWord();
        payments.track(HASH, tracked);

        assertThat(channels.next().command()).isInstanceOf(Command.OfferHtlc.class);
        assertThat(tracked.heard.get(60, TimeUnit.SECONDS)).isEqualTo(PaymentStatus.IN_FLIGHT.name());
    }

    /** The first search ends with its host. */
    private CompletableFuture<RouteFinder.Answer> route(RouteFinder.Wanted wanted) {
        if (searched.complete(null)) {
            return new CompletableFuture<>();
        }
        return CompletableFuture.completedFuture(TestRoute.of(3, 1, AMOUNT).found());
    }

    private void tell(Bytes32 paymentHash, PaymentCommand command) {
        ClusterSharding.get(system).entityRefFor(Payments.KEY, paymentHash.toHex()).tell(command);
    }

    private void awaitUnknown(Bytes32 paymentHash) {
        TestProbe<PaymentAnswer> stranger = TestProbe.create(system);
        stranger.awaitAssert(Duration.ofSeconds(60), () -> {
            tell(paymentHash, new PaymentCommand.Track(-1, stranger.ref()));
            return stranger.expectMessageClass(PaymentAnswer.Unknown.class, Duration.ofMillis(200));
        });
    }

    private static final class FirstWord implements PaymentListener {
        private final CompletableFuture<String> heard = new CompletableFuture<>();

        @Override
        public void next(PaymentView view) {
            heard.complete(view.status().name());
        }

        @Override
        public void completed() {
        }

        @Override
        public void refused(Refusal reason) {
            heard.complete(reason.name());
        }
    }
}
