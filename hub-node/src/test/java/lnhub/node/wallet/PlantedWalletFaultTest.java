package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import lnhub.actors.chain.Chain;
import lnhub.actors.chain.Wallet;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests of the wallet that hold by themselves fail for the mistake that each is there to notice. */
@Tag("ci")
class PlantedWalletFaultTest {

    private static void isNoticed(ThrowingCallable test, String by, ThrowingCallable end) throws Throwable {
        try {
            assertThatThrownBy(test).isInstanceOf(AssertionError.class).hasMessageContaining(by);
        } finally {
            end.call();
        }
    }

    @Test
    void aReserveThatIsOneCoin() throws Throwable {
        SeedWalletContractTest test = new SeedWalletContractTest() {
            @Override
            Wallet open(Chain on, MemoryWalletStore kept) {
                return WalletFault.ONE_COIN_OF_CHANGE.open(on, () -> 0, kept.store());
            }
        };
        test.begin();
        isNoticed(test::theFeeReserveBecomesSeveralCoins, "Expected size: 8 but was: 1", () -> {
            test.end();
            test.stop();
        });
    }

    private static WalletStartTest starting(WalletFault fault) throws Exception {
        WalletStartTest test = new WalletStartTest();
        test.fault = fault;
        test.start();
        return test;
    }

    @Test
    void aChainThatIsReadAgainAtEachStart() throws Throwable {
        WalletStartTest test = starting(WalletFault.READS_ALL_AGAIN);
        isNoticed(test::itBeginsHoursBeforeTheLastBlockAndHasTheSameCoins, "where it reads on", test::stop);
    }

    @Test
    void aNewSeedThatIsLookedForInOldBlocks() throws Throwable {
        WalletStartTest test = starting(WalletFault.NO_BIRTHDAY);
        isNoticed(test::theFirstReadingBeginsAtTheBirthday, "where it begins", test::stop);
    }

    private static WalletLossTest losing(WalletFault fault) throws Exception {
        WalletLossTest test = new WalletLossTest();
        test.fault = fault;
        test.begin();
        return test;
    }

    private static ThrowingCallable end(WalletLossTest test) {
        return () -> {
            test.end();
            test.stop();
        };
    }

    @Test
    void closingOutputsThatARecoveryMisses() throws Throwable {
        WalletLossTest test = losing(WalletFault.CLOSES_TO_ANY_ADDRESS);
        isNoticed(test::theMnemonicAloneFindsWhatEachChannelWasClosedTo, "closing outputs that are found", end(test));
    }

    @ParameterizedTest
    @CsvSource({"NO_REQUEST_ID, asked again at once", "FORGETS_REQUESTS, after a restart"})
    void aPaymentThatIsMadeTwice(WalletFault fault, String by) throws Throwable {
        WalletLossTest test = losing(fault);
        isNoticed(test::whoAsksAgainPaysOnce, by, end(test));
    }
}
