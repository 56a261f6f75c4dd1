package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.channel.Live;
import lnhub.protocol.invoice.RoutingHint;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which unannounced channels an invoice names. Channels are numbered from 0 in the order of the row. */
class RouteHintsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        larger than any one channel   | 450 | 20 | 300 300     | 0 1
        one is enough                 | 100 | 20 | 200 300     | 1
        empty ones displace no other  | 450 | 2  | 0 0 300 200 | 2 3
        more than all can receive     | 900 | 20 | 100 0 300   | 2 0
        the payer chooses the amount  | 0   | 20 | 100 0 300   | 2 0
        all are empty                 | 100 | 20 | 0 0         | 0 1
        the caller has taken the room | 900 | 1  | 100 300     | 1
        """)
    void theFullestCoverTheAmount(String name, long amount, int most, String inbound, String named) {
        List<RouteHints.Candidate> candidates = new ArrayList<>();
        for (String each : inbound.split(" +")) {
            candidates.add(new RouteHints.Candidate(new RoutingHint(List.of(new RoutingHint.Hop(TestStates.PEER,
                    new ShortChannelId(candidates.size()), 0, 0, 40))), Long.parseLong(each)));
        }
        assertThat(RouteHints.choose(candidates, amount, most))
                .map(hint -> Long.toString(hint.hops().getFirst().shortChannelId().value())).as(name)
                .containsExactly(named.split(" "));
    }

    @Test
    void thePeersReserveCannotComeIn() {
        Live channel = (Live) TestStates.normal(1);
        assertThat(RouteHints.inboundMsat(channel))
                .isEqualTo(TestStates.PUSHED_MSAT - channel.funded().params().local().channelReserveSat() * 1000);
    }
}
