package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Subscription;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.node.NodeActors;
import lnhub.actors.node.NodeSettings;
import lnhub.actors.services.NodeFacts;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.ForwardLimits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Of a channel that waits for its turn in another process this one has only the row: nobody has told of it, so it has
 * not left anybody either.
 */
@Tag("proof")
@Timeout(300)
class ChannelNotReadSinceTheStartTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    /** So long another process may hold its idle channels back, before it even begins to read them. */
    private static final Duration HEAD_START = Duration.ofSeconds(30);
    private static final NodeSettings SETTINGS = new NodeSettings("hub", 0, List.of(), TestStates.bytes32(1),
            InvoiceNetwork.REGTEST, ChannelPolicy.DEFAULT, TestHub.DEFAULTS,
            new ForwardLimits(18, ForwardLimits.MAX_HTLC_CLTV), false, MINUTE, Duration.ZERO, MINUTE, MINUTE,
            Clock.systemUTC());

    @TempDir
    Path folder;

    @Test
    void noListLacksIt() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            new ChannelDirectory(tables).put(new ChannelDirectory.Listing(TestStates.ref(1).toHex(), 1,
                    TestStates.bytes32(3), TestStates.PEER, Optional.empty(), 5, "Normal", false));
            ActorTestKit kit = ActorTestKit.create(TestClusters.ofOne(database.config()
                    .withFallback(TestClusters.config(""))));
            try {
                staysRefused(kit, node(kit, tables));
            } finally {
                kit.shutdownTestKit();
            }
        }
    }

    /** Each refusal takes some seconds. */
    private static void staysRefused(ActorTestKit kit, NodeActors node) {
        ChannelQueries api = new ChannelQueries(node.apiServices(new NodeFacts(TestStates.NODE, "0.1",
                InvoiceNetwork.REGTEST, "regtest",
                SETTINGS.chainHash(), List.of(), Features.EMPTY,
                ChannelPolicy.DEFAULT, Clock.systemUTC()), () -> Bytes.EMPTY, CompletableFuture::new));
        kit.createTestProbe().awaitAssert(MINUTE, () -> assertThat(answer(api)).contains("still waking up"));
        long began = System.nanoTime();
        while (System.nanoTime() - began < HEAD_START.toNanos()) {
            assertThat(answer(api)).contains("still waking up");
        }
    }

    private static String answer(ChannelQueries api) {
        return api.open().handle((all, refused) -> all == null ? refused.toString() : "a list of " + all.size())
                .toCompletableFuture().join();
    }

    private NodeActors node(ActorTestKit kit, HikariDataSource tables) throws SQLException {
        Chain silent = (Chain) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> method.getReturnType() == Subscription.class
                        ? (Subscription) () -> { } : new CompletableFuture<>());
        ChainView view = new ChainView(FakeChain.tipAt(FakeChain.HEIGHT), FakeChain.RATES, InstantSource.system(),
                Duration.ofHours(1));
        return new NodeActors(kit.system(), SETTINGS, TestStates.KEYS, TestStates.SIGNERS,
                TestStates.NODE_SIGNER,
                new NodeActors.Outside(silent, view, new FakeWallet(), null, tables, new SecureRandom(), ref -> false,
                        blind -> { }, () -> false, (_, _) -> 0));
    }
}
