package lnhub.actors.jamming;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import lnhub.actors.forward.NodeChannels;
import lnhub.actors.forward.Reputations;
import lnhub.actors.rpc.TestStates;
import lnhub.persistence.journal.JournalConfig;
import lnhub.persistence.tables.ReputationTable;
import lnhub.persistence.tables.Schema;
import lnhub.protocol.channel.commitment.Origin;
import lnhub.protocol.crypto.PublicKey;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reputations of two processes on one database. Forwards come from one peer, and go out to the other. */
class ReputationUpkeepTest {
    private static final PublicKey FROM = TestStates.key(3);
    private static final PublicKey TO = TestStates.key(4);
    private static final long FEE_MSAT = 2_000;
    private static final long EARNED_MSAT = 100_000;

    @TempDir
    private Path folder;
    private HikariDataSource database;
    private Duration passed = Duration.ZERO;

    private final class Member {
        private final NodeChannels channels = new NodeChannels(new RelayPolicy(FEE_MSAT, 0, 40, 1, Long.MAX_VALUE));
        private final Reputations reputations = channels.reputations();
        private final ReputationUpkeep upkeep = new ReputationUpkeep(channels, new ReputationTable(database),
                () -> Instant.EPOCH.plus(passed), () -> passed.toNanos());

        Member() throws SQLException {
            channels.update(TestStates.ref(1), TestStates.normal(1, FROM), true, 1);
        }

        Member earn(PublicKey from) throws SQLException {
            reputations.settled(from, TO, EARNED_MSAT, Duration.ofSeconds(1));
            upkeep.step();
            return this;
        }

        void hold(long amountMsat, Duration time) throws SQLException {
            channels.update(TestStates.ref(2), TestStates.withOutgoing(TestStates.normal(2, TO), amountMsat,
                    new Origin.Forwarded(TestStates.ref(1), 0)), true, 1);
            upkeep.step();
            for (long i = 0; i < time.dividedBy(ReputationUpkeep.PAUSE); i++) {
                passed = passed.plus(ReputationUpkeep.PAUSE);
                upkeep.step();
            }
        }
    }

    @BeforeEach
    void open() throws SQLException {
        database = JournalConfig.dataSource(JournalConfig.h2(folder), 2);
        Schema.migrate(database);
    }

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void processesAddUpWhatTheyCount() throws SQLException {
        Member one = new Member();
        Member other = new Member();
        one.earn(FROM);
        other.earn(FROM);
        assertThat(other.reputations.msat(FROM)).isEqualTo(2 * EARNED_MSAT);

        passed = ReputationUpkeep.READ_EVERY;
        one.upkeep.step();
        assertThat(one.reputations.msat(TO)).isEqualTo(2 * EARNED_MSAT);
    }

    @ParameterizedTest
    @CsvSource({"0, 100000", "167, 100000", "168, 0"})
    void aProcessStartsWithTheLast24Weeks(int daysLater, long msat) throws SQLException {
        new Member().earn(FROM);
        passed = Duration.ofDays(daysLater);

        assertThat(new Member().reputations.msat(FROM)).isEqualTo(msat);
    }

    @Test
    void aPeerAtBothEndsEarnsOnce() throws SQLException {
        assertThat(new Member().earn(TO).reputations.msat(TO)).isEqualTo(EARNED_MSAT);
    }

    @Test
    void whatCouldNotBeStoredStillCounts() throws SQLException {
        Member member = new Member();
        database.close();

        assertThatThrownBy(() -> member.earn(FROM)).isInstanceOf(SQLException.class);
        assertThat(member.reputations.msat(FROM)).isEqualTo(EARNED_MSAT);
    }

    /** The channel can send 888,000 sat, of which 532,800 are common. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a swap of an hour that leaves room, 400000000, 3600, 0",
        "a large payment that is quick, 800000000, 80, 0",
        "the fee for every 90 s in a full channel, 800000000, 270, 6000",
        "all there is, 800000000, 7200, 100000"})
    void holdingCostsBothPeers(String name, long amountMsat, int seconds, long lostMsat) throws SQLException {
        new Member().earn(FROM).hold(amountMsat, Duration.ofSeconds(seconds));

        Reputations restarted = new Member().reputations;
        assertThat(List.of(restarted.msat(FROM), restarted.msat(TO))).containsOnly(EARNED_MSAT - lostMsat);
    }

    @Test
    void aNewPeerTakesNoReputationFromAnother() throws SQLException {
        Member member = new Member().earn(TestStates.key(5));
        member.hold(800_000_000, Duration.ofHours(1));

        assertThat(member.reputations.msat(TO)).isEqualTo(EARNED_MSAT);
    }
}
