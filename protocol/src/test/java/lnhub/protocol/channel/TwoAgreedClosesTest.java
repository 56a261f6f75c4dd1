package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Over a new connection another close may be agreed on. Only the last is kept, but a block may take either. */
class TwoAgreedClosesTest {
    private static final int MINED = 1_010;

    private final Pair pair = Pair.open();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstEndsTheChannelAsWell(boolean funder) {
        End hub = funder ? pair.alice : pair.bob;
        pair.alice.tell(new Command.Close());
        pair.exchange();
        Bytes first = ((Closing) hub.state()).transaction();
        pair.alice.node.feeratePerKw /= 2;
        pair.disconnect();
        pair.reconnect();
        pair.exchange();
        assertThat(((Closing) hub.state()).transaction()).isNotEqualTo(first);

        hub.node.height = MINED;
        hub.tell(new Command.CaughtUp(MINED));
        hub.effects.clear();
        hub.tell(new Command.OutputSpent(hub.commitments().params().funding(), first, MINED,
                Hashes.sha256(new byte[] {1})));
        assertThat(((OnChain) hub.state()).spend()).contains(new FundingSpend.MutualClose());
        assertThat(((OnChain) hub.state()).lost()).isFalse();
        hub.node.height = MINED + 5;
        hub.tell(new Command.NewBlock(MINED + 5));

        assertThat(hub.state()).isInstanceOf(Closed.class);
        assertThat(hub.effects(Effect.Alert.class)).isEmpty();
        assertThat(hub.effects(Effect.PublishTx.class)).isEmpty();
    }
}
