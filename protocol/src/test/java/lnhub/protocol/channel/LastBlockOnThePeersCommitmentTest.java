package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.CommitmentTransactions;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, learns a preimage when three blocks are left, and blocks ask for a little more than the estimate. One
 * passes over the commitment, the next has it: the claim has one try, and knows that the estimate is not enough.
 */
class LastBlockOnThePeersCommitmentTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 24;
    private static final int BLOCKS_LEFT = 3;
    private static final int ESTIMATE_PER_KW = 10_000;
    private static final long HTLC_SAT = 4_000_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 1_000_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest(name = "the peer has closed: {0}, blocks ask for {1}%")
    @CsvSource({"false, 110", "false, 190", "true, 95", "true, 110", "true, 190"})
    void theClaimDoesNotTryTheEstimateAgain(boolean peerCloses, int percent) {
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        chained.alice.mute = true;
        chained.mine(EXPIRY - BLOCKS_LEFT - ledger.height());
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * percent / 100;
        Bytes commitment = commitment(peerCloses ? chained.alice.end : hub.end);
        if (peerCloses) {
            assertThat(ledger.publish(List.of(commitment))).isEmpty();
            hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, commitment));
        }
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        hub.tell(new Command.ForceClose("an HTLC is due"));
        chained.mine(BLOCKS_LEFT);

        assertThat(chained.spender()).hasValue(ChainTransaction.parse(commitment));
        assertThat(chained.book.spentSat(hub.end.node, chained.spender().orElseThrow(), HTLC_SAT))
                .as("taken before the peer can, for %d sat of fees", chained.book.feesSat(hub.end.node))
                .isEqualTo(HTLC_SAT);
    }

    private static Bytes commitment(End of) {
        return CommitmentTransactions.signedLocal(of.commitments(), of.node.signer(of.ref));
    }
}
