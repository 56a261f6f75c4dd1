package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.load.flood.ByHand;
import lnhub.load.flood.Flood;
import lnhub.load.peer.AbsentHub;
import lnhub.load.peer.TwoEnds;
import lnhub.load.report.DrillReport;
import lnhub.ops.hubrpc.ChannelBalanceMsat;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.UpdateAddHtlc;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each count of a drill, with a fault planted for it. The hub's API says that all is well, unless a test says else. */
@Tag("ci")
class AccountsTest {
    private static final long HALF_MSAT = TwoEnds.CAPACITY_SAT * 500;
    private static final ChannelBalanceMsat HALVES =
            ChannelBalanceMsat.newBuilder().setLocalMsat(HALF_MSAT).setRemoteMsat(HALF_MSAT).build();
    private static final Commitments FIRST = AbsentHub.first(0);
    private static final Commitments LATEST = FIRST.commitmentReceived(List.of(), FIRST.funding().signature(),
            List.of());

    private final Flood flood = new Flood(ByHand.SETTINGS);
    private final AbsentHub hub = new AbsentHub(2, flood);
    private final ByHand payment = new ByHand(flood, hub);
    private final Map<String, ChannelBalanceMsat> said = new HashMap<>();

    private record Counts(long lostMsat, long stuckHtlcs, long forceCloses, long doubleForwards, long revoked) {
    }

    @BeforeEach
    void allIsWell() throws SQLException {
        for (int channel = 0; channel < 2; channel++) {
            hub.write(channel, 100, AbsentHub.round());
            hub.snapshot(channel, 100, AbsentHub.first(channel));
            hub.write(channel, 101, AbsentHub.round());
            said.put(hub.channels().get(channel).point(), HALVES);
        }
    }

    @AfterEach
    void close() throws SQLException {
        hub.close();
        flood.close();
    }

    private DrillReport report() throws SQLException {
        return new Accounts(hub.channels(), payment.conservation(), said, hub.journaled()).report(
                new DrillSettings(3, 0, 1, 0, List.of(Action.KILL), 1), List.of(), flood, hub.closures(), List.of());
    }

    private void assertFound(Counts counts, int exitStatus) throws SQLException {
        DrillReport report = report();
        assertThat(new Counts(report.lostMsat(), report.stuckHtlcs(), report.forceCloses(), report.doubleForwards(),
                report.revokedPublished())).as(report.text()).isEqualTo(counts);
        assertThat(report.exitStatus()).as(report.text()).isEqualTo(exitStatus);
    }

    @Test
    void withoutAFaultNothingIsFound() throws SQLException {
        assertFound(new Counts(0, 0, 0, 0, 0), 0);
    }

    @Test
    void aMillisatoshiThatTheJournalLacksIsLost() throws SQLException {
        hub.snapshot(0, 200, Commitments.initial(FIRST.params(), FIRST.funding(), HALF_MSAT - 1, HALF_MSAT,
                FIRST.feeratePerKw(),
                FIRST.remote().point()));
        hub.write(0, 201, AbsentHub.round());
        assertFound(new Counts(1, 0, 0, 0, 0), 1);
    }

    @Test
    void soIsOneThatTheApiLacks() throws SQLException {
        said.put(hub.channels().getFirst().point(), HALVES.toBuilder().setLocalMsat(HALF_MSAT - 1).build());
        assertFound(new Counts(1, 0, 0, 0, 0), 1);
    }

    @Test
    void soIsAPaymentThatHasSettledAndMovedNothing() throws SQLException {
        payment.send();
        payment.forward();
        payment.fulfill();
        // 1,000 sat at both ends, and the fee.
        assertFound(new Counts(2_001_001, 0, 0, 0, 0), 1);
    }

    @Test
    void soIsAChannelWhoseEventsHaveAHole() throws SQLException {
        hub.write(0, 103, new Event.WriteBarrier());
        assertFound(new Counts(2 * HALF_MSAT, 0, 0, 0, 0), 1);
    }

    @Test
    void aJournalThatIsARoundBehindIsWrongThoughItsBalancesAreRight() throws SQLException {
        hub.snapshot(0, 200, FIRST);
        assertFound(new Counts(0, 0, 0, 0, 0), 1);
        assertThat(report().wrong()).singleElement().asString().contains("in the journal", "commitment 0");
    }

    @Test
    void anHtlcThatTheJournalStillHasIsStuck() throws SQLException {
        Update add = new Update.Add(0, 1_000, Bytes32.ZEROES, 500, Bytes.wrap(new byte[UpdateAddHtlc.ONION_SIZE]),
                Optional.empty());
        hub.write(0, 102, new Event.CommitmentReceived(List.of(add), FIRST.funding().signature(), List.of(), 0));
        assertFound(new Counts(0, 1, 0, 0, 0), 1);
    }

    @Test
    void aCommitmentOnChainIsAForceClose() throws SQLException {
        hub.publish(0, LATEST);
        assertFound(new Counts(0, 0, 1, 0, 0), 1);
    }

    @Test
    void soIsOneThatIsOnlyInTheJournalYet() throws SQLException {
        hub.write(0, 102, new Event.ForceCloseStarted("planted", Bytes.EMPTY));
        assertFound(new Counts(0, 0, 1, 0, 0), 1);
    }

    @Test
    void anHtlcThatArrivesAgainIsADoubleForward() throws SQLException {
        payment.send();
        payment.forward();
        assertThat(report().doubleForwards()).isZero();
        payment.forward();
        assertFound(new Counts(0, 0, 0, 1, 0), 1);
    }

    @Test
    void anOldCommitmentOnChainIsARevokedOne() throws SQLException {
        hub.publish(0, FIRST);
        assertFound(new Counts(0, 0, 1, 0, 1), 1);
    }
}
