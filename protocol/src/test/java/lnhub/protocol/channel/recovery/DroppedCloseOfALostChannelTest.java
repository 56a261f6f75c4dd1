package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Live;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.ErrorMessage;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The database of the hub, Bob, has lost a mutual close, and a revocation before it. He finds the close, with both
 * signatures. Then mempools drop it, and the peer is gone for good: nothing else could ever end the channel.
 */
class DroppedCloseOfALostChannelTest {
    private static final int FULL_MEMPOOL_PER_KW = 50_000;

    private final SimLedger ledger = new SimLedger(1_000);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
    private final Pair pair = chained.pair;
    private Journal open;
    private Journal negotiating;
    private Bytes close;

    @BeforeEach
    void closeTogether() {
        open = pair.bob.journal.copy(pair.bob.node);
        pair.bob.receive(new Shutdown(pair.bob.commitments().params().channelId(),
                pair.alice.commitments().params().closeScript(), TlvStream.EMPTY));
        negotiating = pair.bob.journal.copy(pair.bob.node);
        pair.alice.tell(new Command.Close());
        pair.alice.propose(new Update.Fee(2_000));
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.exchange();
        close = ((Closing) pair.bob.state()).transaction();
        pair.disconnect();
        chained.alice.react();
        chained.alice.mute = true;
    }

    @Test
    void isPublishedAgain() {
        findItInTheMempool(negotiating);

        theBalanceComesBack();
    }

    @Test
    void alsoWhenThePeerHasProvedTheLoss() {
        findItInTheMempool(negotiating);
        hearTheProof();

        theBalanceComesBack();
    }

    @Test
    void andWhenHeProvesItAfterAReorganisation() {
        findItInTheMempool(negotiating);
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
        chained.undo(1);
        hearTheProof();

        theBalanceComesBack();
    }

    @Test
    void andWhereTheShutdownsAreLostToo() {
        findItInTheMempool(open);

        theBalanceComesBack();
    }

    /** His own mempool takes the close only later. */
    @Test
    void andWhereTheProofComesFirst() {
        startWith(negotiating);
        hearTheProof();
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));

        theBalanceComesBack();
    }

    @Test
    void andAfterTheOperatorHasSaidRecover() {
        startWith(negotiating);
        chained.bob.tell(new Command.DeclareLost("the database was restored from an older backup"));
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));

        theBalanceComesBack();
    }

    /** His mempool did not have the close when he gave up on the peer. Now he publishes his commitment no more. */
    @Test
    void andWhereHeHadClosedByForceBeforeHeFoundIt() {
        findItInThePlaceOfHisCommitment(open);
        assertThat(((Live) chained.bob.end.state()).isLost()).isTrue();

        theBalanceComesBack();
    }

    /** Until then he has published his commitment again, which mempools drop too. */
    @Test
    void andWhereTheProofComesAfterBoth() {
        Bytes32 commitment = findItInThePlaceOfHisCommitment(negotiating);
        hearTheProof();
        ledger.forget(commitment);

        theBalanceComesBack();
    }

    /** Here he is not gone, but has missed the first request, as Core Lightning does behind old numbers. */
    @Test
    void whileNoMempoolTakesItAPeerWhoHasProvedTheLossIsAskedAgain() {
        findItInTheMempool(negotiating);
        hearTheProof();
        hearTheProof();
        ledger.spike(FULL_MEMPOOL_PER_KW);
        ledger.forget(ChainTransaction.parse(close).txid());
        chained.bob.end.sent.clear();

        chained.mine(300);
        chained.bob.tell(new Command.PayDebts());

        assertThat(chained.spender()).as("while mempools are full").isEmpty();
        assertThat(chained.bob.end.sent).hasAtLeastOneElementOfType(ErrorMessage.class);
    }

    private void startWith(Journal older) {
        chained.bob = new ChainEnd(new End(pair.bob.node, older, pair.alice.node), ledger, chained.book);
        chained.bob.restart();
    }

    private void findItInTheMempool(Journal older) {
        startWith(older);
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
    }

    private Bytes32 findItInThePlaceOfHisCommitment(Journal older) {
        startWith(older);
        chained.bob.tell(new Command.ForceClose("the peer has said for a day that he knows no such channel"));
        Bytes32 his = ChainTransaction.parse(((OnChain) chained.bob.end.state()).transaction().orElseThrow()).txid();
        ledger.forget(his);
        assertThat(ledger.publish(List.of(close))).isEmpty();
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, close));
        return his;
    }

    private void hearTheProof() {
        long number = pair.bob.commitments().localNumber();
        Commitments hers = pair.alice.commitments();
        chained.bob.tell(new Command.Connected(pair.features));
        chained.bob.tell(new Command.FromPeer(new ChannelReestablish(hers.params().channelId(),
                hers.localNumber() + 1, number, hers.secrets().get(number - 1).orElseThrow(),
                hers.remote().point(), TlvStream.EMPTY)));
        assertThat(((Live) chained.bob.end.state()).isLost()).isTrue();
    }

    private void theBalanceComesBack() {
        ledger.spike(FULL_MEMPOOL_PER_KW);
        ledger.forget(ChainTransaction.parse(close).txid());
        chained.mine(3);
        assertThat(chained.spender()).as("while mempools are full").isEmpty();
        ledger.spike(0);
        chained.mine(10);
        chained.bob.restart();

        chained.mine(300);

        assertThat(chained.gainedSat(chained.bob)).as("what he has got of his balance, in state %s",
                chained.bob.end.state().name()).isGreaterThan(ChainedPair.CAPACITY_SAT / 2 - 50_000);
    }
}
