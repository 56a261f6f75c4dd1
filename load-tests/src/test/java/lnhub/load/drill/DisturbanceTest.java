package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import lnhub.load.drill.Gaps.Longest;
import lnhub.load.flood.Flood.Wish;
import lnhub.load.peer.AbsentHub;
import lnhub.load.report.DrillReport.Spread;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Four channels and a clock that the test moves. Processes are 1, 2 and 3; something happens to the first. */
@Tag("proof")
class DisturbanceTest {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final int HOSTED = 0;
    private static final int CONNECTED = 1;
    private static final int FAR = 2;
    private static final int FARTHER = 3;

    private final AbsentHub hub = new AbsentHub(4, null);
    private long nanos;
    private final Gaps gaps = new Gaps(() -> nanos);
    private final Disturbance disturbance = new Disturbance(hub.peers(), gaps);
    private final Whereabouts places = new Whereabouts(at(1, 2, 2, 3), at(2, 1, 3, 3));

    @AfterEach
    void close() throws SQLException {
        hub.close();
    }

    private Map<String, Long> at(long... pids) {
        Map<String, Long> peers = new HashMap<>();
        for (int i = 0; i < pids.length; i++) {
            peers.put(hub.peers().get(i).nodeId().toHex(), pids[i]);
        }
        return peers;
    }

    private void touch(long pid) {
        disturbance.turn(places);
        disturbance.touch(pid);
    }

    private void pass(long ms) {
        gaps.look();
        nanos += ms * NANOS_PER_MS;
        gaps.look();
    }

    private Wish send(int from, int to) {
        Wish wish = new Wish(hub.channels().get(from), hub.channels().get(to), nanos);
        gaps.began(wish);
        return wish;
    }

    private void settle(Wish wish) {
        gaps.ended(wish, List.of(wish.from(), wish.to()));
    }

    private List<Long> standstillsMs() {
        return hub.channels().stream().map(gaps.longest()::get).map(one -> one.standstillNanos() / NANOS_PER_MS)
                .toList();
    }

    @Test
    void theWaitForTheNextPaymentIsAGapAndNoStandstill() {
        touch(1);
        pass(5_000);
        Wish wish = send(FAR, FARTHER);
        pass(30);
        settle(wish);
        disturbance.turn(places);
        assertThat(disturbance.elsewhere(Longest::standstillNanos)).isEqualTo(new Spread(2, 30, 30, 30));
        assertThat(disturbance.elsewhere(Longest::gapNanos)).isEqualTo(new Spread(2, 5_030, 5_030, 5_030));
        assertThat(disturbance.ofAll(Longest::standstillNanos)).isEqualTo(new Spread(4, 0, 30, 30));
    }

    @Test
    void aChannelWhosePartnersAreAwayPaysOneThatIsNotAndShowsItsOwnGap() {
        gaps.askAfter(Duration.ofMillis(300));
        touch(1);
        send(FAR, HOSTED);
        send(CONNECTED, FARTHER);
        pass(299);
        assertThat(gaps.wanted(nanos)).isEmpty();
        pass(1);
        Wish wish = gaps.wanted(nanos).orElseThrow();
        assertThat(List.of(wish.from(), wish.to()))
                .containsExactlyInAnyOrder(hub.channels().get(FAR), hub.channels().get(FARTHER));

        gaps.began(wish);
        pass(2_000);
        assertThat(gaps.wanted(nanos)).as("while the hub takes its time").isEmpty();
        settle(wish);
        disturbance.turn(places);
        assertThat(disturbance.elsewhere(Longest::gapNanos)).isEqualTo(new Spread(2, 2_300, 2_300, 2_300));
    }

    @Test
    void thoseThatPayEachOtherBeyondAPartitionAreNoPartners() {
        gaps.askAfter(Duration.ofMillis(300));
        touch(1);
        send(FAR, HOSTED);
        send(FARTHER, CONNECTED);
        pass(300);
        settle(send(HOSTED, CONNECTED));

        Wish wish = gaps.wanted(nanos).orElseThrow();

        assertThat(List.of(wish.from(), wish.to()))
                .containsExactlyInAnyOrder(hub.channels().get(FAR), hub.channels().get(FARTHER));
    }

