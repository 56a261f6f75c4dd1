package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Subscription;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.node.NodeActors;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.node.NodeSettings;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.routing.forward.ForwardLimits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine boots with its clock in local time, say, and NTP sets it right when the process runs already. */
@Tag("ci")
class StartWithAClockThatIsAheadTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path folder;
    private volatile Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private final InstantSource clock = () -> now;
    private final NodeSettings settings = new NodeSettings("hub", 0, List.of(), TestStates.bytes32(1),
            InvoiceNetwork.REGTEST, ChannelPolicy.DEFAULT, TestHub.DEFAULTS,
            new ForwardLimits(18, ForwardLimits.MAX_HTLC_CLTV), false, MINUTE, Duration.ZERO, MINUTE, MINUTE,
            clock.withZone(ZoneOffset.UTC));
    private final Chain silent = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(),
            new Class<?>[] {Chain.class}, (proxy, method, arguments) -> method.getReturnType() == Subscription.class
                    ? (Subscription) () -> { } : new CompletableFuture<>());

    /** Until then it is taken to have the reserve: an empty one vouches for HTLCs, and a full one for few. */
    @ParameterizedTest
    @ValueSource(ints = {0, 8})
    void channelsLearnWhatTheWalletHasForClaims(int hoursAhead) throws Exception {
        ChainView view = new ChainView(FakeChain.tipAt(FakeChain.HEIGHT), FakeChain.RATES, clock, Duration.ofHours(1));
        Config config = ManualTime.config().withFallback(TestClusters.config("""
                akka.loglevel = ERROR
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.persistence.journal.plugin = "akka.persistence.journal.inmem"
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                """));
        ActorTestKit kit = ActorTestKit.create(ActorSystem.create(Behaviors.empty(), "started", ActorSystemSetup.create(
                BootstrapSetup.create(config), AkkaKryoSerializer.setup(NodeRegistry.create()))));
        try (HikariDataSource database = JournalConfig.dataSource(JournalConfig.h2(folder), 4)) {
            Schema.migrate(database);
            Cluster cluster = Cluster.get(kit.system());
            cluster.manager().tell(Join.create(cluster.selfMember().address()));
            new NodeActors(kit.system(), settings, TestStates.KEYS, TestStates.SIGNERS, TestStates.NODE_SIGNER,
                    new NodeActors.Outside(
                    silent, view, new FakeWallet(), null, database, new SecureRandom(), ref -> false, blind -> { },
                    () -> false, (_, _) -> 0));

            now = now.minus(Duration.ofHours(hoursAhead)).plus(MINUTE);

            kit.createTestProbe().awaitAssert(() -> {
                ManualTime.get(kit.system()).timePasses(MINUTE);
                return assertThat(view.claimSat(0)).as("0 is for not known").isPositive();
            });
        } finally {
            kit.shutdownTestKit();
        }
    }
}
