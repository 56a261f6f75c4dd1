package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalInt;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OpenLimits;
import lnhub.protocol.channel.OpenRequest;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.OpenChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of one channel that we open, of 1,000,000 sat. */
class OpenLimitsTest {
    private static final long CAPACITY_SAT = 1_000_000;

    private final Pair pair = new Pair();

    private void open(OpenLimits limits) {
        pair.connect();
        pair.alice.tell(new Command.Open(pair.alice.ref, pair.bob.node.id, Bytes32.fromHex("01".repeat(32)),
                new OpenRequest(CAPACITY_SAT, 0, true, OptionalInt.empty(), false, false, limits),
                CommitmentFormat.ANCHORS, pair.alice.node.closeScript(pair.alice.ref)));
        pair.exchange();
    }

    private String refusal() {
        assertThat(pair.alice.effects(Effect.FundChannel.class)).isEmpty();
        return ((Effect.Outcome.Refused) pair.alice.last(Effect.Answer.class).orElseThrow().outcome()).reason();
    }

    @Test
    void thePeerIsAskedForThem() {
        open(new OpenLimits(200_000, 300_000_000, 30, 2_000, 144));

        assertThat(pair.alice.sent(OpenChannel.class).getFirst())
                .returns(200_000L, OpenChannel::channelReserveSat)
                .returns(300_000_000L, OpenChannel::maxHtlcValueInFlightMsat)
                .returns(30, OpenChannel::maxAcceptedHtlcs).returns(2_000L, OpenChannel::htlcMinimumMsat);
        assertThat(pair.alice.effects(Effect.FundChannel.class)).hasSize(1);
    }

    @Test
    void nothingIsFundedIfThePeerAsksForALongerDelay() {
        open(new OpenLimits(0, 0, 0, 0, 143));

        assertThat(refusal()).contains("to_self_delay 144 is more than 143");
    }

    @Test
    void aChannelChecksThemAgainstThePolicyOfItsOwnProcess() {
        open(new OpenLimits(9_999, 0, 0, 0, 0));

        assertThat(refusal()).contains("reserve");
        assertThat(pair.alice.sent).isEmpty();
    }

    /** The policy allows half of the capacity in flight, and 240 HTLCs of at least 1,000 msat. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10000  | 1000      | 1   | 1000     | 1    |
            200000 | 500000000 | 240 | 10000000 | 2016 |
            9999   | 0         | 0   | 0        | 0    | reserve in satoshi must be 10000 to 200000
            200001 | 0         | 0   | 0        | 0    | reserve in satoshi must be 10000 to 200000
            0      | 500000001 | 0   | 0        | 0    | in flight in millisatoshi must be 1000 to 500000000
            0      | 4999      | 0   | 5000     | 0    | in flight in millisatoshi must be 5000 to 500000000
            0      | 0         | 241 | 0        | 0    | number of HTLCs must be 1 to 240
            0      | 0         | 0   | 999      | 0    | smallest HTLC in millisatoshi must be 1000 to 10000000
            0      | 0         | 0   | 10000001 | 0    | smallest HTLC in millisatoshi must be 1000 to 10000000
            0      | 0         | 0   | 0        | 2017 | in blocks must be 1 to 2016
            """)
    void theyOnlyTightenThePolicy(long reserve, long inFlight, int htlcs, long minHtlc, int delay, String objection) {
        ChannelPolicy policy = Records.with(Records.with(Records.with(ChannelPolicy.DEFAULT,
                "maxHtlcValueInFlightPerMillion", 500_000), "maxAcceptedHtlcs", 240), "htlcMinimumMsat", 1_000L);

        Optional<String> found = new OpenLimits(reserve, inFlight, htlcs, minHtlc, delay)
                .objection(CAPACITY_SAT, policy);

        if (objection == null) {
            assertThat(found).isEmpty();
        } else {
            assertThat(found.orElseThrow()).contains(objection);
        }
    }
}
