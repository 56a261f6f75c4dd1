package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * For an error alone Core Lightning deletes a pending channel that we have funded, and with it the only commitment.
 * Here the channel is restored when the peer is connected already.
 */
class ZerosBeforeTheErrorTest {
    private final Pair pair = ChainedPair.unconfirmed(CommitmentFormat.ANCHORS, new SimLedger(1_000)).pair;
    private final ChannelParams params = pair.alice.commitments().params();
    private final End restored = new End(pair.alice.node, new Journal(pair.alice.ref, pair.alice.node), pair.bob.node);

    @BeforeEach
    void restore() {
        restored.tell(new Command.Connected(new Command.PeerFeatures(true, true, true, true)));
        restored.tell(new Command.Restore(params, pair.alice.commitments().funding().output(), Optional.empty(), 1));
    }

    @Test
    void whenWeBegin() {
        restored.tell(new Command.PayDebts());
        assertThat(restored.sent).extracting(Message::type).containsExactly(ChannelReestablish.TYPE, ErrorMessage.TYPE);
    }

    /** Another hub says both of an opening that it gave up when its connection broke before funding_signed. */
    @Test
    void aFundeeWithNothingToLoseForgetsTheChannelAsForTheErrorAlone() {
        pair.disconnect();
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        pair.bob.receive(ChannelReestablish.zeros(params.channelId(), ChannelReestablish.NO_POINT));
        pair.bob.receive(ErrorMessage.of(params.channelId(), "unknown channel"));
        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
    }

    @Test
    void whenThePeerBegins() {
        restored.receive(new ChannelReestablish(params.channelId(), 1, 0, Bytes32.ZEROES,
                pair.alice.commitments().funding().remoteKey(), TlvStream.EMPTY));
        assertThat(restored.sent).extracting(Message::type).containsExactly(ChannelReestablish.TYPE, ErrorMessage.TYPE);
    }
}
