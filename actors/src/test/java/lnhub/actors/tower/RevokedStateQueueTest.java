package lnhub.actors.tower;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.tower.RevokedState;
import lnhub.protocol.transactions.CommitmentSpec;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

class RevokedStateQueueTest {
    private final RevokedStateQueue queue = new RevokedStateQueue(8);

    private static RevokedState state(long peerSat) {
        return state(1, peerSat);
    }

    private static RevokedState state(int channel, long peerSat) {
        return new RevokedState(TestStates.params(channel), TestStates.output(channel), 0,
                new CommitmentSpec(peerSat * 1000, 0, 253, List.of()), Bytes32.ZEROES);
    }

    @Test
    void whenFullTheChannelWithMostStatesLoses() {
        queue.add(state(2, 1), false);
        LongStream.of(700, 900, 800).forEach(sat -> queue.add(state(1, sat), false));

        RevokedStateQueue.Batch batch = queue.takeAll();
        assertThat(batch.entries()).extracting(entry -> entry.state().peerSat()).containsExactlyInAnyOrder(1L, 900L);
        assertThat(batch.dropped()).isEqualTo(2);
    }

    @Test
    void whenFullItDropsReplayedStatesAndThenThoseInWhichThePeerHasLeast() {
        queue.add(state(900), true);
        LongStream.of(20, 10, 30).forEach(sat -> queue.add(state(sat), false));

        RevokedStateQueue.Batch batch = queue.takeAll();
        assertThat(batch.entries()).extracting(entry -> entry.state().peerSat()).containsExactlyInAnyOrder(20L, 30L);
        assertThat(batch.dropped()).isEqualTo(1);
        assertThat(queue.takeAll()).isEqualTo(new RevokedStateQueue.Batch(List.of(), 0));
    }
}
