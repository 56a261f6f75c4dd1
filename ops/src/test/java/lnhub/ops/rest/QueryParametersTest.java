package lnhub.ops.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import java.util.List;
import lnhub.ops.lnrpc.ChanInfoRequest;
import lnhub.ops.lnrpc.EstimateFeeRequest;
import lnhub.ops.lnrpc.QueryRoutesRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parameters in the path and the query, as lnd's gateway takes them. */
class QueryParametersTest {
    private static Message set(String request, String name, String value) {
        Message.Builder message = switch (request) {
            case "fee" -> EstimateFeeRequest.newBuilder();
            case "routes" -> QueryRoutesRequest.newBuilder();
            default -> ChanInfoRequest.newBuilder();
        };
        RequestFields.set(message, name, List.of(value));
        return message.build();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        fee    | AddrToAmount[bcrt1q]       | 5000    | AddrToAmount { key: "bcrt1q" value: 5000 }
        routes | dest_custom_records[65537] | aGk=    | dest_custom_records { key: 65537 value: "hi" }
        routes | destCustomRecords[65537]   | aGk=    | dest_custom_records { key: 65537 value: "hi" }
        routes | outgoing_chan_ids[]        | 0:1:2   | outgoing_chan_ids: 65538
        edge   | chan_id                    | 112x3x0 | chan_id: 123145302507520
        edge   | unknown[key]               | 1       | ''
        """)
    void aParameterSetsItsField(String request, String name, String value, String fields) {
        assertThat(TextFormat.printer().emittingSingleLine(true).printToString(set(request, name, value)).strip())
                .isEqualTo(fields);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fee    | AddrToAmount           | 5000  | AddrToAmount[KEY]=VALUE
        fee    | AddrToAmount[bcrt1q]   | 0.5   | value cannot be
        fee    | target_conf[a]         | 6     | is no map
        routes | dest_custom_records[a] | aGk=  | key cannot be
        edge   | chan_id                | 112x3 | chan_id cannot be
        """)
    void noneIsDroppedSilently(String request, String name, String value, String why) {
        assertThatThrownBy(() -> set(request, name, value)).hasMessageContaining(why);
    }
}