    @Test
    void whatSettlesBeforeTheSignalHasArrivedDoesNotMakeAChannelWell() {
        touch(1);
        settle(send(HOSTED, FAR));
        Wish nearlyThrough = send(HOSTED, FARTHER);
        pass(100);
        disturbance.touch(1);
        settle(nearlyThrough);
        send(FAR, HOSTED);
        pass(5_000);

        assertThat(standstillsMs().get(HOSTED)).isEqualTo(5_000);
        assertThat(standstillsMs().get(FAR)).isZero();
    }

    @Test
    void whereOnlyOnePairDoesNotGetThroughTheLongestPaymentShowsIt() {
        touch(1);
        Wish refused = send(HOSTED, FAR);
        for (int second = 0; second < 60; second++) {
            pass(1_000);
            settle(send(HOSTED, CONNECTED));
            settle(send(FARTHER, FAR));
        }
        settle(refused);
        disturbance.turn(places);
        assertThat(disturbance.ofAll(Longest::gapNanos).maxMs()).isEqualTo(1_000);
        assertThat(gaps.longestPaymentMs()).isEqualTo(60_000);
    }

    @Test
    void aPaymentWaitsForTheChannelThatIsWorseOff() {
        touch(1);
        pass(500);
        Wish wish = send(FAR, HOSTED);
        pass(3_000);
        hub.disconnect(HOSTED);
        pass(1_000);
        hub.reestablish(HOSTED);
        pass(200);
        settle(wish);
        assertThat(standstillsMs()).containsExactly(4_700L, 0L, 0L, 0L);
    }

    @Test
    void whenNothingSettlesAllStandStillThatAreAskedFor() {
        touch(1);
        Wish first = send(FAR, FARTHER);
        send(HOSTED, CONNECTED);
        pass(10_000);
        gaps.ended(first, List.of());
        send(FARTHER, FAR);
        pass(3_000);
        assertThat(standstillsMs()).containsOnly(13_000L);
    }

    @Test
    void soDoChannelsThatAreAllBackAndDoNotForward() {
        hub.disconnect(FAR);
        hub.disconnect(FARTHER);
        pass(1_000);
        hub.reestablish(FAR);
        hub.reestablish(FARTHER);
        send(FAR, FARTHER);
        pass(4_000);
        assertThat(standstillsMs()).containsExactly(0L, 0L, 5_000L, 5_000L);
    }

    @Test
    void aChannelThatIsDownStandsStillUnaskedAndNoLonger() {
        touch(1);
        hub.disconnect(FAR);
        pass(1_200);
        hub.reestablish(FAR);
        pass(6_000);
        disturbance.turn(places);
        assertThat(disturbance.elsewhere(Longest::standstillNanos)).isEqualTo(new Spread(2, 0, 1_200, 1_200));
    }

    @Test
    void aTouchedChannelThatForwardsAgainIsNoExcuse() {
        touch(1);
        settle(send(FAR, HOSTED));
        send(FAR, HOSTED);
        pass(2_000);
        assertThat(standstillsMs()).containsExactly(2_000L, 0L, 2_000L, 0L);
    }

    @Test
    void aChannelIsElsewhereOnlyInTheTurnsOfOtherProcesses() {
        touch(1);
        hub.disconnect(HOSTED);
        pass(2_000);
        hub.reestablish(HOSTED);
        pass(0);
        settle(send(HOSTED, FAR));
        touch(3);
        disturbance.turn(places);
        assertThat(disturbance.elsewhere(Longest::standstillNanos)).isEqualTo(new Spread(4, 0, 0, 0));
        assertThat(disturbance.ofAll(Longest::standstillNanos).maxMs()).isEqualTo(2_000);
    }

    @Test
    void oneThatIsHandedToANewProcessIsNotElsewhereAndOneThatMovesBetweenTheOthersIs() {
        touch(1);
        hub.disconnect(FAR);
        pass(1_000);
        disturbance.turn(new Whereabouts(at(2, 2, 3, 4), places.connections()));
        assertThat(disturbance.elsewhere(Longest::standstillNanos)).isEqualTo(new Spread(1, 1_000, 1_000, 1_000));
    }
}
