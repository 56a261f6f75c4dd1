package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.Publication;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.FundingSpend;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Over a new connection another close may be agreed on. Only the dearest is kept, but a block may take either. */
class TwoAgreedClosesTest {
    private static final int MINED = 1_010;
    private static final int USUAL_PER_KW = 12_500;

    private final Pair pair = Pair.open();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theFirstEndsTheChannelAsWell(boolean funder) {
        End hub = funder ? pair.alice : pair.bob;
        pair.alice.tell(new Command.Close());
        pair.exchange();
        Bytes first = ((Closing) hub.state()).transaction();
        pair.alice.node.mempoolMinimum = 2 * pair.alice.node.feeratePerKw;
        pair.disconnect();
        pair.reconnect();
        pair.exchange();
        assertThat(((Closing) hub.state()).transaction()).isNotEqualTo(first);

        hub.node.height = MINED;
        hub.tell(new Command.CaughtUp(MINED));
        hub.effects.clear();
        hub.tell(new Command.OutputSpent(hub.commitments().funding().outPoint(), first, MINED,
                Hashes.sha256(new byte[] {1})));
        assertThat(((OnChain) hub.state()).spend()).contains(new FundingSpend.MutualClose());
        assertThat(((OnChain) hub.state()).lost()).isFalse();
        hub.node.height = MINED + 5;
        hub.tell(new Command.NewBlock(MINED + 5));

        assertThat(hub.state()).isInstanceOf(Closed.class);
        assertThat(hub.effects(Effect.Alert.class)).isEmpty();
        assertThat(hub.effects(Effect.PublishTx.class)).isEmpty();
    }

    /**
     * Both are honest. The estimate dips while they connect anew, and is back an hour later. Mempools keep the first
     * close, which pays enough: a child of the second would replace it for nothing.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void noChildPaysForACheaperOneWhileTheFirstPaysEnough(boolean funder) {
        End hub = funder ? pair.alice : pair.bob;
        Bytes first = agreedAgainInADip(hub);
        hub.tell(new Command.PayDebts());
        for (int block = 0; block < 6; block++) {
            hub.tell(new Command.NewBlock(++hub.node.height));
        }
        assertThat(hub.last(Effect.PublishClaimAgain.class).map(child -> feeSat(child.publication())))
                .as("what a child pays").isEmpty();
        assertThat(hub.last(Effect.PublishAgain.class).orElseThrow().transaction()).isEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void hasteIsForTheOneThatMempoolsHave(boolean funder) {
        End hub = funder ? pair.alice : pair.bob;
        Bytes first = agreedAgainInADip(hub);
        hub.tell(new Command.Hasten(2 * USUAL_PER_KW, 50_000));
        assertThat(hub.last(Effect.PublishClaimAgain.class).orElseThrow().publication().parent()).contains(first);
    }

    /** @return the first close */
    private Bytes agreedAgainInADip(End hub) {
        estimate(USUAL_PER_KW);
        pair.alice.tell(new Command.Close());
        pair.exchange();
        Bytes first = ((Closing) hub.state()).transaction();
        estimate(USUAL_PER_KW * 4 / 5);
        pair.reconnect();
        estimate(USUAL_PER_KW);
        return first;
    }

    private void estimate(int perKw) {
        pair.alice.node.feeratePerKw = perKw;
        pair.bob.node.feeratePerKw = perKw;
    }

    private static long feeSat(Publication child) {
        ChainTransaction made = ChainTransaction.parse(child.transaction());
        return ChainTransaction.parse(child.parent().orElseThrow()).outputs()
                .get(made.inputs().getFirst().outPoint().index()).amountSat() - made.outputs().getFirst().amountSat();
    }
}
