package lnhub.node.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;
import lnhub.actors.chain.InsufficientFunds;
import lnhub.protocol.wallet.Branch;
import lnhub.node.wallet.WalletLedger.OwnOutput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.transactions.TransactionOutput;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoinSelectionTest {

    private static List<OwnOutput> coins(List<Long> amounts) {
        List<OwnOutput> coins = new ArrayList<>();
        for (int i = 0; i < amounts.size(); i++) {
            coins.add(new OwnOutput(new OutPoint(Bytes32.ZEROES, i),
                    new TransactionOutput(amounts.get(i), Bytes.EMPTY),
                    Branch.EXTERNAL.path(i), 1, false));
        }
        return coins;
    }

    private static long sum(List<OwnOutput> coins) {
        return coins.stream().mapToLong(OwnOutput::amountSat).sum();
    }

    /** As `sendcoins --sweepall` asks: for the balance, and then for so much less as was missing. */
    @Example
    void crumbsThatAnybodyCanSendTakeNothingFromAllThatIsSent() {
        List<Long> amounts = new ArrayList<>(Collections.nCopies(499, 300L));
        amounts.add(1_000_000L);
        List<OwnOutput> available = coins(amounts);
        CoinSelection.Purse purse = new CoinSelection.Purse(available, available, false);
        InsufficientFunds lacking = catchThrowableOfType(InsufficientFunds.class,
                () -> CoinSelection.select(purse, sum(available), 34, 5_000, 0));
        long allSat = sum(available) - (lacking.neededSat() - lacking.availableSat());
        assertThat(allSat).isGreaterThan(997_000);
        assertThat(CoinSelection.select(purse, allSat, 34, 5_000, 0).changeSat()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            900000  | 0     | 0    | 0       | 15000   | 160 | would do is 98 sat/vB
            15000   | 0     | 0    | 0       | 10000   | 160 | would do is 41 sat/vB
            0       | 19600 | 1000 | 0       | 500000  | 2   | more than 500 UTXOs, the limit on inputs
            0       | 19600 | 1000 | 2160000 | 100000  | 2   | only 0 count for the fee reserve
            2160000 | 19600 | 1000 | 2160000 | 1000000 | 2   | more than 500 UTXOs, the limit on inputs
            3000000 | 500   | 5000 | 2160000 | 2900000 | 2   | 840000 sat can be spent now
            """)
    void aRefusalNamesItsCause(long largeSat, int small, long eachSat, long keptSat, long amountSat, int satPerVbyte,
            String told) {
        List<OwnOutput> available = coins(Stream.concat(Collections.nCopies(small, eachSat).stream(),
                Stream.of(largeSat).filter(sat -> sat > 0)).toList());
        assertThatThrownBy(() -> CoinSelection.select(new CoinSelection.Purse(available, available, false), amountSat,
                34, satPerVbyte * 250, keptSat)).hasMessageContaining(told);
    }

    /** 111 vB at 3 sat/vB. */
    @Example
    void aTaprootInputHasItsOwnWeight() {
        List<OwnOutput> taproot = List.of(new OwnOutput(new OutPoint(Bytes32.ZEROES, 0),
                new TransactionOutput(23_450, Bytes.fromHex("5120" + "ab".repeat(32))),
                Branch.EXTERNAL.path(0), 1, false));
        assertThat(CoinSelection.select(new CoinSelection.Purse(taproot, taproot, false), 23_450 - 333, 34, 750, 0)
                .feeSat()).isEqualTo(333);
    }

    /** Nothing is lost, no coin is used twice, the change is not dust, and the fee is what the weight asks for. */
    @Property
    void conserves(
            @ForAll @Size(max = 30) List<@LongRange(min = 300, max = 10_000_000) Long> amounts,
            @ForAll @LongRange(min = 330, max = 20_000_000) long amountSat,
            @ForAll @IntRange(min = 253, max = 50_000) int feeratePerKw) {
        List<OwnOutput> available = coins(amounts);
        try {
            CoinSelection selection = CoinSelection.select(
                    new CoinSelection.Purse(available, available, false), amountSat, 34, feeratePerKw, 0);
            assertThat(sum(selection.coins())).isEqualTo(amountSat + selection.feeSat() + selection.changeSat());
            assertThat(new HashSet<>(selection.coins())).hasSameSizeAs(selection.coins());
            assertThat(selection.changeSat() == 0 || selection.changeSat() >= 294).isTrue();
            long leastWeight = 42 + 43 * 4 + selection.coins().size() * 272L;
            assertThat(selection.feeSat()).isGreaterThanOrEqualTo(leastWeight * feeratePerKw / 1_000);
            long mostWeight = leastWeight + 31 * 4;
            long droppedSat = selection.changeSat() == 0 ? 294 : 0;
            assertThat(selection.feeSat())
                    .isLessThanOrEqualTo((mostWeight * feeratePerKw + 999) / 1_000 + droppedSat);
            assertThat(selection.feeSat()).isLessThan(amountSat);
        } catch (IllegalArgumentException feeTakesAll) {
            assertThat(amountSat).isLessThan((42L + 74 * 4 + amounts.size() * 272L) * feeratePerKw / 1_000 + 295);
        } catch (InsufficientFunds insufficient) {
            assertThat(insufficient.availableSat()).isEqualTo(sum(available));
            assertThat(sum(available)).isLessThan(
                    amountSat + Math.ceilDiv((42L + 43 * 4 + amounts.size() * 272L) * feeratePerKw, 1_000L) + 1);
        }
    }
}
