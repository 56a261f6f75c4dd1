package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import lnhub.actors.backup.ChannelBackups.Backups;
import lnhub.actors.peer.TestConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The record of funding_signed is committed, and its writer never hears so: the database fails over, or the process
 * dies. The channel is read anew, and publishes its funding.
 */
@Tag("ci")
@Timeout(300)
class BackupAfterAnUnansweredWriteTest {
    @TempDir
    private Path folder;

    @Test
    void aChannelThatWakesUpFundedIsSavedWithinSeconds() throws Exception {
        try (TestHub hub = new TestHub(folder)) {
            hub.know(TestStates.PEER, Optional.of(TestConnection.of(TestStates.PEER, 9735, false, 0)));
            hub.show(1, TestStates.normal(1));
            hub.show(2, TestStates.awaitingSignature(2));
            RecordedUpdates<Backups> updates = new RecordedUpdates<>();
            var following = hub.backups.follow(updates);
            assertThat(updates.next(Backups.class).all().channels()).containsExactly(TestStates.funding(1));

            hub.channels.left(TestStates.ref(2));
            hub.show(2, TestStates.awaitingReady(2), false);

            assertThat(updates.next(Backups.class).all().channels()).contains(TestStates.funding(2));
            hub.show(3, TestStates.normal(3), false);
            assertThat(updates.next(Backups.class).all().channels()).contains(TestStates.funding(3));
            following.cancel();
        }
    }
}
