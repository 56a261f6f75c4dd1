package lnhub.node.bitcoind;

import lnhub.protocol.channel.scenarios.OnChainCases;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** How channels end on a chain that is reorganised, congested, or dies. */
abstract class OnChainContract {
    /** One chain for all the cases. */
    abstract NodeLedger ledger();

    @ParameterizedTest
    @EachFormat
    void aReorganisationSwapsTheCommitments(CommitmentFormat format) {
        new OnChainCases(ledger()).aReorganisationSwapsTheCommitments(format);
    }

    @ParameterizedTest
    @EachFormat
    void aReorganisationBringsACheatersCommitment(CommitmentFormat format) {
        new OnChainCases(ledger()).aReorganisationBringsACheatersCommitment(format);
    }

    @ParameterizedTest
    @EachFormat
    void aCheatersCommitmentHasHtlcsThatAreInTheStore(CommitmentFormat format) {
        new OnChainCases(ledger()).aCheatersCommitmentHasHtlcsThatAreInTheStore(format);
    }

    @ParameterizedTest
    @EachFormat
    void aChainThatForgetsWhatWasPublishedIsToldAgain(CommitmentFormat format) {
        new OnChainCases(ledger()).aChainThatForgetsWhatWasPublishedIsToldAgain(format);
    }

    @Test
    void anAnchorPaysForACommitmentThatPaysTooLittle() {
        new OnChainCases(ledger()).anAnchorPaysForACommitmentThatPaysTooLittle();
        ledger().crash();
    }

    @Test
    void anAnchorPaysForThePeersCommitmentWhenThatIsInTheMempool() {
        new OnChainCases(ledger()).anAnchorPaysForThePeersCommitmentWhenThatIsInTheMempool();
        ledger().crash();
    }
}
