package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.actors.messages.ConnectionCommand;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.OpenChannel;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/**
 * The channels here answer nothing, as while the database is away: each open_channel, of up to 64 KB, waits for its
 * channel in memory. For a node that has a channel with anybody only its own limit counts.
 */
class WithdrawnOpeningsTest extends PeerFixture {
    private int random;

    @Override
    Bytes32 random() {
        return Hashes.sha256(Integer.toString(random++).getBytes());
    }

    @Test
    void anOpeningThatThePeerWithdrawsCountsUntilItsChannelHasEnded() {
        connected();
        connection.expectMessageClass(ConnectionCommand.Attach.class, SOON);
        int waiting = 0;
        for (int i = 0; i < 1_000; i++) {
            peer.tell(new PeerCommand.Opening(connection.ref(), new OpenChannel(Bytes32.ZEROES, UNKNOWN, 100_000, 0,
                    354, 100_000_000, 1_000, 1, 1_000, 144, 30, PEER, PEER, PEER, PEER, PEER, PEER, 1,
                    TlvStream.EMPTY)));
            waiting += connection.receiveMessage(SOON) instanceof ConnectionCommand.Route ? 1 : 0;
            peer.tell(new PeerCommand.Failed(connection.ref(), UNKNOWN, "rather not"));
        }

        assertThat(waiting).as("open_channel that wait for their channels").isEqualTo(8);
    }
}
