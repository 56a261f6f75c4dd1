package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The clock was ahead for a minute. What is signed with a time to come nobody takes (Core Lightning and LDK beyond a
 * day, lnd beyond two weeks), and channels whose last update is two weeks old are forgotten.
 */
@Tag("proof")
class ClockJumpTest extends GossipFixture {
    private static final RelayPolicy DEARER = new RelayPolicy(2_000, 200, 80, 1_000, 900_000_000);
    private static final long DAY = 86_400;

    /** What the network knows of our side of the channel. */
    private long known;

    /** @param ahead by so many days; at 0 all is well */
    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void aClockThatWasAheadForAMinuteDoesNotCostUsTheNetwork(int ahead) {
        TestNode us = node(US);
        RawPeer other = peer(us, A);
        RawPeer third = peer(us, C);
        other.settled();
        third.settled();
        us.has(ID, A, true, true, Party.POLICY, Optional.of(other.connection()));
        us.announces(ID, A);
        hears(third);
        assertThat(known).as("announced").isEqualTo(NOW);

        clock.advance(Duration.ofDays(ahead));
        passes(TestNode.LIMITS.syncTimeout());
        hears(third);
        clock.advance(Duration.ofDays(-ahead));
        for (int day = 1; day <= 20; day++) {
            clock.advance(Duration.ofDays(1));
            passes(TestNode.LIMITS.syncTimeout());
            if (day == 10) {
                us.has(ID, A, true, true, DEARER, Optional.of(other.connection()));
            }
            hears(third);
            assertThat(clock.seconds() - known).as("age of our last update that anybody takes, on day " + day)
                    .isLessThan(14 * DAY);
        }
    }

    /** Whoever pays by old terms is told the new ones by the process that hosts the incoming channel. */
    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void otherProcessesStillLearnTheTermsOfAPrivateChannel(int ahead) {
        TestNode host = node(US);
        TestNode other = node(US);
        RawPeer alice = peer(host, A);
        host.has(ID, A, false, true, Party.POLICY, Optional.of(alice.connection()));
        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).isPresent());

        clock.advance(Duration.ofDays(ahead));
        passes(TestNode.LIMITS.syncTimeout());
        alice.settled();
        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).isEqualTo(host.graph.ownUpdate(ID, US.id())));
        clock.advance(Duration.ofDays(-ahead));

        host.has(ID, A, false, true, DEARER, Optional.of(alice.connection()));
        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id()).map(ChannelUpdate::feeBaseMsat))
                .contains(DEARER.feeBaseMsat()));
    }

    /** Meanwhile it takes the private channels of the others for ended, and compares with them before it does. */
    @Test
    void aProcessWhoseClockAloneWasAheadStillComparesWithTheOthers() {
        TestClock wrong = new TestClock();
        TestNode host = node(US);
        TestNode other = new TestNode(kit, US, chain, wrong, TestNode.LIMITS, Runnable::run);
        host.has(ID, A, false, true, Party.POLICY, Optional.empty());
        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).isPresent());

        wrong.advance(Duration.ofDays(60));
        passes(TestNode.LIMITS.syncTimeout());
        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).isEmpty());
        wrong.advance(Duration.ofDays(-60).plus(TestNode.LIMITS.resync().multipliedBy(2)));
        clock.advance(TestNode.LIMITS.resync().multipliedBy(2));

        eventually(() -> assertThat(other.graph.ownUpdate(ID, US.id())).as("two hours later").isPresent());
    }

    /** A block that comes meanwhile prunes the graph, and peers do not tell again unasked. */
    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void peersAreStillAskedForChannelsThatWeLack(int ahead) {
        RawPeer alice = peer(node(US), A);
        alice.settled();
        clock.advance(Duration.ofDays(ahead));
        for (int minute = 0; minute < 2; minute++) {
            passes(TestNode.LIMITS.syncTimeout());
            alice.settled();
        }
        clock.advance(Duration.ofDays(-ahead));

        List<Message> told = new ArrayList<>();
        for (int hour = 0; hour < 3; hour++) {
            clock.advance(TestNode.LIMITS.resync());
            passes(TestNode.LIMITS.syncTimeout());
            told.addAll(alice.settled());
        }
        assertThat(told).as("within three hours").anyMatch(QueryChannelRange.class::isInstance);
    }

    /** As LDK and Core Lightning judge: nothing from more than a day ahead, nothing older than what is known. */
    private void hears(RawPeer third) {
        List<ChannelUpdate> updates = updates(flushed(third));
        for (ChannelUpdate update : updates) {
            boolean taken = update.timestamp() > known && update.timestamp() <= realSeconds() + DAY;
            known = taken ? update.timestamp() : known;
        }
    }

    private long realSeconds() {
        // Ours is the only clock that jumps.
        return clock.seconds() > NOW + 50 * DAY ? clock.seconds() - 60 * DAY : clock.seconds();
    }
}
