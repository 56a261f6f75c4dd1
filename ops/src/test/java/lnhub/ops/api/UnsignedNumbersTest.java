package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import java.io.IOException;
import lnhub.ops.lnrpc.BakeMacaroonRequest;
import lnhub.ops.lnrpc.ListMacaroonIDsRequest;
import lnhub.ops.lnrpc.MacaroonPermission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unsigned numbers of requests that are negative in Java. */
class UnsignedNumbersTest extends TransportFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lnrpc.Lightning/SendCoins           | sat_per_vbyte: %s                       | 18446744073709551615
        lnrpc.Lightning/UpdateChannelPolicy | max_htlc_msat: %s                       | 9223372036854775808
        lnrpc.Lightning/SubscribeInvoices   | add_index: %s                           | 18446744073709551615
        lnrpc.Lightning/BatchOpenChannel    | channels { base_fee: %s }               | 18446744073709551614
        walletrpc.WalletKit/FundPsbt        | raw { outputs { key: "a" value: %s } }  | 18446744073709551615
        walletrpc.WalletKit/FundPsbt        | target_conf: %s                         | 4294967295
        hubrpc.Offers/ListOffers            | index_offset: %s                        | 18446744073709551615
        """)
    void theRefusalHasTheNumberThatWasSent(String rpc, String request, String number) throws IOException {
        Received sent = Received.of(rpc, request.formatted(number));
        assertStatus(() -> call(channel, method(rpc), sent.request()), Status.Code.INVALID_ARGUMENT,
                "is too large, got " + number);
        assertThat(received).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lnrpc.Lightning/ListInvoices      | num_max_invoices: 0xffffffffffffffff index_offset: 0xffffffffffffffff
        lnrpc.Lightning/ForwardingHistory | num_max_events: 0xffffffff incoming_chan_ids: 0xffffffffffffffff
        """)
    void idsAndLimitsMayUseTheWholeRange(String rpc, String request) throws IOException {
        Received sent = Received.of(rpc, request);
        call(channel, method(rpc), sent.request());
        assertThat(received).containsExactly(sent);
    }

    @Test
    void aRootKeyIdMayUseTheWholeRange() {
        lightning.bakeMacaroon(BakeMacaroonRequest.newBuilder().setRootKeyId(-1)
                .addPermissions(MacaroonPermission.newBuilder().setEntity("info").setAction("read")).build());
        assertThat(lightning.listMacaroonIDs(ListMacaroonIDsRequest.getDefaultInstance()).getRootKeyIdsList())
                .contains(-1L);
    }
}
