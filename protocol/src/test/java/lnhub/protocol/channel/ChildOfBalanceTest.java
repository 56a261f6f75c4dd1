package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Update;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Without anchors the hub, Bob, pays for Alice's commitment with a child of an output that he claims anyway once a
 * block has the commitment: coins for the one are kept in the same name as they would be for the other.
 */
class ChildOfBalanceTest {
    private static final long HTLC_SAT = 1_000_000;
    private static final long BALANCE_SAT = ChainedPair.CAPACITY_SAT / 2;
    private static final int BLOCKS_ASK = 5_000;
    private static final int EXPIRY = TestNode.HEIGHT + 40;
    private static final int ENDS_WITHIN = 200;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;
    private Pair pair;
    private Bytes hers;

    /** No block takes her commitment, and he closes for an HTLC that is due. */
    private void payForHers(long hubSat, boolean revoked, boolean deaf) {
        chained = ChainedPair.open(CommitmentFormat.STATIC_REMOTE_KEY, ledger, TestWallet.AMPLE,
                TestNode.shortDelay(), hubSat);
        pair = chained.pair;
        pair.hold = true;
        pair.alice.propose(new Update.Fee(pair.alice.commitments().feeratePerKw() + 1));
        pair.exchange();
        hers = commitmentOf(pair.alice);
        pair.pay(pair.alice, 1, HTLC_SAT * 1000, EXPIRY);
        pair.exchange();
        hers = revoked ? hers : commitmentOf(pair.alice);
        pair.disconnect();
        pair.hold = false;
        pair.settle(pair.bob);
        chained.alice.mute = true;
        chained.bob.deafToWallet = deaf;
        pair.bob.node.feeratePerKw = BLOCKS_ASK;
        ledger.fullBelowPerKw = Integer.MAX_VALUE;
        assertThat(ledger.publish(List.of(hers))).isEmpty();
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, hers));
        chained.bob.mute = true;
        while (chained.bob.keepsCoinsFor().isEmpty()) {
            assertThat(ledger.height()).isLessThan(EXPIRY);
            chained.mine(1);
        }
        ledger.fullBelowPerKw = 0;
    }

    private static Bytes commitmentOf(End end) {
        return CommitmentTransactions.signedLocal(end.commitments(), end.node.signer(end.ref));
    }

    private void assertHeGets(long leastSat) {
        chained.mineUntilClosed(chained.bob, ENDS_WITHIN);
        assertThat(chained.gainedSat(chained.bob)).isGreaterThanOrEqualTo(leastSat);
        assertThat(chained.bob.keepsCoinsFor()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5000000,false,true", "5000000,false,false", "0,true,true", "0,true,false", "5000000,true,true"})
    void heGetsAllThroughAReorganisationAndARestart(long hubSat, boolean revoked, boolean withChild) {
        payForHers(hubSat, revoked, false);
        chained.bob.mute = !withChild;
        chained.bob.tell(new Command.PayDebts());
        assertThat(chained.mine(1)).hasSize(withChild ? 2 : 1);
        chained.bob.mute = false;
        chained.undo(1);
        chained.bob.restart();
        assertHeGets(hubSat + HTLC_SAT);
    }

    /** The wallet's answer waits behind the block, with which fees rise; by then he has given the coin back. */
    @Test
    void aCoinThatComesAfterTheBlockKeepsNoBalanceFromBeingClaimed() {
        payForHers(BALANCE_SAT, false, false);
        PublishedClaim child = ((OnChain) pair.bob.state()).claims().getFirst();
        chained.mine(1);
        pair.bob.node.feeratePerKw = 2 * BLOCKS_ASK;
        chained.bob.tell(new Command.CoinsReserved(ClaimBatch.purpose(child.outputs().getFirst()), child.coins()));
        chained.bob.pay(child.coins().getFirst());
        chained.mine(1);
        chained.bob.mute = false;
        assertHeGets(BALANCE_SAT + HTLC_SAT - child.coins().getFirst().amountSat());
    }

    /** The wallet takes a coin out of the mempool only from a claim that has given it up since the last block. */
    @Test
    void aChildThatIsLeftBehindIsGivenUpWithEachBlock() {
        payForHers(BALANCE_SAT, false, false);
        PublishedClaim child = ((OnChain) pair.bob.state()).claims().getFirst();
        chained.mine(1);
        chained.bob.tell(new Command.OutputSpentUnconfirmed(child.outputs().getFirst(), child.transaction()));
        pair.bob.tell(new Command.NewBlock(ledger.height()));
        assertThat(pair.bob.effects).contains(new Effect.ReleaseCoins(ClaimBatch.purpose(child.outputs().getFirst())));
    }

    @Test
    void aCoinThatHeNeverHeardOfIsFreeWhenHisOwnCommitmentConfirms() {
        payForHers(BALANCE_SAT, false, true);
        ledger.forget(ChainTransaction.parse(hers).txid());
        chained.bob.deafToWallet = false;
        chained.bob.mute = false;
        chained.bob.restart();
        assertHeGets(BALANCE_SAT);
    }
}
