package lnhub.ops.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import lnhub.ops.lnrpc.Invoice;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Command lines as operators type and paste them. */
class TypedArgumentsTest extends VerbsFixture {
    @ParameterizedTest
    @ValueSource(strings = {"@FILE", "@@FILE", " two words\n"})
    void aMemoIsTakenAsItIs(String typed) throws Exception {
        String memo = typed.replace("FILE", Files.writeString(folder.resolve("alice"), "contents").toString());
        json("addinvoice", "--memo", memo, "--amt", " 5\r", "--description_hash", "ab".repeat(32) + "\r\n");
        assertThat(sent(Invoice.class)).isEqualTo(Invoice.newBuilder().setMemo(memo).setValue(5)
                .setDescriptionHash(ByteString.fromHex("ab".repeat(32))).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"123145302507520", "112x3x0", "112:3:0", " 112X3X0\r\n"})
    void aChannelIdIsTakenInEachForm(String id) throws Exception {
        json("fwdinghistory", "0", "--incoming_chan_ids", id + "," + id);
        assertSent("ForwardingHistory peer_alias_lookup: true incoming_chan_ids: [123145302507520, 123145302507520]");
        json("queryroutes", "02aa", "5", "--outgoing_chan_id", id);
        assertSent("QueryRoutes pub_key: '02aa' amt: 5 outgoing_chan_ids: 123145302507520");
        json("getchaninfo", id);
        assertSent("GetChanInfo chan_id: 123145302507520");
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
}
