package lnhub.actors.rpc;

import static lnhub.actors.rpc.PluginCallsTest.held;

import java.nio.file.Path;
import lnhub.actors.rpc.Interceptor.HtlcKey;
import lnhub.protocol.channel.HeldForward;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The database has lost an HTLC, and its sender gives the number to another one. With the same session key and a
 * payload of the same length the onion for the next node is the same, whatever he asks of this one.
 */
@Timeout(120)
class AnotherHtlcInAnAnsweredPlaceTest {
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
    void theProgramIsAsked() throws Exception {
        Interceptor decider = hub.interceptor.connect(forwards);
        HeldForward first = held(0);
        hub.feeds.held().tell(first);
        forwards.expect(first);
        decider.resume(new HtlcKey(first.incoming(), 0), 0);

        HeldForward other = new HeldForward(first.place(), first.incoming(), 16_016_000, first.expiryIn(),
                TestStates.bytes32(77), TestStates.id(3), 16_000_000, first.expiryOut(), first.records(),
                first.onion(), first.failedAt());
        hub.feeds.held().tell(other);
        hub.feeds.held().tell(held(1));

        forwards.expect(other);
    }
}
