package lnhub.protocol.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import lnhub.protocol.claims.FeeInput;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An input costs 6,825 sat at 100 sat/vB. One channel with 240 slots needs 2,160,000 sat for that feerate. */
class UtxoWorthTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1     | 2160000 | 2160000 | 100
            36    | 60000   | 2160000 | 100
            1     | 300000  | 300000  | 6
            1     | 30000   | 30000   | 0
            72    | 30000   | 1675425 | 44
            100   | 30000   | 2324325 | 100
            5000  | 10000   | 324325  | 20
            19600 | 1000    | 0       | 2
            0     | 0       | 0       | 0
            """)
    void smallUtxosCountAfterTheirFeeAndOnlyAsManyAsAClaimTakes(int count, long eachSat, long reserveSat,
            long promisedSatPerVbyte) {
        UtxoWorth worth = new UtxoWorth(IntStream.range(0, count).mapToObj(index ->
                new FeeInput(new OutPoint(Bytes32.ZEROES, index), eachSat, FeeInput.P2WPKH_WITNESS_SIZE)).toList());

        assertThat(worth.reserveSat()).isEqualTo(reserveSat);
        assertThat(worth.promisedPerKw(1, 240) / 250).isEqualTo(promisedSatPerVbyte);
    }
}
