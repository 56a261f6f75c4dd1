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
import lnhub.actors.api.Refused.Code;
import lnhub.actors.directory.AllMembers;
import lnhub.actors.funding.CloseChannel;
import lnhub.actors.funding.CloseUpdate;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Effect.Outcome;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A channel that cannot write the order to close, or whose process dies with it, comes back open and says nothing. */
@Tag("ci")
class LostOrderToCloseTest {
    private static final Duration LONG = Duration.ofMinutes(10);
    private static final Bytes TX = Bytes.fromHex("0200000001" + "11".repeat(32) + "0000000000ffffffff01"
            + "e803000000000000160014" + "ab".repeat(20) + "00000000");

    private final RecordedUpdates<CloseUpdate> closing = new RecordedUpdates<>();
    private TestHub hub;

    @BeforeEach
    void aChannelIsOpen(@TempDir Path folder) throws SQLException {
        hub = new TestHub(folder, ActorTestKit.create(ManualTime.config().withFallback(
                ConfigFactory.parseString("akka.actor.provider = local")).withFallback(ConfigFactory.load())),
                AllMembers::alone);
        hub.show(1, TestStates.normal(1));
    }

    @AfterEach
    void stopHub() {
        hub.close();
    }

    private ChannelCommand.Ask close(boolean force) {
        return close(force, OptionalInt.empty());
    }

    private ChannelCommand.Ask close(boolean force, OptionalInt highestPerKw) {
        hub.closeCalls.close(new CloseChannel(TestStates.funding(1), force, OptionalInt.empty(), Optional.empty(),
                highestPerKw, false, false), closing);
        return hub.channel.expectMessageClass(ChannelCommand.Ask.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void whoHasAskedIsToldThatTheChannelIsStillOpen(boolean force) throws Exception {
        close(force);
        hub.channels.left(TestStates.ref(1));
        hub.show(1, TestStates.normal(1));
        ManualTime.get(hub.kit.system()).timePasses(LONG);
        closing.expectRefused(Code.DEADLINE_EXCEEDED, "has not begun to close");
    }

    @Test
    void aClosingThatHasBegunMayWaitForHtlcsAsLongAsItTakes() throws Exception {
        ChannelCommand.Ask ask = close(false);
        hub.show(1, TestStates.normal(1).apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT)));
        ManualTime.get(hub.kit.system()).timePasses(LONG);
        ask.replyTo().tell(new Outcome.ClosePublished(Bytes32.ZEROES));
        closing.expect(new CloseUpdate.Pending(Bytes32.ZEROES));
        assertThat(closing.isQuiet()).isTrue();
    }

    @Test
    void whoForcesAnAgreedCloseIsToldThatTheOrderIsLost() throws Exception {
        ChannelState agreed = hub.show(1, new Closing(((Live) TestStates.normal(1)).funded(), TX));
        close(true);
        closing.next(CloseUpdate.Pending.class);
        hub.channels.left(TestStates.ref(1));
        hub.show(1, agreed);
        ManualTime.get(hub.kit.system()).timePasses(LONG);
        closing.expectRefused(Code.DEADLINE_EXCEEDED, "ask again");
    }

    @Test
    void whoRaisesTheFeeLimitIsToldThatTheOrderIsLost() throws Exception {
        hub.show(1, shuttingDown(10_000));
        close(false, OptionalInt.of(20_000));
        hub.channels.left(TestStates.ref(1));
        hub.show(1, shuttingDown(10_000));
        ManualTime.get(hub.kit.system()).timePasses(LONG);
        closing.expectRefused(Code.DEADLINE_EXCEEDED, "ask again");
    }

    @Test
    void aFeeLimitThatWasRecordedMayWaitAsLongAsItTakes() throws Exception {
        hub.show(1, shuttingDown(10_000));
        ChannelCommand.Ask ask = close(false, OptionalInt.of(20_000));
        hub.show(1, shuttingDown(20_000));
        ManualTime.get(hub.kit.system()).timePasses(LONG);
        ask.replyTo().tell(new Outcome.ClosePublished(Bytes32.ZEROES));
        closing.expect(new CloseUpdate.Pending(Bytes32.ZEROES));
    }

    private static ChannelState shuttingDown(int highestPerKw) {
        return TestStates.normal(1).apply(new Event.ShutdownDecided(TestStates.CLOSE_SCRIPT,
                OptionalInt.of(highestPerKw), OptionalInt.empty()));
    }
}
