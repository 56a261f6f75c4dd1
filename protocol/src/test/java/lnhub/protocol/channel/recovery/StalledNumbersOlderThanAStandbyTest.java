package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Normal;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** Numbers that have stalled are older still than what a standby has, and the next connection brings only an error. */
class StalledNumbersOlderThanAStandbyTest {
    private final Pair pair = Pair.open();

    private void pay(long payment) {
        pair.pay(pair.alice, payment, 1_000_000);
        pair.exchange();
    }

    private End connectedAgain() {
        pay(1);
        pair.reconnect();
        ChannelReestablish stalled = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.reconnect();
        pay(2);
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pay(3);
        pair.disconnect();
        End old = new End(pair.alice.node, standby, pair.bob.node);
        assertThat(pair.bob.commitments().secrets().get(old.commitments().localNumber())).isPresent();
        old.tell(new Command.Connected(TestNode.FEATURES));
        old.receive(stalled);
        old.tell(new Command.Disconnected());
        old.tell(new Command.Connected(TestNode.FEATURES));
        assertThat(old.effects(Effect.PublishTx.class)).isEmpty();
        return old;
    }

    @Test
    void anErrorHasNothingRevokedPublished() {
        End old = connectedAgain();
        old.tell(new Command.PeerError("Internal error"));
        assertThat(old.effects(Effect.PublishTx.class).size()).as("published, and revoked").isZero();
    }

    /** The error goes by the peer's entity, while the channel itself watches the connection. */
    @Test
    void norHasOneThatIsHeardAfterTheEndOfItsConnection() {
        End old = connectedAgain();
        old.tell(new Command.Disconnected());
        old.tell(new Command.PeerError("Internal error"));
        assertThat(old.effects(Effect.PublishTx.class).size()).as("published, and revoked").isZero();
    }

    @Test
    void norHasOneThatFollowsPassingTrouble() {
        End old = connectedAgain();
        old.tell(new Command.PeerError("link shutting down"));
        old.tell(new Command.PeerError("sync error"));
        assertThat(old.effects(Effect.PublishTx.class).size()).as("published, and revoked").isZero();
    }

    /** Core Lightning ends each connection over which the channel is spoken of, and that is the others' too. */
    @Test
    void thePeerIsAskedLessAndLessOftenUntilItIsBelieved() {
        End old = connectedAgain();
        int ended = 0;
        for (int minute = 0; minute <= 25 * 60 && old.state() instanceof Normal; minute++) {
            if (!old.sent(ChannelReestablish.class).isEmpty()) {
                old.sent.clear();
                ended++;
                old.tell(new Command.PeerError("Awaiting unilateral close"));
                old.tell(new Command.Disconnected());
                old.tell(new Command.PayDebts());
                old.tell(new Command.Connected(TestNode.FEATURES));
            }
            old.node.nowMs += 60_000;
            old.tell(new Command.PayDebts());
        }
        assertThat(ended).as("connections ended").isBetween(24, 30);
        assertThat(old.state()).isInstanceOf(OnChain.class);
    }

    @Test
    void norHaveTheZerosAndTheErrorOfLdk() {
        End old = connectedAgain();
        old.receive(new ChannelReestablish(old.commitments().params().channelId(), 0, 0,
                Bytes32.fromHex("01".repeat(Bytes32.SIZE)), PublicKey.fromHex("02".repeat(PublicKey.SIZE)),
                TlvStream.EMPTY));
        old.tell(new Command.PeerError("No such channel"));
        assertThat(old.effects(Effect.PublishTx.class).size()).as("published, and revoked").isZero();
    }
}
