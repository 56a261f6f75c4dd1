package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import org.junit.jupiter.api.Test;

/**
 * lnd with a busy database says numbers that fit, and then that it cannot resume. The numbers are lost between
 * processes, or wait for the home of the channel's shard; the error goes by way of the peer's entity, uncounted.
 */
class CannotResumeBeforeItsNumbersTest {
    private final Pair pair = Pair.open();

    @Test
    void aChannelThatHasWorkedStaysOpen() {
        pair.pay(pair.alice, 1, 2_000_000);
        pair.exchange();
        pair.disconnect();
        pair.connect();
        assertThat(pair.alice.entity.link.isUp()).as("whether its numbers have come").isFalse();

        pair.alice.tell(new Command.PeerError("unable to resume channel, recovery required"));

        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        pair.reconnect();
        Expect.healthy(pair);
    }
}
