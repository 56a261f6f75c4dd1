package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.routing.gossip.IgnoreReason;
import org.junit.jupiter.api.Test;

class EarlyChannelsTest {
    private static final ChannelAnnouncement EARLY =
            Party.of(1).announces(ShortChannelId.of(1_000, 1, 0), Party.of(2));

    /** @return how many were kept at once */
    private static int fill(EarlyChannels peer) {
        int kept = 0;
        while (kept < 1_000 && peer.hold(EARLY, IgnoreReason.NOT_BURIED, false)) {
            kept++;
        }
        return kept;
    }

    @Test
    void onePeerLosesItsOwnAndManyShareWhatThereIs() {
        EarlyChannels.Room room = new EarlyChannels.Room();
        List<EarlyChannels> strangers = new ArrayList<>();
        while (strangers.size() < 1_000 && (strangers.isEmpty() || fill(strangers.getLast()) == 1_000)) {
            strangers.add(new EarlyChannels(room));
        }
        assertThat(strangers).as("64 kB each, 16 MB together").hasSizeBetween(256, 300);
        EarlyChannels late = new EarlyChannels(room);
        strangers.getFirst().end();
        assertThat(strangers.getFirst().hold(EARLY, IgnoreReason.NOT_BURIED, false))
                .as("of one that is gone").isFalse();
        assertThat(late.hold(EARLY, IgnoreReason.NOT_BURIED, false)).as("in its place").isTrue();
        assertThat(late.take()).containsExactly(EARLY);
    }
}
