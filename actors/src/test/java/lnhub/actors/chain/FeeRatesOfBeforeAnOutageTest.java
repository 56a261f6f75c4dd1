package lnhub.actors.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Test;

/** A commitment's rate is lowered only by current estimates: LDK closes at once for one below its own minimum. */
class FeeRatesOfBeforeAnOutageTest {
    private static final FeeRates CALM = new FeeRates(new TreeMap<>(Map.of(2, 300)), 253);

    private Instant now = Instant.ofEpochSecond(1_700_000_000);
    private final ChainView view =
            new ChainView(new Tip(800_000, Bytes32.ZEROES), CALM, () -> now, Duration.ofHours(1));

    @Test
    void areNotCurrentWhenPeersAreBackBeforeTheBlocks() {
        view.upToDate(true);
        now = now.plus(Duration.ofHours(10));
        assertThat(view.areCurrent()).isFalse();
    }

    @Test
    void norAreThoseOfABitcoindThatStillCatchesUp() {
        view.unheard().upToDate(false);
        view.feeRates(CALM);
        assertThat(view.areCurrent()).isFalse();
        view.upToDate(true);
        view.feeRates(CALM);
        assertThat(view.areCurrent()).isTrue();
    }
}
