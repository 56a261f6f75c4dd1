package lnhub.ops.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import lnhub.ops.lnrpc.BakeMacaroonRequest;
import lnhub.ops.lnrpc.ForwardingHistoryRequest;
import lnhub.ops.lnrpc.ListInvoiceRequest;
import lnhub.ops.lnrpc.ListMacaroonIDsRequest;
import lnhub.ops.lnrpc.MacaroonPermission;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Unsigned numbers of requests that are negative in Java. */
class UnsignedNumbersTest extends ApiFixture {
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
    void theRefusalHasTheNumberThatWasSent(String method, String request, String number) throws IOException {
        assertRefused(UnknownMethods.SERVICES.stream().flatMap(service -> service.getMethods().stream())
                .filter(each -> each.getFullMethodName().equals(method)).findFirst().orElseThrow(),
                request.formatted(number), "is too large, got " + number);
    }

    private <Q, A> void assertRefused(MethodDescriptor<Q, A> method, String text, String why) throws IOException {
        var marshaller = (MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller();
        Message.Builder builder = ((Message) marshaller.getMessagePrototype()).newBuilderForType();
        TextFormat.merge(text, builder);
        Q request = marshaller.getMessageClass().cast(builder.build());
        assertStatus(() -> ClientCalls.blockingServerStreamingCall(channel,
                method.toBuilder().setType(MethodType.SERVER_STREAMING).build(),
                CallOptions.DEFAULT.withDeadlineAfter(1, TimeUnit.MINUTES), request).hasNext(),
                Status.Code.INVALID_ARGUMENT, why);
    }

    @Test
    void idsAndLimitsMayUseTheWholeRange() {
        lightning.bakeMacaroon(BakeMacaroonRequest.newBuilder().setRootKeyId(-1)
                .addPermissions(MacaroonPermission.newBuilder().setEntity("info").setAction("read")).build());
        assertThat(lightning.listMacaroonIDs(ListMacaroonIDsRequest.getDefaultInstance()).getRootKeyIdsList())
                .contains(-1L);
        assertThat(lightning.listInvoices(ListInvoiceRequest.newBuilder().setNumMaxInvoices(-1).setIndexOffset(-1)
                .setReversed(true).build()).getInvoicesList()).isNotEmpty();
        assertThat(lightning.forwardingHistory(ForwardingHistoryRequest.newBuilder().setNumMaxEvents(-1)
                .addIncomingChanIds(-1).build()).getForwardingEventsList()).isNotEmpty();
    }
}
