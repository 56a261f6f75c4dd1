package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import lnhub.actors.directory.CloseKind;
import lnhub.persistence.tables.ChannelDirectory;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.kit.Signed;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A channel of ours that is given up can be restored: a row that is later than its end may be lost, or true. */
@Tag("ci")
class AbandonedUnderALaterRowTest {
    private static final ChannelState PENDING = TestStates.awaitingPublication(1);
    private static final ChannelState ABANDONED = PENDING.apply(new Event.FundingAbandoned(Closed.GIVEN_UP));
    private static final ChannelState RESTORED =
            ABANDONED.apply(new Event.Restored(TestStates.params(1), TestStates.output(1), Optional.empty(), 400));

    @TempDir
    private Path folder;
    private TestHub hub;
    private int told;

    @BeforeEach
    void aChannelWaitsForItsFunding() throws SQLException {
        hub = new TestHub(folder);
        hub.startLog();
        record(2, PENDING);
    }

    @AfterEach
    void stop() {
        hub.close();
    }

    private void record(long revision, ChannelState state) throws SQLException {
        hub.journal(1, revision);
        tell(revision, state);
    }

    /** Returns when the log has dealt with it, which goes on to another channel then. */
    private void tell(long revision, ChannelState state) {
        hub.nanos.set(revision - 1);
        hub.show(1, state);
        long later = 1_000 + told++;
        hub.nanos.set(later - 1);
        hub.show(2, TestStates.accepted(2));
        hub.awaitLogged(2, later);
    }

    /** The log has written the last of two records that a failover has lost to the new database. */
    private void loseRecordsUpTo(ChannelState last) {
        tell(4, last);
        hub.channels.left(TestStates.ref(1));
        tell(2, PENDING);
    }

    private ChannelDirectory.Listing row() throws SQLException {
        return hub.tables.directory().get(TestStates.ref(1).toHex()).orElseThrow();
    }

    /** Else whoever needs all channels waits for it for ever. */
    @Test
    void itEndsThoughItsRowIsOfARecordThatWasLost() throws Exception {
        loseRecordsUpTo(PENDING);
        record(3, ABANDONED);

        hub.awake = false;
        assertThat(hub.backups.backups()).succeedsWithin(Duration.ofSeconds(60));
        assertThat(row().closed()).isTrue();
    }

    @Test
    void aCloseThatWasLostDoesNotHideItsEnd() throws Exception {
        loseRecordsUpTo(PENDING.apply(new Event.ForceCloseStarted("asked", Signed.localCommitment(
                ((Live) PENDING).funded().commitments(), TestStates.signer(TestStates.ref(1))))));
        record(3, ABANDONED);

        assertThat(TestHub.get(hub.channelQueries.closed())).hasSize(1);
        assertThat(hub.tables.closings().ownFundings(CloseKind.FUNDING_CANCELED.name()))
                .containsExactly(TestStates.funding(1).txid());
    }

    @Test
    void itIsListedAgainWhenItIsRestoredBelowALostRow() throws Exception {
        tell(6, PENDING);
        record(3, ABANDONED);
        record(4, RESTORED);

        assertThat(row().state()).isEqualTo(RESTORED.name());
    }

    @Test
    void aLateWordOfItsEndDoesNotUndoItsRestoration() throws Exception {
        hub.journal(1, 3);
        record(4, RESTORED);
        tell(3, ABANDONED);

        assertThat(row().closed()).isFalse();
    }
}
