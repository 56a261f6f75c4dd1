package lnhub.actors.rpc;

import static lnhub.actors.rpc.PluginCallsTest.held;

import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.rpc.Interceptor.HtlcKey;
import lnhub.protocol.channel.HeldForward;
import lnhub.protocol.onion.FailureMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A channel waits for the database, with a tick and then a program's answer in its backlog: it asks once more, and
 * then does what was answered. A program that takes this for an HTLC that waits may pay for it, and gets nothing.
 */
@Timeout(120)
class QuestionThatCrossedItsAnswerTest {
    private static final HtlcKey PLACE = new HtlcKey(TestStates.id(1), 0);

    @TempDir
    private Path folder;
    private TestHub hub;
    private final RecordedUpdates<HeldForward> forwards = new RecordedUpdates<>();

    @BeforeEach
    void start() throws Exception {
        hub = new TestHub(folder);
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    @Test
    void whatWasFailedIsNotOfferedAgain() throws Exception {
        expectNoQuestionAfter(decider -> decider.fail(PLACE, FailureMessage.UPDATE | 7));
    }

    @Test
    void whatWasLetGoIsNotOfferedAgain() throws Exception {
        expectNoQuestionAfter(decider -> decider.resume(PLACE, 5));
    }

    private void expectNoQuestionAfter(Consumer<Interceptor> answer) throws Exception {
        Interceptor decider = hub.interceptor.connect(forwards);
        hub.feeds.held().tell(held(0));
        forwards.expect(held(0));
        answer.accept(decider);
        ChannelCommand told = hub.channel.receiveMessage(Duration.ofSeconds(60));

        hub.feeds.held().tell(held(0));
        hub.feeds.held().tell(held(1));

        forwards.expect(held(1));
        // The first may have been lost instead.
        hub.channel.expectMessage(Duration.ofSeconds(60), told);
    }
}
