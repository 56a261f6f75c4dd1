package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import lnhub.actors.forward.PolicyUpdate;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process has died, or has only just started: thousands of channels wake up one after the other. "updatechanpolicy"
 * for all channels is to hold for all, or to say that it does not.
 */
class PolicyWhileWakingTest {
    @TempDir
    Path folder;

    private static TestHub hubWithOneAsleep(Path folder) throws Exception {
        TestHub hub = new TestHub(folder);
        hub.startLog();
        hub.show(1, TestStates.normal(1));
        hub.show(2, TestStates.normal(2));
        hub.awaitLogged(1, 1);
        hub.awaitLogged(2, 2);
        hub.channels.left(TestStates.ref(2));
        return hub;
    }

    private static CompletionStage<Map<OutPoint, String>> update(TestHub hub) {
        return hub.policies.update(Optional.empty(), new PolicyUpdate(7, 8, 40, Optional.empty(), Optional.empty(),
                Optional.empty()));
    }

    private static boolean isRefused(CompletionStage<Map<OutPoint, String>> update) throws Exception {
        try {
            return !TestHub.get(update).isEmpty();
        } catch (ExecutionException refused) {
            return true;
        }
    }

    private static boolean holds(TestHub hub) {
        return hub.channels.get(TestStates.ref(2)).orElseThrow().policy().feeBaseMsat() == 7;
    }

    @Test
    void noChannelMissesANewPolicyWithoutAWord() throws Exception {
        try (TestHub hub = hubWithOneAsleep(folder)) {
            assertThat(isRefused(update(hub))).isTrue();
            hub.show(2, TestStates.normal(2));
            assertThat(isRefused(update(hub))).isFalse();
            assertThat(holds(hub)).isTrue();
        }
    }

    /** Who is refused tries again each second: the last channels wake up between two looks at them. */
    @Test
    void norOneThatWakesUpWhileTheDatabaseIsAsked() throws Exception {
        try (TestHub hub = hubWithOneAsleep(folder)) {
            List<Connection> busy = new ArrayList<>();
            for (int i = 0; i < hub.database.getMaximumPoolSize(); i++) {
                busy.add(hub.database.getConnection());
            }
            CompletionStage<Map<OutPoint, String>> update = update(hub);
            hub.show(2, TestStates.normal(2));
            for (Connection connection : busy) {
                connection.close();
            }
            assertThat(isRefused(update) || holds(hub)).isTrue();
        }
    }
}
