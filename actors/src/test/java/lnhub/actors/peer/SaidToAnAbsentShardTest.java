package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.sharding.typed.ClusterShardingSettings;
import akka.cluster.sharding.typed.javadsl.ClusterSharding;
import akka.cluster.sharding.typed.javadsl.Entity;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.Init;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A shard that cannot remember a new channel ends, and stays away as long as the database does. Sharding keeps 100,000
 * messages for it, of any length and for any time. The peer's entity needs no database to take connections.
 */
@Tag("proof")
class SaidToAnAbsentShardTest extends PeerFixture {
    private static final int LONGEST = 65_000;

    /** His channel was never funded. */
    private final Connections connections = new Connections(anybody -> false);
    @TempDir
    private Path folder;
    private HikariDataSource tables;

    @Override
    Config database() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.POSTGRESQL, folder);
        tables = database.dataSource();
        Schema.migrate(tables);
        return ConfigFactory.parseString("""
                akka.cluster.sharding {
                  number-of-shards = 1
                  passivation.strategy = none
                  remember-entities = on
                  remember-entities-store = eventsourced
                  waiting-for-state-timeout = 5 s
                  updating-state-timeout = 5 s
                  shard-failure-backoff = 2 s
                }
                """).withFallback(database.config());
    }

    @AfterEach
    void closeTables() {
        tables.close();
    }

    @Test
    void aStrangerDoesNotLeaveMoreBehindWithEachConnection() throws Exception {
        ClusterSharding sharding = ClusterSharding.get(kit.system());
        sharding.init(Entity.of(Entities.PEER, entity -> Behaviors.receiveMessage(message -> {
            peer.tell(message);
            return Behaviors.same();
        })).withSettings(ClusterShardingSettings.create(kit.system()).withRememberEntities(false)));
        Entities entities = new Entities(sharding);
        // A slow first write would lose what waits in the shard.
        channel.awaitAssert(SOON.multipliedBy(4), () -> {
            entities.channel(CHANNEL).tell(new ChannelCommand.Tick());
            return channel.receiveMessage();
        });
        told();
        ActorRef<Object> shard = Adapter.toTyped(Adapter.toClassic(kit.system())
                .actorSelection("/system/sharding/channel/0").resolveOne(SOON).toCompletableFuture().get());

        rename("event_journal", "away");
        entities.channel(new ChannelRef(UNKNOWN)).tell(new ChannelCommand.Tick()); // as for an open_channel
        connection.expectTerminated(shard, SOON);
        for (int again = 0; again < 30; again++) {
            comesSaysWhatHeMayAndGoes(entities);
        }
        rename("away", "event_journal");

        long kept = told().stream().filter(ChannelCommand.FromPeer.class::isInstance).count();
        assertThat(kept * LONGEST >> 10).as("kilobytes of one stranger that have waited").isLessThan(512);
    }

    private void comesSaysWhatHeMayAndGoes(Entities entities) throws InterruptedException {
        BlockingQueue<Object> socket = new LinkedBlockingQueue<>();
        ConnectionServices services = new ConnectionServices(InitMessages.OURS, UNKNOWN, kit.system().ignoreRef(),
                Duration.ofHours(1), connections, (node, introduce) -> {
                    introduce.run();
                    return () -> socket.add("introduced");
                });
        ActorRef<ConnectionCommand> brief = kit.spawn(
                ConnectionActor.create(new FakeSocket(PEER, socket, () -> 0), services, entities));
        assertThat(socket.take()).isInstanceOf(Init.class);
        brief.tell(new ConnectionCommand.Received(new Init(InitMessages.OURS, List.of(UNKNOWN), TlvStream.EMPTY), 0));
        if (socket.take().equals("introduced")) {
            Shutdown much = new Shutdown(CHANNEL_ID, Bytes.wrap(new byte[LONGEST]), TlvStream.EMPTY);
            brief.tell(new ConnectionCommand.Received(much, LONGEST));
            brief.tell(new ConnectionCommand.Received(much, 2 * LONGEST));
        }
        brief.tell(new ConnectionCommand.Closed("closed by the peer"));
        connection.expectTerminated(brief, SOON);
    }

    /** What the channel was told since this was last asked. */
    private List<ChannelCommand> told() {
        peer.tell(new PeerCommand.Register(CHANNEL, CHANNEL_ID));
        return channel.fishForMessage(SOON, message -> message instanceof ChannelCommand.Registered
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndCollect());
    }

    private void rename(String from, String to) throws SQLException {
        try (Connection session = tables.getConnection(); Statement statement = session.createStatement()) {
            statement.execute("ALTER TABLE " + from + " RENAME TO " + to);
        }
    }
}
