package lnhub.node.bitcoind;

import java.io.IOException;
import lnhub.node.sandbox.chain.MempoolPolicy;
import lnhub.protocol.channel.scenarios.PinningCases;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Pins and replacement cycling by the rules of a real mempool, which the simulated one only imitates. */
@Tag("proof")
class RealBitcoindPinningTest {
    private static RealLedger ledger;
    private final PinningCases cases = new PinningCases(ledger);

    @BeforeAll
    static void start() throws IOException {
        ledger = RealLedger.withFullBlocks(PinningCases.BLOCK_SAT_PER_VBYTE);
    }

    @AfterAll
    static void stop() {
        if (ledger != null) {
            ledger.close();
        }
    }

    @ParameterizedTest(name = "revoked: {0}")
    @ValueSource(booleans = {false, true})
    void aCommitmentThatIsPinnedWithTwoChildrenIsPaidFor(boolean revoked) {
        cases.aCommitmentIsPinnedWithTwoChildren(revoked);
    }

    @ParameterizedTest
    @EnumSource
    void oneThatHasAllTheDescendantsThatItMayIsPaidForOrReplaced(PinningCases.Descendants descendants)
            throws InterruptedException {
        cases.aCommitmentHasAllTheDescendantsThatItMay(ledger.policy() == MempoolPolicy.CARVE_OUT, descendants);
    }

    @Test
    void soIsARevokedOneWithoutAnAnchorOfTheHubs() {
        new PinningCases(ledger, true).aCommitmentIsPinnedWithTwoChildren(true);
    }

    @ParameterizedTest(name = "it expires {0} blocks later")
    @ValueSource(ints = {0, 12})
    void theOnlyCoinTakesBackTheHtlcBesideAPinnedOne(int blocksLater) {
        cases.anHtlcIsPinnedBesideAnother(blocksLater);
    }

    @ParameterizedTest(name = "the rival is seen: {0}")
    @ValueSource(booleans = {false, true})
    void aClaimThatIsCycledOutIsBackForTheNextBlock(boolean seen) {
        cases.aClaimIsCycledOutOnce(seen);
    }

    @Test
    void cyclingBeforeEveryBlockCostsThePeerMoreThanTheHtlc() {
        cases.aClaimIsCycledOutBeforeEveryBlock();
    }

    @Test
    void penaltiesDoNotBidAgainstACheatersPin() {
        cases.aCheaterPinsManyHtlcsAtOnce();
    }

    @Test
    void theWalletIsNotSpentOnAnHtlcThatUpstreamHasPaid() {
        cases.pinsTemptTheHubToSpendItsCoin();
    }
}
