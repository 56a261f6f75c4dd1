package lnhub.load.flood;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PairTest {
    /** A drill would not see it where only some pairs of channels do not reach each other. */
    @ParameterizedTest
    @CsvSource({"6, 6", "12, 13", "5, 1", "1, 4"})
    void inTurnEverybodyPaysEverybodyOnceBeforeAnybodyDoesAgain(int senders, int receivers) {
        assertThat(LongStream.range(0, 2L * senders * receivers).mapToObj(n -> Pair.inTurn(n, senders, receivers)))
                .doesNotHaveDuplicates().allMatch(pair -> pair.sender() < senders && pair.receiver() < receivers);
    }

    @Test
    void nobodyIsLeftOutOfARound() {
        for (long first = 0; first < 120; first += 6) {
            List<Pair> round = LongStream.range(first, first + 6).mapToObj(n -> Pair.inTurn(n, 6, 6)).toList();
            assertThat(round).extracting(Pair::sender).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5);
            assertThat(round).extracting(Pair::receiver).containsExactlyInAnyOrder(0, 1, 2, 3, 4, 5);
        }
    }
}
