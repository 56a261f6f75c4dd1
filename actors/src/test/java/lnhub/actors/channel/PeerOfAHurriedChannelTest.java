package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import lnhub.actors.api.TestStates;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A channel that is told a preimage during the head start hears of blocks from then on. After an outage the next one
 * closes it by force, unless its peer was let in to take the preimage.
 */
class PeerOfAHurriedChannelTest {
    private static final PublicKey PEER = TestStates.key(7);
    private static final ChannelRef UPSTREAM = ChannelRef.with(PEER.toArray(), Bytes32.ZEROES);
    private final WakingOrder order = new WakingOrder(never -> { }, never -> { });
    private final List<String> woken = new ArrayList<>();

    @BeforeEach
    void start() {
        order.busy(Set.of(TestStates.ref(1)));
        order.holdOthers(true);
        order.enter(UPSTREAM, () -> woken.add("channel"));
    }

    private void catchUp() {
        order.hurry(UPSTREAM);
        order.done(UPSTREAM);
    }

    @Test
    void whoWaitsAlreadyIsLetIn() {
        order.connected(PEER, () -> woken.add("peer"));
        catchUp();
        assertThat(woken).containsExactlyInAnyOrder("channel", "peer");
    }

    @Test
    void andSoIsWhoComesLater() {
        catchUp();
        order.connected(PEER, () -> woken.add("peer"));
        assertThat(woken).containsExactly("channel", "peer");
    }
}
