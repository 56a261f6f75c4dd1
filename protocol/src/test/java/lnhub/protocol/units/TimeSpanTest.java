package lnhub.protocol.units;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeSpanTest {
    @ParameterizedTest
    @CsvSource({"24h, PT24H", "1h30m, PT1H30M", "1.5h, PT1H30M", "90 days, P90D", "1 Week, P7D", "1m, PT1M",
        "1M, P30DT10H33M36S", "1y, P365DT6H", "' 2 hours 5 min ', PT2H5M"})
    void isReadAsLndAndPeopleWriteIt(String text, Duration expected) {
        assertThat(TimeSpan.parse(text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"'', no length of time", "30, no length of time", "-1d, no length of time", "1d 2, no length of time",
        "2000y, no length of time", "3 fortnights, no unit"})
    void isRefusedWithItsCause(String text, String cause) {
        assertThatThrownBy(() -> TimeSpan.parse(text)).hasMessageContaining(cause);
    }
}
