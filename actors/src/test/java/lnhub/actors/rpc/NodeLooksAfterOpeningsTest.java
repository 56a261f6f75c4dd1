package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Subscription;
import lnhub.actors.chain.Wallet;
import lnhub.actors.chain.Wallet.FundedTransaction;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.node.NodeActors;
import lnhub.actors.node.NodeRegistry;
import lnhub.actors.node.NodeSettings;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.kryo.AkkaKryoSerializer;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes;
import lnhub.routing.forward.ForwardLimits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A process has died between the wallet's funding and the channel's first record: the next one frees the coins. */
@Tag("ci")
class NodeLooksAfterOpeningsTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final NodeSettings SETTINGS = new NodeSettings("hub", 0, List.of(), TestStates.bytes32(1),
            InvoiceNetwork.REGTEST, ChannelPolicy.DEFAULT, TestHub.DEFAULTS,
            new ForwardLimits(18, ForwardLimits.MAX_HTLC_CLTV), false, MINUTE, Duration.ZERO, MINUTE, MINUTE,
            Clock.systemUTC());

    @TempDir
    Path folder;
    /** Whether the planted fault has struck: then there is nothing more to wait for. */
    private final CompletableFuture<Void> unheard = new CompletableFuture<>();

    private Chain silentChain() {
        return (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getReturnType() == Subscription.class
                        ? (Subscription) () -> { } : new CompletableFuture<>());
    }

    @Test
    void withoutBeingAsked() throws Exception {
        freesTheCoins(wallet -> wallet);
    }

    /** The planted fault: the wallet never hears that they are free. */
    @Test
    void coinsThatStayLockedAreNoticed() {
        assertThatThrownBy(() -> freesTheCoins(wallet -> (Wallet) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Wallet.class}, (proxy, method, arguments) -> method.getName().equals("release")
                        ? unheard.completeAsync(() -> null) : method.invoke(wallet, arguments))))
                .isInstanceOf(AssertionError.class).hasMessageContaining("whose coins are locked");
    }

    private void freesTheCoins(UnaryOperator<Wallet> planted) throws Exception {
        FakeWallet wallet = new FakeWallet();
        FundedTransaction funding = new FundedTransaction(Bytes.EMPTY, TestStates.bytes32(4), 0, 1);
        wallet.held.add(funding.txid());
        wallet.unseen.add(funding);
        ChainView view = new ChainView(FakeChain.tipAt(FakeChain.HEIGHT), FakeChain.RATES, InstantSource.system(),
                Duration.ofHours(1));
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
            new NodeActors(kit.system(), SETTINGS, TestStates.KEYS, TestStates.SIGNERS, TestStates.NODE_SIGNER,
                    new NodeActors.Outside(
                    silentChain(), view, planted.apply(wallet), null, database, new SecureRandom(), ref -> false,
                    blind -> { }, () -> false, (_, _) -> 0));
            kit.createTestProbe().awaitAssert(() -> {
                ManualTime.get(kit.system()).timePasses(MINUTE.multipliedBy(5));
                return assertThat(wallet.held.isEmpty() || unheard.isDone()).as("it has looked").isTrue();
            });
            assertThat(wallet.held).as("whose coins are locked").isEmpty();
        } finally {
            kit.shutdownTestKit();
        }
    }
}
