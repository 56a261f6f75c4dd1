package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code hub fees}. */
class FeeVerbsTest extends VerbsFixture {
    private static final String DECISION = """
            { at_ms: 1700000000000 applied: true margin_ppm: 400 premium_ppm: 120
              rules { title: 'balance running low' explanation: 'the balance is low' } rules { title: 'largest HTLC' }
              before { fee_rate_ppm: 400 } after { fee_rate_ppm: 520 }
              inputs { capacity_msat: 1000000000 balance_msat: 200000000 days_left: 2 others_ppm: 300
                       present { in_msat: 10000000 out_msat: 110000000 } }
              result { until_ms: 1700172800000 forwards: 3 out_msat: 50000000 fee_msat: 29000 } }""";
    private static final String CHANNEL = """
            { chan_id: 113249697726465 peer_alias: 'peer' control: ENGINE capacity_msat: 100 balance_msat: 15
              policy { fee_rate_ppm: 520 inbound_fee_rate_ppm: -120 max_htlc_msat: 250000000 }
              last_decision %s }""".formatted(DECISION);

    @BeforeEach
    void haveOneChannel() {
        respond("""
                ListFees channels %1$s; ExplainFees channel %1$s decisions %2$s; PinFees channels %1$s;
                UnpinFees channels %1$s; UndoFeeDecision channels %1$s""".formatted(CHANNEL, DECISION));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fees                       | ListFees
            fees list                  | ListFees
            fees explain 103x1x1       | ExplainFees chan_id: 113249697726465
            fees pin 103:1:1           | PinFees chan_id: 113249697726465
            fees pin --all             | PinFees all: true
            fees unpin 113249697726465 | UnpinFees chan_id: 113249697726465
            fees unpin --all           | UnpinFees all: true
            fees undo 103x1x1          | UndoFeeDecision chan_id: 113249697726465
            """)
    void eachAsksTheNodeAndPrintsTextOrJson(String line, String request) throws Exception {
        assertSends(line, request);
        assertThat(out.toString()).containsPattern("103x1x1 +peer +engine +15 % +520 +-120 +250,000 "
                + " 2023-11-14 22:13 set 400 -> 520 ppm \\(balance running low, largest HTLC\\)");

        assertThat(json((line + " --json").split(" ")).findValue("policy").get("fee_rate_ppm").asLong())
                .isEqualTo(520);
    }

    @ParameterizedTest
    @CsvSource({"fees pin, either a channel's id or --all", "fees unpin 103x1x1 --all, either a channel's id or --all",
        "fees explain, CHAN_ID", "fees undo x, CHAN_ID", "fees --json pin --all, put the options after \"pin\""})
    void refuses(String line, String cause) {
        assertUsageError(line, cause);
    }

    @Test
    void anExplanationHasRulesInputsAndResult() {
        run("fees", "explain", "103x1x1");
        assertThat(out.toString()).contains("the balance is low", "margin 400 + premium 120 ppm",
                "200,000 of 1,000,000 sat with this peer, which would last 2.0 days", "110,000 out, 10,000 in",
                "others ask 300 ppm", "3 forwards of 50,000 sat earned 29 sat until 2023-11-16 22:13");
    }

    @Test
    void theListShowsRebalancingAndTakesAnAliasForText() {
        respond("""
                ListFees mode: 'auto' floor_ppm: 10 ceiling_ppm: 5000 channels { peer_alias: 'a\\033[2J\\n%s' }
                rebalance: true rebalance_budget_msat: 10000000 rebalance_spent_msat: 12000 rebalances {
                    pub_key: '0322' amount_msat: 100000000 fee_limit_msat: 25000 status: SUCCEEDED fee_msat: 12000 }
                """);

        run("fees");

        assertThat(out.toString()).contains("mode auto, 10 to 5000 ppm", " a?[2J?%s ",
                "has used 12 of 10,000 sat in 24 hours", "100,000 sat to 0322", "for at most 25 sat: paid 12 sat");
    }
}
