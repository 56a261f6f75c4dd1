package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** What peers and payees write reaches the terminal without control and direction characters. */
class TextOfOthersTest {

    /** Prints its text in each way that verbs have. */
    @Command(name = "echo")
    private static final class Echo extends LocalVerb {
        private final String text;

        Echo(String text) {
            this.text = text;
        }

        @Override
        public Integer call() {
            progress(text);
            line("%s", text);
            return print(Map.of("description", text));
        }
    }

    @ParameterizedTest
    @CsvSource({"202e, \\u202e", "2066, \\u2066", "200f, \\u200f", "61c, \\u061c", "1b, \\u001b", "9b, \\u009b",
        "2028, \\u2028", "e0041, \\udb40\\udc41", "e4, \u00e4", "1f375, \ud83c\udf75"})
    void isEscapedInPromptsTablesAndJson(String codePoint, String shown) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        new CommandLine(new Echo("a" + Character.toString(Integer.parseInt(codePoint, 16)) + "b"))
                .setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)).execute();

        String text = "a" + shown + "b";
        assertThat(err.toString().lines()).containsExactly(text);
        assertThat(out.toString().lines()).containsExactly(text, "{", "    \"description\": \"" + text + "\"", "}");
    }
}
