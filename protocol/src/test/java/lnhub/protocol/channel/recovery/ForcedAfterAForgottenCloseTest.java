package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Bob, has lost the end of a negotiation, in which he revoked his commitment for a last fee
 * rate. He finds the close in the mempool. It waits there, and his operator ends it by force.
 */
class ForcedAfterAForgottenCloseTest {
    private final Pair pair = new Pair();

    private End closingWithARevokedCommitment() {
        pair.opened(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);
        pair.bob.receive(new Shutdown(pair.bob.commitments().params().channelId(),
                pair.alice.commitments().params().closeScript(), TlvStream.EMPTY));
        Journal older = pair.bob.journal.copy(pair.bob.node);
        pair.alice.tell(new Command.Close());
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.exchange();
        Bytes close = ((Closing) pair.bob.state()).transaction();
        pair.disconnect();
        End old = new End(pair.bob.node, older, pair.alice.node);
        assertThat(old.commitments().localNumber()).isLessThan(pair.bob.commitments().localNumber());
        old.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
        assertThat(old.state()).isInstanceOf(Closing.class);
        return old;
    }

    private ChannelReestablish proof() {
        long number = pair.bob.commitments().localNumber();
        Commitments his = pair.alice.commitments();
        return new ChannelReestablish(his.params().channelId(), his.localNumber() + 1, number,
                his.secrets().get(number - 1).orElseThrow(), his.remote().point(), TlvStream.EMPTY);
    }

    /** Nothing is said over a connection that follows an error of the peer's. */
    @Test
    void thePeersProofIsHeardAlsoAfterHisError() {
        End old = closingWithARevokedCommitment();
        old.tell(new Command.PeerError("internal error"));
        old.tell(new Command.Connected(pair.features));

        old.tell(new Command.FromPeer(proof()));
        old.tell(new Command.ForceClose("the close does not confirm"));

        assertThat(old.journal.has(Event.ForceCloseStarted.class)).as("the revoked one was published").isFalse();
    }

    @Test
    void andOverAConnectionThatIsNotUsed() {
        End old = closingWithARevokedCommitment();

        ((Live) old.state()).lossProvedBy(proof(), old.node.signer(old.ref)).ifPresent(old::tell);
        old.tell(new Command.ForceClose("the close does not confirm"));

        assertThat(old.journal.has(Event.ForceCloseStarted.class)).as("the revoked one was published").isFalse();
    }
}
