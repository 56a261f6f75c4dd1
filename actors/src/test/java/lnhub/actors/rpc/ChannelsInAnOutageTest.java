package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainView;
import lnhub.actors.chain.Subscription;
import lnhub.actors.channel.ChannelEntity;
import lnhub.actors.cluster.TestClusters;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.node.NodeActors;
import lnhub.actors.node.NodeSettings;
import lnhub.actors.services.NodeFacts;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.invoice.InvoiceNetwork;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Features;
import lnhub.routing.forward.ForwardLimits;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A channel whose append fails ends, and is in no process until it is read again. Tools would take it for closed. */
@Tag("proof")
@Timeout(300)
class ChannelsInAnOutageTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final ChannelRef REF = TestStates.ref(1);
    private static final NodeSettings SETTINGS = new NodeSettings("hub", 0, List.of(), TestStates.bytes32(1),
            InvoiceNetwork.REGTEST, ChannelPolicy.DEFAULT, TestHub.DEFAULTS,
            new ForwardLimits(18, ForwardLimits.MAX_HTLC_CLTV), false, MINUTE, Duration.ZERO, MINUTE, MINUTE,
            Clock.systemUTC());

    @TempDir
    Path folder;

    @Test
    void noListLacksAChannelThatHasFailed() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        try (HikariDataSource tables = database.dataSource()) {
            Schema.migrate(tables);
            ActorTestKit kit = ActorTestKit.create(TestClusters.ofOne(database.config()
                    .withFallback(TestClusters.config(""))));
            try {
                journal(kit);
                failsInAnOutage(kit, node(kit, tables), tables);
            } finally {
                kit.shutdownTestKit();
            }
        }
    }

    private static void failsInAnOutage(ActorTestKit kit, NodeActors node, HikariDataSource tables) throws Exception {
        ChannelQueries api = new ChannelQueries(node.apiServices(new NodeFacts(TestStates.NODE, "0.1",
                InvoiceNetwork.REGTEST, "regtest",
                SETTINGS.chainHash(), List.of(), Features.EMPTY,
                ChannelPolicy.DEFAULT, Clock.systemUTC()), () -> Bytes.EMPTY, CompletableFuture::new));
        TestProbe<ConnectionCommand> connection = kit.createTestProbe();
        node.tell(REF, new Command.CaughtUp(FakeChain.HEIGHT));
        connection.awaitAssert(MINUTE, () -> assertThat(node.directory().isHosted(REF)).isTrue());

        takeAway(tables, "channel_directory");
        // Once the process has settled it needs no database for that.
        connection.awaitAssert(MINUTE, () -> assertThat(listed(api)).contains(1));
        takeAway(tables, "event_journal");
        node.entities().channel(REF).tell(new ChannelCommand.PeerConnected(connection.ref(),
                new Command.PeerFeatures(true, true, true, true)));
        node.entities().channel(REF).tell(new ChannelCommand.PeerIsThere(connection.ref()));
        connection.awaitAssert(MINUTE, () -> assertThat(node.directory().missesOne()).isTrue());

        assertThat(listed(api)).as("how many channels are listed").isEmpty();
    }

    /** Empty if it is refused. */
    private static Optional<Integer> listed(ChannelQueries api) {
        return api.open().handle((all, refused) -> Optional.ofNullable(all).map(List::size))
                .toCompletableFuture().join();
    }

    private static void takeAway(HikariDataSource tables, String table) throws SQLException {
        try (Connection connection = tables.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute("ALTER TABLE " + table + " RENAME TO away_" + table);
        }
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

    private static void journal(ActorTestKit kit) {
        TestProbe<Boolean> written = kit.createTestProbe();
        kit.spawn(new EventSourcedBehavior<Boolean, Event.Recorded, Boolean>(
                PersistenceId.ofUniqueId(ChannelEntity.persistenceId(REF))) {
            @Override
            public Boolean emptyState() {
                return false;
            }

            @Override
            public CommandHandler<Boolean, Event.Recorded, Boolean> commandHandler() {
                return (state, command) -> Effect().persist(new Event.Recorded(TestStates.normalEvents(1)))
                        .thenRun(written.ref()::tell);
            }

            @Override
            public EventHandler<Boolean, Event.Recorded> eventHandler() {
                return (state, event) -> true;
            }
        }).tell(true);
        written.expectMessage(MINUTE, true);
    }
}
