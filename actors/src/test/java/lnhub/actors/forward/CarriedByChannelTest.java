package lnhub.actors.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.channel.ForwardRecord;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.units.ChannelRef;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;

/** Which channels are counted by themselves. */
class CarriedByChannelTest {
    private static final ChannelParams PARAMS = TestStates.params(1);

    private final CarriedByChannel counts = new CarriedByChannel();

    private static NodeChannel channel(int n, long capacitySat) {
        ChannelRef ref = TestStates.ref(n);
        return new NodeChannel(ref, new ChannelParams(ref, PARAMS.channelId(), PARAMS.localNodeId(),
                PARAMS.remoteNodeId(), true, true, PARAMS.format(), PARAMS.local(),
                PARAMS.remote(), 3, true, PARAMS.closeScript()), TestStates.output(TestStates.funding(n), capacitySat),
                TestStates.id(n), Optional.empty(), true, 1, 1, new RelayPolicy(1, 1, 80, 1, 1));
    }

    private long out(ChannelRef ref, List<NodeChannel> channels) {
        return counts.name(channels).entrySet().stream().filter(named -> named.getKey().ref().equals(ref))
                .mapToLong(named -> named.getValue().now().out().forwards()).findFirst().orElseThrow();
    }

    private void carry(ChannelRef over) {
        counts.of(over).went(new ForwardRecord(TestStates.ref(200), 0, over, 2, 1, 0));
    }

    @Test
    void noCountFallsWhenALargerChannelTakesTheName() {
        List<NodeChannel> channels = new ArrayList<>();
        for (int n = 0; n < CarriedByChannel.NAMED; n++) {
            channels.add(channel(n, 1_000 + n));
        }
        ChannelRef smallest = TestStates.ref(0);
        carry(smallest);
        assertThat(out(smallest, channels)).as("nobody had a name yet").isZero();
        carry(smallest);
        assertThat(out(smallest, channels)).isEqualTo(1);
        channels.add(channel(150, 5_000));
        Map<NodeChannel, CarriedCount> named = counts.name(channels);
        assertThat(named).hasSize(CarriedByChannel.NAMED)
                .allSatisfy((channel, count) -> assertThat(channel.ref()).isNotEqualTo(smallest));
        carry(smallest);
        assertThat(counts.others().now().out().forwards()).isEqualTo(2);
        channels.removeLast();
        assertThat(out(smallest, channels)).as("it goes on where it was").isEqualTo(1);
        assertThat(counts.others().now().out().forwards()).isEqualTo(2);
    }
}
