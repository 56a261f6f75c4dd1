package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Expect;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * lnd with a busy database says numbers that fit, and then that it cannot resume. Errors come by way of the peer's
 * entity; numbers, and the end of a connection, do not.
 */
class CannotResumeOutOfTurnTest {
    private final Pair pair = Pair.open();

    @BeforeEach
    void aChannelThatHasWorkedIsConnectedAnew() {
        pair.pay(pair.alice, 1, 2_000_000);
        pair.exchange();
        pair.disconnect();
        pair.connect();
    }

    /** Another channel with this peer was told the same, and has hung up for it. */
    @Test
    void theErrorIsHeardAfterTheEndOfItsConnection() {
        pair.deliver(pair.bob);
        assertThat(pair.alice.entity.link.isUp()).as("its numbers fit").isTrue();
        pair.disconnect();
        assertStaysOpen();
    }

    @Test
    void orWhenTheNextOneHasBegun() {
        pair.deliver(pair.bob);
        pair.disconnect();
        pair.connect();
        assertStaysOpen();
    }

    @Test
    void notAfterNumbersThatShowALossOfData() {
        ChannelReestablish fitting = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.deliver(pair.bob);
        pair.disconnect();
        pair.connect();
        pair.alice.tell(new Command.FromPeer(new ChannelReestablish(fitting.channelId(), 1, 0, Bytes32.ZEROES,
                fitting.myCurrentPerCommitmentPoint(), TlvStream.EMPTY)));

        pair.alice.tell(new Command.PeerError("unable to resume channel, recovery required"));

        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    private void assertStaysOpen() {
        pair.alice.tell(new Command.PeerError("unable to resume channel, recovery required"));
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        pair.reconnect();
        Expect.healthy(pair);
    }
}
