package lnhub.ops.service.forwarding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.TextFormat;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.HtlcEvent.Htlc;
import lnhub.actors.forward.HtlcEvent.What;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** HTLC events in lnd's messages. */
class ForwardingMessagesTest {
    private static final Htlc IN = new Htlc(new ShortChannelId(1), 3, 1_001, 740);
    private static final Htlc OUT = new Htlc(new ShortChannelId(2), 4, 1_000, 700);
    private static final String IN_IDS = "incoming_channel_id: 1 incoming_htlc_id: 3 ";
    private static final String OUT_IDS = "outgoing_channel_id: 2 outgoing_htlc_id: 4 ";
    private static final String IN_INFO = "incoming_amt_msat: 1001 incoming_timelock: 740 ";
    private static final String OUT_INFO = "outgoing_amt_msat: 1000 outgoing_timelock: 700 ";
    private static final String FORWARD = IN_IDS + OUT_IDS + "event_type: FORWARD ";

    static Stream<Arguments> events() {
        return Stream.of(
                arguments(IN, OUT, new What.Offered(), FORWARD + "forward_event { info {" + IN_INFO + OUT_INFO + "} }"),
                arguments(IN, OUT, new What.Settled(Bytes32.fromHex("78".repeat(32))),
                        FORWARD + "settle_event { preimage: '" + "x".repeat(32) + "' }"),
                arguments(IN, OUT, new What.Failed(), FORWARD + "forward_fail_event {}"),
                arguments(IN, null, new What.Ended(true, false),
                        IN_IDS + "final_htlc_event { settled: true offchain: true }"),
                arguments(null, OUT, new What.Offered(),
                        OUT_IDS + "event_type: SEND forward_event { info {" + OUT_INFO + "} }"),
                arguments(IN, null, new What.Refused(0x4000 | 15), IN_IDS + "event_type: RECEIVE link_fail_event {"
                        + "info {" + IN_INFO + "} wire_failure: INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS"
                        + " failure_detail: NO_DETAIL failure_string: 'incorrect_or_unknown_payment_details' }"),
                // LNDg raises fees by what a channel could not carry, and counts only this detail.
                arguments(IN, OUT, new What.Refused(0x1000 | 7, HtlcEvent.Cause.INSUFFICIENT_BALANCE), FORWARD
                        + "link_fail_event { info {" + IN_INFO + OUT_INFO + "} wire_failure: TEMPORARY_CHANNEL_FAILURE"
                        + " failure_detail: INSUFFICIENT_BALANCE failure_string: 'temporary_channel_failure' }"));
    }

    @ParameterizedTest
    @MethodSource("events")
    void anEventShowsTheSidesThatItHas(Htlc in, Htlc out, What what, String expected) throws Exception {
        assertThat(ForwardingMessages.event(new HtlcEvent(Optional.ofNullable(in), Optional.ofNullable(out), what,
                123)))
                .isEqualTo(TextFormat.parse("timestamp_ns: 123000000 " + expected,
                        lnhub.ops.routerrpc.HtlcEvent.class));
    }
}
