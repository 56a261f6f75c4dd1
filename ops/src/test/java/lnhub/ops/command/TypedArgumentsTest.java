package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import lnhub.actors.api.NodeApi;
import lnhub.ops.FakeNode;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Command lines as operators type and paste them. */
class TypedArgumentsTest extends VerbsFixture {
    private <T> T asked(Class<T> type) {
        return node.asked.stream().filter(type::isInstance).map(type::cast).toList().getLast();
    }

    @ParameterizedTest
    @ValueSource(strings = {"@FILE", "@@FILE", " two words\n"})
    void aMemoIsTakenAsItIs(String typed) throws Exception {
        String memo = typed.replace("FILE", Files.writeString(folder.resolve("alice"), "contents").toString());
        json("addinvoice", "--memo", memo, "--amt", " 5\r", "--description_hash", "ab".repeat(32) + "\r\n");
        NodeApi.AddInvoice invoice = asked(NodeApi.AddInvoice.class);
        assertThat(invoice.description()).isEqualTo(memo);
        assertThat(invoice.amountMsat()).isEqualTo(5_000);
        assertThat(invoice.descriptionHash()).contains(Bytes32.fromHex("ab".repeat(32)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"123145302507520", "112x3x0", "112:3:0", " 112X3X0\r\n"})
    void aChannelIdIsTakenInEachForm(String id) throws Exception {
        json("fwdinghistory", "--incoming_chan_ids", id + "," + id);
        assertThat(asked(NodeApi.ForwardingQuery.class).incoming()).containsExactly(ShortChannelId.of(112, 3, 0));
        json("queryroutes", FakeNode.PEER.toHex(), "5", "--outgoing_chan_id", id);
        assertThat(asked(NodeApi.QueryRoutes.class).wishes().toString()).contains("112x3x0");
    }

    @Test
    void aChannelIsFoundByTheIdThatItsListShows() throws Exception {
        JsonNode channel = json("listchannels").at("/channels/0");
        assertThat(channel.path("scid_str").asText()).isEqualTo(FakeNode.SCID.toString());
        assertThat(json("getchaninfo", channel.path("scid_str").asText()).path("channel_id"))
                .isEqualTo(channel.path("chan_id"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--rpcserver=127.0.0.1:PORT --lnddir FOLDER getinfo", "--data-folder FOLDER getinfo",
        "-n regtest --rpcserver 127.0.0.1:PORT getinfo --data-folder=FOLDER", "getinfo --data-folder FOLDER",
        "--data-folder=FOLDER wallet listleases"})
    void theNodeIsNamedBeforeOrAfterTheVerb(String line) throws IOException {
        String port = Integer.toString(server.address().getPort());
        Files.writeString(folder.resolve("node.json"), "{\"rpc\":\"0.0.0.0:" + (line.contains("PORT") ? "1" : port)
                + "\",\"pid\":7}");
        assertThat(plain(Arrays.stream(line.split(" "))
                .map(word -> word.replace("PORT", port).replace("FOLDER", folder.toString())).toArray(String[]::new)))
                .as(err.toString()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"100, true", "0.5, true", "0.0000001, true", "0.0001, false", "0, false"})
    void anUnlikelyFeeRateGetsAWarning(String rate, boolean warned) {
        run("updatechanpolicy", "--base_fee_msat", "0", "--time_lock_delta", "80", "--fee_rate", rate);
        assertThat(asked(NodeApi.PolicyUpdate.class).feeProportionalMillionths())
                .isEqualTo(Math.round(Double.parseDouble(rate) * 1e6));
        assertThat(err.toString().contains("--fee_rate_ppm")).isEqualTo(warned);
    }

    @ParameterizedTest
    @CsvSource({"1000, 1000000", "1001, 50050", "100000, 5000000"})
    void aRouteMayCostFivePercentUnlessALimitIsNamed(String sat, long limitMsat) throws Exception {
        json("queryroutes", FakeNode.PEER.toHex(), sat);
        assertThat(asked(NodeApi.QueryRoutes.class).feeLimitMsat()).isEqualTo(limitMsat);
    }

    @ParameterizedTest
    @CsvSource({"--show, 0, api peer", "--level=debug, 0, peer=debug", "loud, 1, the level must be"})
    void theLevelOfTheLogIsChanged(String argument, int status, String answer) {
        assertThat(run("debuglevel", argument)).isEqualTo(status);
        assertThat(out.toString() + err).contains(answer);
    }
}
