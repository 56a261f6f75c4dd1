package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Records;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** LDK has closed a channel, which our chain has not seen yet. It answers for it with zeros, and then an error. */
class ZerosOfAPeerThatHasClosedTest {
    private static final long DAY_MS = 24 * 3_600_000L;

    private final Pair pair = Pair.open();

    private void pay(long payment) {
        pair.pay(pair.alice, payment, 1_000_000);
        pair.exchange();
    }

    private void answerAsLdk(End end) {
        end.tell(new Command.Connected(TestNode.FEATURES));
        end.receive(new ChannelReestablish(end.commitments().params().channelId(), 0, 0,
                Bytes32.fromHex("01".repeat(Bytes32.SIZE)), PublicKey.fromHex("02".repeat(PublicKey.SIZE)),
                TlvStream.EMPTY));
        end.tell(new Command.PeerError("Got a message for a channel from the wrong node! No such channel for the"
                + " passed counterparty_node_id"));
    }

    @Test
    void whatAStandbyHasIsRevokedAndNotPublished() {
        pay(1);
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pay(2);
        End old = new End(pair.alice.node, standby, pair.bob.node);
        answerAsLdk(old);
        assertThat(old.effects(Effect.PublishTx.class)).isEmpty();
    }

    @Test
    void norForAZeroBesideAProofOfThat() {
        pay(1);
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pay(2);
        End old = new End(pair.alice.node, standby, pair.bob.node);
        pair.disconnect();
        pair.bob.tell(new Command.Connected(TestNode.FEATURES));
        old.tell(new Command.Connected(TestNode.FEATURES));
        old.receive(Records.with(pair.bob.sent(ChannelReestablish.class).getLast(), "nextCommitmentNumber", 0L));
        assertThat(old.state()).isInstanceOf(DataLost.class);
    }

    @Test
    void afterADayThePeerIsBelieved() {
        pay(1);
        pair.alice.crash();
        answerAsLdk(pair.alice);
        assertThat(pair.alice.state()).isInstanceOf(Normal.class);
        pair.alice.node.nowMs += DAY_MS;
        answerAsLdk(pair.alice);
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    @Test
    void whatIsKnownToBeTheLatestIsPublishedAtOnce() {
        pay(1);
        answerAsLdk(pair.alice);
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }
}
