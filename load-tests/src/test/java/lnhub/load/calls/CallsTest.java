package lnhub.load.calls;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.load.report.CallsReport;
import lnhub.load.report.CallsReport.Age;
import lnhub.load.report.CallsReport.Key;
import lnhub.load.report.CallsReport.Row;
import lnhub.load.report.CallsReport.Timing;
import lnhub.load.report.CallsReport.Via;
import lnhub.ops.api.UnknownMethods;
import org.assertj.core.groups.Tuple;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of calls, how one is sent by REST, and the report. */
class CallsTest {
    /** Streams that wait for news. */
    private static final String WAITS = "Subscribe.*|Register.*|ChannelAcceptor|HtlcInterceptor|TrackPayments";
    /** Each needs a state that a node which is timed does not have, or a second program, or would spoil the node. */
    private static final String NEEDS_MORE = ".*Tower.*|TerminateSession|MuSig2.*|.*Splice.*|Bump.*|.*Offers?"
            + "|FetchInvoice|(Sign|Finalize)Psbt|SignOutputRaw|FundingStateStep|SettleInvoice|SendToRouteV2"
            + "|(Publish|Remove)Transaction|RestoreChannelBackups|AbandonChannel|CloseTrustingImport|MarkImport"
            + "|.*ConnectPeer|DisconnectPeer|StopDaemon|CommitVersion|RotateMacaroons|DeleteMacaroonID|ReleaseOutput"
            + "|DeleteForwardingHistory|UpdateChanStatus|UpdateNodeAnnouncement|XImportMissionControl|UndoFeeDecision"
            + "|(Unp|P)inFees";
    /** A setting in memory, or the work of a call that is timed. */
    private static final String NO_OWN_WORK = "DebugLevel|.etRejectHtlc|SetMissionControlConfig|Stats|Policy"
            + "|OpenChannel|SendCoins|SendMany|SendOutputs";

    @Test
    void everyCallOfTheApiIsTimedOrSaidNotToBe() {
        Set<MethodDescriptor<?, ?>> timed = Call.all().stream().map(Call::method).collect(Collectors.toSet());
        assertThat(UnknownMethods.SERVICES.stream().flatMap(service -> service.getMethods().stream())
                .filter(method -> !timed.contains(method)).map(MethodDescriptor::getBareMethodName))
                .allSatisfy(name -> assertThat(name).matches(String.join("|", WAITS, NEEDS_MORE, NO_OWN_WORK)));
        assertThat(Call.all()).extracting(Call::name).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            /a/{b.c} | {"b":{"c":1,"d":true}}   | false | /a/1?b.d=true
            /a/{b}   | {"b":"+/8=","c":2}       | true  | /a/-_8%3D
            /a       | {"AddrToAmount":{"x":5}} | false | /a?AddrToAmount%5Bx%5D=5
            """)
    void fieldsGoIntoThePathAndTheQuery(String path, String request, boolean body, String target) throws IOException {
        assertThat(Api.target(path, new ObjectMapper().readTree(request), body)).isEqualTo(target);
    }

    @Test
    void theWorstRatioOfWallOrCpuTimeIsLast() throws IOException {
        CallsReport report = CallsReport.of("small",
                node(timing("cpu", 100, 900), timing("wall", 300, 10), timing("own", 900, 900)),
                Optional.of(node(timing("cpu", 100, 100), timing("wall", 100, 1))));
        assertThat(report.rows()).extracting(row -> row.key().call(), Row::wallRatio, Row::cpuRatio).containsExactly(
                Tuple.tuple("own", null, null), Tuple.tuple("wall", 3.0, null), Tuple.tuple("cpu", 1.0, 9.0));
        assertThat(new ObjectMapper().writeValueAsString(report))
                .contains("{\"call\":\"cpu\",\"via\":\"GRPC\",\"age\":\"WARM\",", "\"cpuRatio\":9.0");
        assertThat(report.html()).contains("<td>9.00</td>");
    }

    private static CallsReport.Node node(Timing... timings) {
        return new CallsReport.Node(List.of(timings), 100, 200, List.of());
    }

    private static Timing timing(String call, long wallMs, long cpuMs) {
        return Timing.of(new Key(call, Via.GRPC, Age.WARM), 10, wallMs * 1_000_000, cpuMs);
    }
}
