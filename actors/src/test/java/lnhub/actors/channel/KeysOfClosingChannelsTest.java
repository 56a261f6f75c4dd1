package lnhub.actors.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.units.ChannelRef;
import org.junit.jupiter.api.Test;

/** Each opening of a stranger's is compared with all channels that are not open, and a thousand may be closing. */
class KeysOfClosingChannelsTest {
    private static final ChannelRef CLOSING = TestStates.ref(1);
    private static final ChannelRef NEW = TestStates.ref(2);
    private final Reflection reflection = new Reflection();
    private final List<ChannelRef> derived = new ArrayList<>();

    private boolean isOurs(int key, ChannelRef... channels) {
        return reflection.isOurs(TestStates.key(key), Stream.of(channels), ref -> {
            derived.add(ref);
            return TestStates.key(ref.equals(CLOSING) ? 1 : 2);
        });
    }

    @Test
    void eachIsDerivedOnceAndForgottenWithItsChannel() {
        assertThat(isOurs(2, CLOSING)).isFalse();
        assertThat(isOurs(2, CLOSING, NEW)).isTrue();
        assertThat(isOurs(2, CLOSING, NEW)).isTrue();
        assertThat(isOurs(2, CLOSING)).isFalse();
        assertThat(derived).containsExactly(CLOSING, NEW);
    }
}
