package lnhub.actors.news;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.actors.forward.ForwardCounts;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.NodeChannel;
import lnhub.actors.rpc.TestStates;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why a forward of 500 msat has failed, by the state of the outgoing channel. */
class RefusalCauseTest {
    @ParameterizedTest
    @CsvSource({"false, 0, 0, 900, PEER_OFFLINE", "true, 900, 5, 400, ABOVE_MAXIMUM", "true, 0, 0, 900, NO_SLOT",
        "true, 499, 5, 900, INSUFFICIENT_BALANCE", "true, 500, 5, 900, OTHER"})
    void theTrueReasonIsTold(boolean usable, long sendableMsat, int slots, long maximumMsat, HtlcEvent.Cause cause) {
        NodeChannel channel = new NodeChannel(TestStates.ref(1), TestStates.params(1), TestStates.output(1),
                TestStates.id(1),
                Optional.empty(), usable, sendableMsat, slots, new RelayPolicy(0, 0, 40, 1, maximumMsat));
        assertThat(ForwardCounts.cause(Optional.of(channel), 500)).isEqualTo(cause);
    }
}
