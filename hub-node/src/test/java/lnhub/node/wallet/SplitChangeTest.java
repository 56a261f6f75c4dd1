package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Each channel that ends needs a confirmed coin of its own, and all may end at the same height. */
class SplitChangeTest {
    @Test
    void aReserveForAHundredChannelsIsAHundredCoins() {
        // A hundred of the smallest UTXOs, at 1 sat/vB: 99 parts and the change.
        assertThat(SplitChange.parts(20_000_000, LongStream.empty(), 6_000_000, 253)).hasSizeGreaterThanOrEqualTo(99);
    }
}
