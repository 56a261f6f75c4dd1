package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.FishingOutcomes;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import com.typesafe.config.Config;
import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import lnhub.actors.Questions;
import lnhub.actors.chain.Block;
import lnhub.actors.chain.Chain;
import lnhub.actors.chain.ChainWatcher;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.TestStates;
import lnhub.actors.wakeup.Sleepers;
import lnhub.persistence.journal.TestDatabase;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.persistence.tables.Dialect;
import lnhub.persistence.tables.Schema;
import lnhub.persistence.tables.WakeTable;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A channel has fallen asleep in one process. In the next one it waits for its turn, behind another. */
@Timeout(300)
class SleepersTest extends ChannelEntityFixture {
    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final ChannelRef OTHER = TestStates.ref(2);
    private static final Signature SIGNATURE = Signature.wrap(new byte[Signature.SIZE]);

    @TempDir
    private Path folder;
    private HikariDataSource tables;
    private ActorRef<ChannelCommand> channel;
    private final LocalChannelEntities next = new LocalChannelEntities();
    private final List<ChannelRef> woken = new ArrayList<>();
    private List<ChainTransaction> mined = List.of();

    @Override
    Config database() throws Exception {
        TestDatabase database = TestDatabase.fresh(Dialect.H2, folder);
        tables = database.dataSource();
        Schema.migrate(tables);
        return database.config();
    }

    @BeforeEach
    void fallAsleep() throws SQLException {
        List<Event> events = new ArrayList<>(TestStates.normalEvents(1));
        events.add(new Event.AnnouncementSigned(SIGNATURE, SIGNATURE));
        channel = besideASilentChain(events);
        new ChannelDirectory(tables).put(new ChannelDirectory.Listing(REF.toHex(), 1, Bytes32.ZEROES,
                TestStates.key(1), Optional.empty(), 1, "Normal", false));
        channel.tell(new ChannelCommand.Tell(new Command.CaughtUp(view.height())));
        channel.tell(new ChannelCommand.Registered());
        chain.fishForMessage(PATIENCE, message -> message.equals(new ChainWatcher.Sleeps(REF))
                ? FishingOutcomes.complete() : FishingOutcomes.continueAndIgnore());
        assertThat(in(localEntities).write()).succeedsWithin(PATIENCE);
        assertThat(localEntities.fallenAsleep()).isEmpty();
    }

    @AfterEach
    void closeTables() {
        tables.close();
    }

    private Sleepers in(LocalChannelEntities process) {
        Chain blocks = (Chain) Proxy.newProxyInstance(Chain.class.getClassLoader(), new Class<?>[] {Chain.class},
                (proxy, method, arguments) -> CompletableFuture.completedFuture(Optional.of(
                        new Block((int) arguments[0], Bytes32.ZEROES, Bytes32.ZEROES, 0, mined))));
        return new Sleepers(new WakeTable(tables), process.waking(), process.fallenAsleep(), blocks,
                new Questions(Runnable::run), view.height());
    }

    private Sleepers moved() throws SQLException {
        Sleepers sleepers = in(next);
        sleepers.readWhoIsAwake();
        next.waking().holdOthers(true);
        List.of(OTHER, REF).forEach(ref -> next.waking().enter(ref, () -> woken.add(ref)));
        return sleepers;
    }

    private ChainTransaction closedByForce() {
        channel.tell(new ChannelCommand.Tell(new Command.ForceClose("the operator's wish")));
        TestProbe<ChannelCommand.Snapshot> asked = kit.createTestProbe();
        channel.tell(new ChannelCommand.Query(asked.ref()));
        return ChainTransaction.parse(((OnChain) asked.receiveMessage(PATIENCE).state()).transaction().orElseThrow());
    }

    @Test
    void oneThatSleepsWaitsInLine() throws SQLException {
        assertThat(moved().watch(view.height() + 2)).succeedsWithin(PATIENCE);
        assertThat(woken).isEmpty();
        next.waking().holdOthers(false);
        assertThat(woken).containsExactly(OTHER, REF);
    }

    @Test
    void oneThatHasRecordedSomethingSinceComesFirst() throws SQLException {
        closedByForce();
        moved();
        next.waking().holdOthers(false);
        assertThat(woken).containsExactly(REF, OTHER);
    }

    @Test
    void aBlockThatSpendsItsFundingWakesItThoughOthersWait() throws SQLException {
        Sleepers sleepers = moved();
        mined = List.of(closedByForce());
        assertThat(sleepers.watch(view.height() + 1)).succeedsWithin(PATIENCE);
        assertThat(woken).containsExactly(REF);
    }
}
