package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedPeriodTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 3, 31);
    private static final Instant NOW = Instant.parse("2026-03-31T12:00:00Z");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-01           | 2026-03-01 | 2026-03-01
            2026/3/1             | 2026-03-01 | 2026-03-01
            20260301             | 2026-03-01 | 2026-03-01
            2026-03-01T00:00:00Z | 2026-03-01 | 2026-03-01
            1.3.2026             | 2026-03-01 | 2026-03-01
            1st of March 2026    | 2026-03-01 | 2026-03-01
            Mar 1, 2026          | 2026-03-01 | 2026-03-01
            3/25/2026            | 2026-03-25 | 2026-03-25
            25/3/2026            | 2026-03-25 | 2026-03-25
            2024-02              | 2024-02-01 | 2024-02-29
            February 2026        | 2026-02-01 | 2026-02-28
            2025                 | 2025-01-01 | 2025-12-31
            Yesterday            | 2026-03-30 | 2026-03-30
            30 days ago          | 2026-03-01 | 2026-03-01
            2026-03-01 00:00     | 2026-03-01 | 2026-03-01
            2026\u201303\u201301 | 2026-03-01 | 2026-03-01
            3/3/2026             | 2026-03-03 | 2026-03-03
            1. Sept. 2025        | 2025-09-01 | 2025-09-01
            1-May-2025           | 2025-05-01 | 2025-05-01
            2026 march 1         | 2026-03-01 | 2026-03-01
            03/2026              | 2026-03-01 | 2026-03-31
            -1w                  | 2026-03-24 | 2026-03-24
            """)
    void isReadAsPeopleWriteIt(String typed, LocalDate first, LocalDate last) {
        assertThat(TypedPeriod.parse(typed, TODAY)).isEqualTo(new TypedPeriod(first, last));
    }

    @ParameterizedTest
    @CsvSource({"3/4/2026, can be two days", "2026-02-30, is no date", "March, is no date", "1.3.26, is no date",
        "'', is no date", "-, is no date", "2026-13, is no date", "202603, is no date",
        "2026-03-01 14:00, whole and in UTC", "2026-03-01T00:00:00+02:00, whole and in UTC",
        "2026-03-01 CET, whole and in UTC", "1 March 2026 9am, whole and in UTC", "today 09:30, whole and in UTC"})
    void isRefusedWithItsCause(String typed, String cause) {
        assertThatThrownBy(() -> TypedPeriod.parse(typed, TODAY)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1772323200                | 2026-03-01T00:00:00Z | 2026-03-01T00:00:00Z
            0                         | 1970-01-01T00:00:00Z | 1970-01-01T00:00:00Z
            1                         | 1970-01-01T00:00:01Z | 1970-01-01T00:00:01Z
            -100y                     | 1970-01-01T00:00:01Z | 1970-01-01T00:00:01Z
            -90m                      | 2026-03-31T10:30:00Z | 2026-03-31T10:30:00Z
            -2d                       | 2026-03-29T12:00:00Z | 2026-03-29T12:00:00Z
            2026-03-01                | 2026-03-01T00:00:00Z | 2026-03-01T23:59:59Z
            February 2026             | 2026-02-01T00:00:00Z | 2026-02-28T23:59:59Z
            2 days ago                | 2026-03-29T00:00:00Z | 2026-03-29T23:59:59Z
            2026-03-01 09:30          | 2026-03-01T09:30:00Z | 2026-03-01T09:30:00Z
            2026-03-01T00:00:00+02:00 | 2026-02-28T22:00:00Z | 2026-02-28T22:00:00Z
            """)
    void aTimeIsReadAsAStartAndAsAnEnd(String typed, Instant start, Instant end) {
        assertThat(TypedPeriod.seconds(typed, NOW, false)).isEqualTo(start.getEpochSecond());
        assertThat(TypedPeriod.seconds(typed, NOW, true)).isEqualTo(end.getEpochSecond());
    }

    @ParameterizedTest
    @CsvSource({"20261231, no plausible time", "2026, no plausible time", "30, no plausible time",
        "1772323200000, no plausible time", "3/4/2026, can be two days", "soon, is no date"})
    void aTimeIsRefusedWithItsCause(String typed, String cause) {
        assertThatThrownBy(() -> TypedPeriod.seconds(typed, NOW, false)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }
}
