package lnhub.routing.jamming;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What earns and what costs reputation. */
class ReputationTest {
    @ParameterizedTest
    @CsvSource({"1100, 0, 1100", "1100, 90, 1100", "1100, 91, 0", "-5, 1, 0"})
    void onlyAQuickForwardEarnsItsFee(long feeMsat, int seconds, long earnedMsat) {
        assertThat(Reputation.earnedMsat(feeMsat, Duration.ofSeconds(seconds))).isEqualTo(earnedMsat);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "the fee, 5000, 90000, 90000, 5000",
        "a satoshi where forwards are free, 0, 90000, 90000, 1000",
        "no more than the one has, 5000, 300, 90000, 300",
        "nothing beside a new peer, 5000, 90000, 0, 0"})
    void holdingCosts(String name, long feeMsat, long oneMsat, long otherMsat, long costMsat) {
        assertThat(Reputation.holdingCostMsat(feeMsat, oneMsat, otherMsat)).isEqualTo(costMsat);
    }
}
