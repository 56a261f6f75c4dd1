package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Event;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A stranger names anybody's coin as his funding, pushes us something, and says error. For each claim that is listed
 * the mempool's spender is fetched, with every scrape; where that is not ours the operator is asked for fees.
 */
class ClaimOfAChannelThatWasNeverFundedTest extends HubFixture {
    @BeforeEach
    void failIt() {
        hub.show(1, TestStates.accepted(1).apply(new Event.ForceCloseStarted("error", TestStates.spender(1).raw())));
    }

    @Test
    void isNotInTheMetrics() throws Exception {
        assertThat(TestHub.get(hub.figures.claims())).isEmpty();
    }

    @Test
    void norAmongPendingChannels() throws Exception {
        assertThat(TestHub.get(hub.channelQueries.pending()).getFirst().claims()).isEmpty();
    }
}
