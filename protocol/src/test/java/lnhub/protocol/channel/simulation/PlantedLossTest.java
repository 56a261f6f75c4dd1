package lnhub.protocol.channel.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.function.Consumer;
import lnhub.protocol.channel.kit.ChainFault;
import lnhub.protocol.channel.scenarios.LossCases;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.EachFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link LossCases} hold, and each of them fails for the mistake that it is there to notice. */
class PlantedLossTest {
    private static void onlyFailsWith(ChainFault fault, String noticed, Consumer<LossCases> run) {
        run.accept(new LossCases(ChainFault.NONE));
        assertThatThrownBy(() -> run.accept(new LossCases(fault))).isInstanceOf(AssertionError.class)
                .hasMessageContaining(noticed);
    }

    @ParameterizedTest
    @EachFormat
    void anHtlcThatIsGivenUpWhileItsPreimageIsInABlock(CommitmentFormat format) {
        onlyFailsWith(ChainFault.HASTY, "what upstream was told",
                cases -> cases.anHtlcIsGivenUpByWhoHasSeenMoreBlocks(format));
    }

    @Test
    void aFeeRateThatTurnsHtlcsIntoFees() {
        onlyFailsWith(ChainFault.ANY_RATE, "what went to miners", LossCases::aPeerRaisesTheFeeRateAboveAllHtlcs);
    }

    @Test
    void aCloseThatNoMempoolTakes() {
        onlyFailsWith(ChainFault.NO_MINIMUM, "has not ended", LossCases::aCloseIsAgreedOnWhileTheMempoolIsFull);
    }

    @Test
    void aCloseThatCannotBeMadeToPayMore() {
        onlyFailsWith(ChainFault.NO_CHILD_OF_A_CLOSE, "has not ended", LossCases::feesRiseAfterACloseIsAgreedOn);
    }

    @Test
    void aCloseThatIsFinalOnceItIsAgreedOn() {
        onlyFailsWith(ChainFault.AGREED_IS_FINAL, "what has ended the channel",
                LossCases::anAgreedCloseIsClosedByForce);
    }

    @Test
    void aFeeCoinThatIsSpentElsewhereAndNotReplaced() {
        onlyFailsWith(ChainFault.SPENT_COIN, "when the HTLC expires", LossCases::aFeeCoinIsSpentElsewhere);
    }

    @Test
    void anOrderThatComesTooLateHoldsNoUtxo() {
        new LossCases(ChainFault.NONE).aCoinIsGrantedTooLate();
    }

    @ParameterizedTest
    @EachFormat
    void aProofOfLostDataThatIsForgottenWithItsBlock(CommitmentFormat format) {
        onlyFailsWith(ChainFault.FORGETS_LOSS, "what is left of her balance",
                cases -> cases.theBlockThatShowedLostDataIsUndone(format));
    }

    @ParameterizedTest
    @EachFormat
    void aFundingThatIsNotPublishedAgainAfterAForceClose(CommitmentFormat format) {
        onlyFailsWith(ChainFault.FORGETS_FUNDING, "has not ended",
                cases -> cases.aChannelIsClosedBeforeItsFundingIsInABlock(format));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOpeningThatIsGivenUpAndGoesOn(boolean funded) {
        onlyFailsWith(ChainFault.OPENS_ANYWAY, "what is published after the no",
                cases -> cases.aPeerAgreesToAnOpeningThatWasGivenUp(funded));
    }
}
