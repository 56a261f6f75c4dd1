package lnhub.actors.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/** Whether a channel is missing is asked for each message of a stranger, and a process may have taken on thousands. */
class ArrivedChannelsTest {
    private static final ChannelRef ARRIVED = TestStates.ref(1);
    private static final ChannelRef MISSING = TestStates.ref(2);

    private final RemoteChannels remote = new RemoteChannels(() -> 0, ref -> { });

    @Test
    void oneThatHasComeHereIsNotLookedForAgain() {
        remote.moves(ARRIVED, true);
        remote.moves(MISSING, true);
        assertThat(remote.between(ARRIVED::equals)).isOne();

        List<ChannelRef> lookedFor = new ArrayList<>();
        assertThat(remote.between(ref -> lookedFor.add(ref) && ref.equals(ARRIVED))).isOne();
        assertThat(lookedFor).containsOnly(MISSING);
    }

    @Test
    void itIsMissedWhenItLeavesAgain() {
        remote.moves(ARRIVED, true);
        assertThat(remote.between(ARRIVED::equals)).isZero();
        remote.moves(ARRIVED, true);
        assertThat(remote.between(ref -> false)).isOne();
    }
}
