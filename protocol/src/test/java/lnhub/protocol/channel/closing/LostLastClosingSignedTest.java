package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ClosingSigned;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * LDK has taken our proposal, published the close and forgotten the channel. Its closing_signed is lost between our
 * processes, and it speaks again before the close has reached our mempool.
 */
class LostLastClosingSignedTest {
    private static final long DAY_MS = 24 * 3_600_000L;
    private static final Command FORGOTTEN = new Command.PeerError("Got a message for a channel from the wrong node!"
            + " No such channel for the passed counterparty_node_id");

    private final Pair pair = Pair.open();

    @BeforeEach
    void theAnswerIsLost() {
        pair.pay(pair.alice, 1, 1_000_000);
        pair.exchange();
        pair.alice.tell(new Command.Close());
        while (pair.alice.sent(ClosingSigned.class).isEmpty()) {
            pair.step();
        }
        pair.deliver(pair.alice);
        pair.bob.wire.clear();
        assertThat(pair.bob.state()).isInstanceOf(Closing.class);
    }

    @Test
    void itsErrorForOurNextProposalClosesNothingByForce() {
        pair.alice.tell(new Command.PayDebts());
        pair.alice.tell(new Command.PayDebts());
        assertThat(pair.alice.sent(ClosingSigned.class)).as("after a silence").hasSize(2);
        pair.alice.tell(FORGOTTEN);

        expectTheAgreedClose();
    }

    /** The process that had the connection has stopped or died; the channel's has not. */
    @Test
    void norDoItsZerosOverTheNextConnection() {
        reconnectAsLdk();

        expectTheAgreedClose();
    }

    @Test
    void whereNoCloseComesThePeerIsBelievedAfterADay() {
        reconnectAsLdk();
        pair.alice.node.nowMs += DAY_MS;
        reconnectAsLdk();

        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    private void reconnectAsLdk() {
        pair.disconnect();
        pair.alice.tell(new Command.Connected(TestNode.FEATURES));
        pair.alice.receive(new ChannelReestablish(pair.alice.commitments().params().channelId(), 0, 0,
                Bytes32.fromHex("01".repeat(Bytes32.SIZE)), PublicKey.fromHex("02".repeat(PublicKey.SIZE)),
                TlvStream.EMPTY));
        pair.alice.tell(FORGOTTEN);
    }

    private void expectTheAgreedClose() {
        assertThat(pair.alice.journal.has(Event.ForceCloseStarted.class)).as("closed by force").isFalse();
        pair.alice.tell(new Command.OutputSpentUnconfirmed(pair.alice.commitments().funding().outPoint(),
                ((Closing) pair.bob.state()).transaction()));
        assertThat(pair.alice.state()).isInstanceOf(Closing.class);
    }
}
