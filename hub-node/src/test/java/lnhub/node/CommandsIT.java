package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Flags that the command line passes on and the node decides about. Alice reaches bob through a hub. */
@Tag("ci")
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class CommandsIT {
    private TestNetwork network;
    private HubBetween nodes;
    private Cli alice;

    @BeforeAll
    void open(@TempDir Path folder) throws IOException {
        network = new TestNetwork(folder);
        nodes = HubBetween.start(network);
        nodes.openChannels(network);
        alice = new Cli(nodes.alice());
        new Cli(nodes.hub()).ask("updatechanpolicy 50051 0 80");
        Await.until("alice to know the hub's fee", () -> run("queryroutes BOB 5 --fee_limit 100").out()
                .contains("\"total_fees_msat\": \"50051\""));
    }

    @AfterAll
    void close() {
        network.close();
    }

    private Cli.Result run(String line) {
        return alice.run(line.replace("BOB", nodes.bob().nodeId().toHex()).replace("HUB", nodes.hub().nodeId().toHex())
                .replace("ZEROES", "00".repeat(32)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            queryroutes BOB 1000 --fee_limit_percent 101    | percent must be 0 to 100
            openchannel HUB 100000 --channel_type tweakless | ANCHORS or left out, got STATIC_REMOTE_KEY
            openchannel HUB 100000 --channel_type taproot   | got TAPROOT: the node opens no others
            openchannel HUB 100000 --channel_type zero-fee  | zero-fee-commitments is off
            openchannel HUB 100000 --min_htlc_msat 1000001  | must be 1 to 1000000, and is 1000001
            setmccfg --apriorihalflife 2h                   | half_life_seconds must be 3600, got 7200
            setmccfg --estimator bimodal                    | model must be APRIORI
            updatechanpolicy 0 0 80 --chan_point ZEROES:1   | no open channel has this funding output
            deletefwdhistory -f --age soon                  | delete_before_duration
            debuglevel loud                                 | the level must be
            lookupinvoice ZEROES                            | (NOT_FOUND)
            """)
    void aRefusalIsPrintedWithItsCause(String line, String cause) {
        Cli.Result result = run(line);
        assertThat(result.status()).as(result.toString()).isEqualTo(1);
        assertThat(result.out() + result.err()).contains(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            setmccfg --estimator apriori --apriorihalflife 1h --apriorihopprob 0.6 --pmtnr 5000 | {}
            deletefwdhistory -f --age -30d          | "events_deleted": "0"
            deletefwdhistory -f --before 2025-12-31 | "events_deleted": "0"
            books --from 2025-03 --to 2025-04       | 2025-03-01 to 2025-04-30
            debuglevel --show                       | peer
            """)
    void isAccepted(String line, String printed) {
        Cli.Result result = run(line);
        assertThat(result.status()).as(result.toString()).isZero();
        assertThat(result.out()).contains(printed);
    }

    /** The route costs 50,051 msat. The default limit is the amount up to 1,000 sat, and 5 % above. */
    @ParameterizedTest
    @CsvSource({"1000, true", "1001, false", "1002, true", "1668 --fee_limit_percent 3, false",
        "1669 --fee_limit_percent 3, true"})
    void aRouteStaysWithinItsFeeLimit(String arguments, boolean found) {
        Cli.Result result = run("queryroutes BOB " + arguments);
        assertThat(result.status()).as(result.toString()).isEqualTo(found ? 0 : 1);
    }

    @ParameterizedTest
    @CsvSource({"0.5, 500000", "0.0001, 100", "0.0000001, 0"})
    void aFeeRateIsRoundedToMillionths(String rate, long ppm) {
        alice.ask("updatechanpolicy 0 " + rate + " 80 --inbound_base_fee_msat -7 --inbound_fee_rate_ppm -8");
        JsonNode fees = alice.ask("feereport").at("/channel_fees/0");
        assertThat(fees.path("fee_per_mil").asLong()).isEqualTo(ppm);
        assertThat(fees.path("fee_rate").asDouble()).isEqualTo(ppm / 1e6);
        assertThat(fees.path("inbound_base_fee_msat").asInt()).isEqualTo(-7);
        assertThat(fees.path("inbound_fee_per_mil").asInt()).isEqualTo(-8);
    }

    @Test
    void aChannelIsPinnedAndUnpinned() {
        String id = alice.ask("listchannels").at("/channels/0/scid_str").asText();
        assertThat(run("fees pin " + id).out()).containsPattern(id + " .* pinned");
        assertThat(run("fees explain " + id).out()).containsPattern(id + " .* pinned").contains("no decision");
        assertThat(run("fees undo " + id).err()).contains("the fee engine has not changed " + id);
        assertThat(run("fees unpin --all").out()).containsPattern(id + " .* engine");
    }
}
