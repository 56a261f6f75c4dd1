package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A stranger pushes money that he does not have, ends the channel and leaves: a thousand times, for two weeks. */
class CloseOfANeverFundedChannelTest {
    private static final int BLOCKS_IN_A_DAY = 144;
    private static final int LOOKS_IN_A_BLOCK = 120;

    private final Pair pair = new Pair();
    private final End hub = pair.bob;

    @BeforeEach
    void begin() {
        pair.negotiate(CommitmentFormat.ANCHORS, 10_000_000, 9_000_000_000L, UnaryOperator.identity());
        pair.exchange();
        pair.fund();
        pair.exchange();
        pair.reconnect();
        hub.tell(new Command.FundingUnconfirmed());
        hub.tell(new Command.CaughtUp(hub.node.height));
    }

    /** bitcoind's wallet stores each that it signs, and asks for all of them whenever a claim wants coins. */
    @Test
    void theWalletSignsNoChildBeforeThereIsAFunding() {
        closeTogetherForWhatJustRelays();
        assertThat(childrenInADay()).as("children that the wallet is to sign").isZero();

        hub.tell(new Command.FundingDeep(pair.scid));
        assertThat(childrenInADay()).as("once it is funded").isPositive();
    }

    @Test
    void aMutualCloseIsNotHandedToBitcoindWithEachLook() {
        closeTogetherForWhatJustRelays();
        assertThat(publishedBetweenTwoBlocks()).isOne();
    }

    @Test
    void norIsACommitment() {
        hub.tell(new Command.PeerError("never mind"));
        assertThat(hub.state()).isInstanceOf(OnChain.class);
        assertThat(publishedBetweenTwoBlocks()).isOne();
    }

    private void closeTogetherForWhatJustRelays() {
        hub.node.feeratePerKw = 12_500;
        hub.node.mempoolMinimum = 1_250;
        pair.alice.node.feeratePerKw = hub.node.mempoolMinimum;
        pair.alice.tell(new Command.Close());
        pair.exchange();
        assertThat(hub.state()).isInstanceOf(Closing.class);
    }

    private int childrenInADay() {
        hub.effects.clear();
        for (int block = 0; block < BLOCKS_IN_A_DAY; block++) {
            hub.tell(new Command.PayDebts());
            hub.tell(new Command.NewBlock(++hub.node.height));
        }
        return hub.effects(Effect.PublishClaimAgain.class).size();
    }

    private int publishedBetweenTwoBlocks() {
        hub.effects.clear();
        for (int look = 0; look < LOOKS_IN_A_BLOCK; look++) {
            hub.tell(new Command.PayDebts());
        }
        hub.tell(new Command.NewBlock(++hub.node.height));
        return hub.effects(Effect.PublishAgain.class).size();
    }
}
