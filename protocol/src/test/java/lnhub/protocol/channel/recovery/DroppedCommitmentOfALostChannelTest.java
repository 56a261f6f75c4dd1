package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.Signed;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The hub, Bob, has an older database, and the peer closes by force. He sees her commitment, with both signatures.
 * Then mempools drop it, and she is gone for good: nothing else could ever end the channel.
 */
@Tag("proof")
class DroppedCommitmentOfALostChannelTest {
    private static final int FULL_MEMPOOL_PER_KW = 50_000;

    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private final Pair pair = chained.pair;
    private Bytes hers;
    private Bytes hisRevoked;

    @BeforeEach
    void loseData() {
        Journal older = pair.bob.journal.copy(pair.bob.node);
        changeFee(2_000);
        hisRevoked = commitmentOf(pair.bob);
        changeFee(2_100);
        hers = commitmentOf(pair.alice);
        pair.disconnect();
        chained.alice.mute = true;
        chained.bob = new ChainEnd(new End(pair.bob.node, older, pair.alice.node), ledger, chained.book);
        chained.bob.restart();
    }

    @Test
    void isPublishedAgainWhereItShowsTheLoss() {
        seeItDropped(hers);

        theBalanceComesBack();
    }

    @Test
    void andWhereHeHasAskedForIt() {
        chained.bob.tell(new Command.DeclareLost("the database was restored from an older backup"));
        seeItDropped(hers);

        theBalanceComesBack();
    }

    @Test
    void andWhereHeHadClosedByForce() {
        chained.bob.tell(new Command.ForceClose("the peer has said for a day that she knows no such channel"));
        ledger.forget(ChainTransaction.parse(((OnChain) chained.bob.end.state()).transaction().orElseThrow()).txid());
        seeItDropped(hers);

        theBalanceComesBack();
    }

    @Test
    void butNeverOneOfHisOwn() {
        seeItDropped(hisRevoked);

        assertThat(chained.spender()).isEmpty();
    }

    private void changeFee(int perKw) {
        pair.alice.propose(new Update.Fee(perKw));
        pair.alice.sign();
        pair.exchange();
    }

    private static Bytes commitmentOf(End end) {
        return Signed.localCommitment(end.commitments(), end.node.signer(end.ref));
    }

    private void seeItDropped(Bytes commitment) {
        assertThat(ledger.publish(List.of(commitment))).isEmpty();
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, commitment));
        assertThat(((Live) chained.bob.end.state()).isLost()).isTrue();
        ledger.spike(FULL_MEMPOOL_PER_KW);
        ledger.forget(ChainTransaction.parse(commitment).txid());
        chained.mine(3);
        assertThat(chained.spender()).as("while mempools are full").isEmpty();
        ledger.spike(0);
        chained.bob.restart();
        chained.mine(300);
    }

    private void theBalanceComesBack() {
        assertThat(chained.gainedSat(chained.bob)).as("what he has got of his balance, in state %s",
                chained.bob.end.state().name()).isGreaterThan(ChainedPair.CAPACITY_SAT / 2 - 50_000);
    }
}
