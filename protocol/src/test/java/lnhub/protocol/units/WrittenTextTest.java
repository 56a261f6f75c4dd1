package lnhub.protocol.units;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WrittenTextTest {

    @ParameterizedTest(name = "{1}")
    @CsvSource({"0000, NUL", "000A, line feed", "0009, tab", "001B, escape", "007F, delete", "0085, next line",
        "202E, right-to-left override", "200D, zero-width joiner", "D800, lone surrogate", "E000, private use",
        "FFFF, unassigned", "E0041, tag", "2028, line separator", "2029, paragraph separator"})
    void aForbiddenCharacterIsNamed(String hex, String name) {
        String text = "a🍵" + Character.toString(Integer.parseInt(hex, 16)) + "b";
        assertThatIllegalArgumentException().isThrownBy(() -> WrittenText.checked(text, 32))
                .withMessageContaining("character 3 is U+" + hex);
        assertThat(WrittenText.withoutForbidden(text)).isEqualTo("a🍵b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " two words ", "ナンセンス 1杯", "🍵⚡️", "שלום", "1\u00a0€"})
    void otherTextIsKept(String text) {
        assertThat(WrittenText.checked(text, 32)).isEqualTo(text);
    }

    @Test
    void theLengthIsInBytes() {
        assertThat(WrittenText.checked("üü", 4)).isEqualTo("üü");
        assertThatIllegalArgumentException().isThrownBy(() -> WrittenText.checked("üü", 3))
                .withMessage("it takes 4 bytes, at most 3 fit");
    }
}
