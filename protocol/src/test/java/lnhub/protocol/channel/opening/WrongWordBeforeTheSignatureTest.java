package lnhub.protocol.channel.opening;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.UpdateFee;
import org.junit.jupiter.api.Test;

/** Bob says something else in place of funding_signed. Alice has not restarted, and knows that he never signed. */
class WrongWordBeforeTheSignatureTest {
    private final Pair pair = new Pair();
    private final End alice = pair.alice;

    /** Only then does its batch end the other channels. */
    @Test
    void theChannelThatHasTheTransactionEndsForCertain() {
        answerWrongly(Pair.FUNDING_TX);
        assertThat(alice.state()).isInstanceOfSatisfying(Closed.class,
                closed -> assertThat(closed.mayBeFunded()).isFalse());
    }

    @Test
    void oneThatSomebodyElseWasToFundEndsToo() {
        answerWrongly(Bytes.EMPTY);
        assertThat(alice.state()).isInstanceOf(Closed.class);
        assertThat(alice.last(Effect.Answer.class).orElseThrow().outcome()).isInstanceOf(Effect.Outcome.Refused.class);
    }

    private void answerWrongly(Bytes transaction) {
        pair.connect();
        alice.tell(new Command.OpenUnfunded(new Command.Open(alice.ref, pair.bob.node.id, Hashes.sha256(new byte[] {1}),
                Pair.CAPACITY_SAT, 0, true, CommitmentFormat.ANCHORS, alice.node.closeScript(alice.ref))));
        pair.exchange();
        alice.tell(new Command.FundingPrepared(transaction, new OutPoint(Hashes.sha256(new byte[] {2}), 3)));
        alice.tell(new Command.FromPeer(new UpdateFee(alice.commitments().params().channelId(), 500, TlvStream.EMPTY)));
        alice.tell(new Command.Disconnected());
        alice.tell(new Command.CaughtUp(alice.node.height));
        alice.tell(new Command.FundingFound(false));
        alice.tell(new Command.GiveUpOpening("its time is over"));
    }
}
