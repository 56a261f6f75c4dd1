package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stranger pushes a satoshi that he does not have, and fails the channel: it waits on chain for two weeks. */
class NeverFundedTakesNoKeyTest {
    private final Pair pair = new Pair();

    @BeforeEach
    void failBeforeAnyFunding() {
        pair.negotiate(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, 1_000, UnaryOperator.identity());
        pair.exchange();
        pair.fund();
        pair.exchange();
        pair.reconnect();
        pair.bob.node.walletIsSilent = true; // as for each channel that has not asked yet
        pair.bob.tell(new Command.PeerError("never mind"));
        assertThat(pair.bob.state()).isInstanceOf(OnChain.class);
    }

    @Test
    void whenItIsFailed() {
        assertThat(pair.bob.effects(Effect.FindWallet.class)).isEmpty();
    }

    @Test
    void norEachTimeThatItIsRead() {
        pair.bob.crash();
        pair.bob.tell(new Command.PayDebts());
        assertThat(pair.bob.effects(Effect.FindWallet.class)).isEmpty();
    }
}
