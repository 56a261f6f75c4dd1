package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import lnhub.actors.api.Refused;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.directory.Tables;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.funding.ChannelFollower;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.wakeup.MissingChannels;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What waits for a channel that has no host, while the database is away for a quarter of an hour. */
@Tag("ci")
@Timeout(120)
class WaitingOutAnOutageTest {
    private static final int MINUTES = 15;
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private TestHub hub;

    @BeforeEach
    void aChannelIsOpen(@TempDir Path folder) throws SQLException {
        hub = new TestHub(folder, ActorTestKit.create(ManualTime.config().withFallback(
                ConfigFactory.parseString("akka.actor.provider = local")).withFallback(ConfigFactory.load())),
                AllMembers::alone);
        hub.startLog();
        hub.show(1, TestStates.normal(1));
        hub.awaitLogged(1, 1);
    }

    @AfterEach
    void stopHub() {
        hub.close();
    }

    private void theChannelIsToldNothing(int times, Duration each) {
        for (int i = 0; i < times; i++) {
            ManualTime.get(hub.kit.system()).timePasses(each);
            hub.channel.expectNoMessage();
        }
    }

    /** It may come back out of a standby that lacks its last records: until its peer has spoken nobody knows. */
    @Test
    void anOrderToForceFromBeforeAFailoverPublishesNothingAfterIt() throws InterruptedException {
        hub.channels.left(TestStates.ref(1));
        hub.awake = false;
        RecordedUpdates<CloseUpdate> client = new RecordedUpdates<>();
        hub.closeCalls.close(new CloseChannel(TestStates.funding(1), true, OptionalInt.empty(),
                Optional.empty(), OptionalInt.empty(), false, false), client);
        while (client.isQuiet()) {
            theChannelIsToldNothing(1, MINUTE);
        }
        client.expectRefused(Refused.Code.DEADLINE_EXCEEDED, "nothing was done");

        hub.show(1, TestStates.normal(1), false);

        theChannelIsToldNothing(10, ChannelFollower.POLL_EVERY);
    }

    /** Who is told that it is unavailable asks again, and opens two channels. */
    @Test
    void anOpeningThatCannotBeFollowedIsNotSaidToBeUnavailable() throws InterruptedException {
        BlockingQueue<ChannelFollower.Update> updates = new LinkedBlockingQueue<>();
        hub.database.close();
        new ChannelFollower(hub.services, TestStates.funding(2), Optional.empty(), updates::add);
        ChannelFollower.Update update = null;
        for (int second = 0; update == null && second < 10_000; second++) {
            ManualTime.get(hub.kit.system()).timePasses(ChannelFollower.POLL_EVERY);
            update = updates.poll(10, TimeUnit.MILLISECONDS);
        }
        assertThat(update).isInstanceOfSatisfying(ChannelFollower.Lost.class, lost -> {
            assertThat(lost.why()).hasMessageContaining("goes on");
            assertThat(lost.why().code()).isEqualTo(Refused.Code.DEADLINE_EXCEEDED);
        });
    }

    /** Until it has come the wallet keeps no reserve for it, and so payments on chain wait. */
    @Test
    void aChannelThatWasNotReadSinceTheStartIsStillAwaited() throws SQLException {
        MissingChannels missing = new MissingChannels(hub.kit.system(), Tables.of(hub.database, Runnable::run),
                new NodeChannels(TestHub.DEFAULTS));
        hub.database.close();
        missing.wake(ref -> { }, MINUTE);
        for (int minute = 1; minute <= MINUTES; minute++) {
            ManualTime.get(hub.kit.system()).timePasses(MINUTE);
            assertThat(missing.haveAllCome()).as("whether all count as come in minute %d", minute).isFalse();
        }
    }
}
