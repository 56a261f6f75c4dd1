package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Bob, has lost the end of a negotiation, in which he revoked his commitment for a last fee
 * rate. He learns of the mutual close from the chain, without a word from the peer.
 */
class LossProvenAfterAMutualCloseTest {
    private final Pair pair = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
    private End old;
    private Bytes close;

    @BeforeEach
    void closeAndForget() {
        pair.alice.tell(new Command.Close());
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        Journal older = pair.bob.journal.copy(pair.bob.node);
        pair.exchange();
        close = ((Closing) pair.bob.state()).transaction();
        pair.disconnect();
        old = new End(pair.bob.node, older, pair.alice.node);
    }

    private void assertThatOursIsNotPublished() {
        old.effects.clear();
        old.tell(new Command.ForceClose("the close does not confirm"));
        assertThat(old.effects(Effect.PublishTx.class)).isEmpty();
    }

    @Test
    void aLaterCommitmentThatTakesItsPlaceInTheMempoolIsProof() {
        old.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
        assertThat(old.state()).isInstanceOf(Closing.class);
        pair.alice.tell(new Command.ForceClose("the close does not confirm"));
        old.tell(new Command.OutputSpentUnconfirmed(pair.funding,
                pair.alice.last(Effect.PublishTx.class).orElseThrow().transaction()));
        assertThatOursIsNotPublished();
    }

    @Test
    void whatThePeerSaysWhileABlockHasItIsProof() {
        old.tell(new Command.OutputSpent(pair.funding, close, pair.bob.node.height, Bytes32.ZEROES));
        pair.alice.tell(new Command.Connected(TestNode.FEATURES));
        old.tell(new Command.FromPeer((ChannelReestablish) End.decode(pair.alice.wire.remove())));
        old.tell(new Command.BlocksUndone(pair.bob.node.height));
        assertThatOursIsNotPublished();
    }
}
