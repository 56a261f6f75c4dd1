package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedPeriodTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 3, 31);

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
            -1w                  | 2026-03-24 | 2026-03-24
            """)
    void isReadAsPeopleWriteIt(String typed, LocalDate first, LocalDate last) {
        assertThat(TypedPeriod.parse(typed, TODAY)).isEqualTo(new TypedPeriod(first, last));
    }

    @ParameterizedTest
    @CsvSource({"3/4/2026, can be two days", "2026-02-30, is no date", "March, is no date", "1.3.26, is no date",
        "'', is no date", "-, is no date", "2026-03-01 14:00, is no date"})
    void isRefusedWithItsCause(String typed, String cause) {
        assertThatThrownBy(() -> TypedPeriod.parse(typed, TODAY)).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(cause);
    }
}
