package lnhub.ops.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.HtlcEvent.Htlc;
import lnhub.actors.forward.HtlcEvent.What;
import lnhub.ops.page.LiveForwards.Ended;
import lnhub.ops.page.LiveForwards.Seen;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is counted of HTLCs while somebody looks. */
class LiveForwardsTest {
    private static final long START_MS = 1_000_000_000;

    private long nowMs = START_MS;
    private int listeners;
    private final LiveForwards live = new LiveForwards(updates -> {
        updates.next(HtlcEvent.SUBSCRIBED);
        listeners++;
        return () -> listeners--;
    }, () -> Instant.ofEpochMilli(nowMs));

    @BeforeEach
    void look() {
        live.look();
    }

    private static Optional<Htlc> htlc(int channel, long id) {
        return Optional.of(new Htlc(new ShortChannelId(channel), id, 1_000, 100));
    }

    /** Of a forward from channel 1 to channel 2. */
    private void tell(long id, What what) {
        live.next(new HtlcEvent(htlc(1, id), htlc(2, id), what, nowMs));
    }

    private Seen nextSecond() {
        nowMs += 1_000;
        return live.look();
    }

    @Test
    void tellsHowManyForwardsEndAndHowLongTheyTake() {
        for (int id = 0; id < 20; id++) {
            tell(id, new What.Offered());
        }
        for (int id = 0; id < 20; id++) {
            nowMs += 10;
            tell(id, id == 3 ? new What.Failed() : new What.Settled(Bytes32.ZEROES));
        }
        assertThat(live.look().seconds()).as("the second is not over").isEmpty();
        Seen seen = nextSecond();
        assertThat(seen.seconds()).containsExactly(new Ended(START_MS / 1000, 19, 1));
        assertThat(seen.halfMs()).isEqualTo(110);
        assertThat(seen.slowMs()).isEqualTo(200);
        assertThat(seen.refusals()).singleElement().satisfies(refusal ->
                assertThat(refusal.code()).isEqualTo(RefusalWords.FURTHER_ON));
        nowMs += LiveForwards.SECONDS * 1_000L;
        assertThat(live.look().seconds()).isEmpty();
    }

    @Test
    void aFailureThatBothChannelsTellIsOne() {
        tell(1, new What.Refused(0x1007));
        live.next(new HtlcEvent(htlc(1, 1), Optional.empty(), new What.Refused(0x1007), nowMs));
        assertThat(nextSecond().seconds()).containsExactly(new Ended(START_MS / 1000, 0, 1));
        assertThat(live.look().refusals()).hasSize(1);
    }

    @Test
    void whatAnotherChannelTakesHasNotFailed() {
        tell(1, new What.Refused(0x1007));
        tell(1, new What.Offered());
        assertThat(nextSecond().refusals()).isEmpty();
        assertThat(live.look().seconds()).containsExactly(new Ended(START_MS / 1000, 0, 0));
    }

    @Test
    void aProcessWhoseClockIsWrongSpoilsNothing() {
        live.next(new HtlcEvent(htlc(1, 1), htlc(2, 1), new What.Settled(Bytes32.ZEROES), nowMs + 3_600_000));
        live.next(new HtlcEvent(htlc(1, 2), htlc(2, 2), new What.Settled(Bytes32.ZEROES), nowMs - 3_600_000));
        assertThat(nextSecond().seconds()).containsExactly(new Ended(START_MS / 1000, 1, 0));
    }

    @Test
    void remembersOnlySoMuch() {
        for (int id = 0; id < 30_000; id++) {
            tell(id, new What.Offered());
            tell(id, new What.Failed());
        }
        assertThat(live.look().refusals()).hasSize(1_000);
    }

    @Test
    void listensOnlyWhileSomebodyLooks() {
        live.look();
        assertThat(listeners).isEqualTo(1);
        nowMs += 601_000;
        tell(1, new What.Failed());
        assertThat(listeners).isZero();
        tell(2, new What.Failed());
        assertThat(live.look().refusals()).isEmpty();
        assertThat(listeners).isEqualTo(1);
    }
}
