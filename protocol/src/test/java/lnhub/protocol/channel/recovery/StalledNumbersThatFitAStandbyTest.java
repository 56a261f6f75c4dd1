package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Numbers that have stalled fit what a standby has, and the next connection brings no proof: the peer has closed. */
class StalledNumbersThatFitAStandbyTest {
    private final Pair pair = Pair.open();

    private void pay(long payment) {
        pair.pay(pair.alice, payment, 1_000_000);
        pair.exchange();
    }

    private End connectedAgain(boolean stalledIsHeard) {
        pay(1);
        pair.disconnect();
        Journal standby = pair.alice.journal.copy(pair.alice.node);
        pair.connect();
        ChannelReestablish stalled = pair.bob.sent(ChannelReestablish.class).getLast();
        pair.reconnect();
        pay(2);
        pair.disconnect();
        End old = new End(pair.alice.node, standby, pair.bob.node);
        assertThat(pair.bob.commitments().secrets().get(old.commitments().localNumber())).isPresent();
        old.tell(new Command.Connected(TestNode.FEATURES));
        if (stalledIsHeard) {
            old.receive(stalled);
        }
        old.tell(new Command.Disconnected());
        old.tell(new Command.Connected(TestNode.FEATURES));
        return old;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anErrorHasNothingRevokedPublished(boolean stalledIsHeard) {
        End old = connectedAgain(stalledIsHeard);
        old.tell(new Command.PeerError("Internal error"));
        assertThat(old.effects(Effect.PublishTx.class).size()).as("published, and revoked").isZero();
    }

    /** It goes by way of the peer's entity, and the end of its connection does not. */
    @Test
    void anErrorThatIsHeardAfterTheEndOfItsOwnConnectionIsBelieved() {
        pay(1);
        pair.disconnect();
        pair.alice.crash();
        pair.reconnect();
        pair.disconnect();
        pair.alice.tell(new Command.PeerError("please close"));
        assertThat(pair.alice.state()).isInstanceOf(OnChain.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void norHaveTheZerosOfLdk(boolean stalledIsHeard) {
        End old = connectedAgain(stalledIsHeard);
        old.receive(new ChannelReestablish(old.commitments().params().channelId(), 0, 0,
                Bytes32.fromHex("01".repeat(Bytes32.SIZE)), PublicKey.fromHex("02".repeat(PublicKey.SIZE)),
                TlvStream.EMPTY));
        assertThat(old.effects(Effect.PublishTx.class).size()).as("published, and revoked").isZero();
    }
}
