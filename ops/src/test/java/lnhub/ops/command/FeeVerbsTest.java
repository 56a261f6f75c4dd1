package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hub fees}. */
class FeeVerbsTest extends VerbsFixture {

    @ParameterizedTest
    @CsvSource({"fees, fees", "fees list, fees", "fees explain 103x1x1, explain 103x1x1",
        "fees pin 103:1:1, pin 103x1x1", "fees pin --all, pin all", "fees unpin 113249697726465, unpin 103x1x1",
        "fees unpin --all, unpin all", "fees undo 103x1x1, undo 103x1x1"})
    void eachAsksTheNodeAndPrintsTextOrJson(String typed, String asked) throws Exception {
        assertThat(run(typed.split(" "))).isZero();
        assertThat(node.asked).containsExactly(asked);
        assertThat(out.toString()).containsPattern("103x1x1 +peer +engine +15 % +520 +-120 +250,000 "
                + " 2023-11-14 22:13 set 400 -> 520 ppm \\(scarce, valve\\)");

        assertThat(json((typed + " --json").split(" ")).findValue("policy").get("fee_rate_ppm").asLong())
                .isEqualTo(520);
    }

    @ParameterizedTest
    @CsvSource({"fees pin, either a channel's id or --all", "fees unpin 103x1x1 --all, either a channel's id or --all",
        "fees explain, CHAN_ID", "fees undo x, CHAN_ID", "fees --json pin --all, put the options after \"pin\""})
    void aWrongCommandLineAsksNothing(String typed, String cause) {
        assertThat(run(typed.split(" "))).isEqualTo(2);
        assertThat(err.toString()).contains(cause);
        assertThat(node.asked).isEmpty();
    }

    @Test
    void anExplanationHasRulesInputsAndResult() throws Exception {
        run("fees", "explain", "103x1x1");
        assertThat(out.toString()).contains("would last under three days", "margin 400 + premium 120 ppm",
                "200,000 of 1,000,000 sat with this peer, which would last 2.0 days", "110,000 out, 10,000 in",
                "others ask 300 ppm", "3 forwards of 50,000 sat earned 29 sat until 2023-11-16 22:13");

        JsonNode decision = json("fees", "explain", "103x1x1", "--json").get("decisions").get(0);
        assertThat(decision.at("/rules/0/name").asText()).isEqualTo("SCARCE");
        assertThat(decision.at("/inputs/days_left").asDouble()).isEqualTo(2);
        assertThat(decision.at("/result/fee_msat").asLong()).isEqualTo(29_000);
    }

    @Test
    void theListShowsRebalancingAndTakesAnAliasForText() {
        node.peerAlias = "a\u001b[2J\n%s";

        run("fees");

        assertThat(out.toString()).contains("mode auto, 10 to 5000 ppm", " a?[2J?%s ",
                "has used 12 of 10,000 sat in 24 hours", "100,000 sat to 0322", "for at most 25 sat: paid 12 sat");
    }
}
