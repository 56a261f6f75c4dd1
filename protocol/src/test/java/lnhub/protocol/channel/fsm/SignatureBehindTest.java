package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.RevokeAndAck;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Bob records Alice's signature and his own in one write. */
class SignatureBehindTest {
    private final Pair pair = Pair.open();

    /** What Bob makes of Alice's next message. */
    private Optional<Decision> together() {
        Command heard = new Command.FromPeer((ChannelMessage) End.decode(pair.alice.wire.remove()));
        Decision.Recorded first = (Decision.Recorded) pair.bob.entity.decide(heard);
        return Channel.signatureBehind(pair.bob.state(), heard, first, pair.bob.node.context(pair.bob.ref))
                .map(first::and);
    }

    private void aliceOffersAndSigns() {
        pair.pay(pair.alice, 1, 20_000_000);
        pair.alice.sign();
        pair.deliver(pair.alice);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void thePaymentSettlesHoweverManyOfItsMessagesArriveBeforeACrash(int arrived) {
        aliceOffersAndSigns();
        Decision both = together().orElseThrow();
        List<Message> said = both.effects().stream().filter(Effect.SendBinding.class::isInstance)
                .<Message>map(effect -> ((Effect.SendBinding) effect).message()).toList();
        assertThat(said).hasExactlyElementsOfTypes(RevokeAndAck.class, CommitmentSigned.class);

        assertThat(pair.bob.entity.commit(both)).isTrue();
        said.subList(0, arrived).forEach(pair.alice::receive);
        pair.bob.crash();
        pair.reconnect();

        assertThat(pair.outcomes.get(1L)).isInstanceOf(Settlement.Fulfilled.class);
        assertThat(pair.bob.commitments().isQuiet()).isTrue();
    }

    @Test
    void nothingIsSignedWhileARevocationIsAwaited() {
        pair.pay(pair.bob, 2, 20_000_000);
        pair.bob.sign();
        aliceOffersAndSigns();

        assertThat(together()).isEmpty();
    }
}
