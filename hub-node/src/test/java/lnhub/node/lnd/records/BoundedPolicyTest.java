package lnhub.node.lnd.records;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import lnhub.node.lnd.records.LndChannel.Config;
import lnhub.routing.forward.InboundFee;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a channel of 1,000 sat whose peer takes HTLCs from 10 msat. */
class BoundedPolicyTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        34   | 10 | 900000  | -1 | -2 | 900000 |
        18   | 10 | 900000  | 0  | 0  | 900000 | the CLTV delta changes from 18 to 34 blocks
        2017 | 10 | 900000  | 0  | 0  | 900000 | the CLTV delta changes from 2017 to 2016 blocks
        80   | 9  | 900000  | 0  | 0  | 900000 | the smallest HTLC changes from 9 to 10 msat
        80   | 10 | 900001  | 0  | 0  | 900000 | the largest HTLC changes from 900001 to 900000 msat
        80   | 10 | 1000001 | 0  | 0  | -1     | the largest HTLC changes from 1000001 to 1000000 msat
        80   | 10 | 900000  | 5  | -2 | 900000 | the inbound base fee changes from 5 to 0 msat
        80   | 10 | 900000  | -1 | 7  | 900000 | the inbound fee rate changes from 7 to 0 ppm
        """)
    void onlyWhatIsOutOfBoundsChanges(int delta, long min, long max, int base, int ppm, long inFlight, String change) {
        Config local = new Config(354, 10, inFlight, 10, 483, 144, null, null, null, null, null, Optional.empty());
        BoundedPolicy bounded = BoundedPolicy.of(new RelayPolicy(1, 2, delta, min, max, new InboundFee(base, ppm)),
                1000, local);
        assertThat(bounded.changes()).isEqualTo(Stream.ofNullable(change).toList());
        assertThat(BoundedPolicy.of(bounded.policy(), 1000, local))
                .isEqualTo(new BoundedPolicy(bounded.policy(), List.of()));
        assertThat(bounded.policy().feeMsat(1_000_000)).isEqualTo(3);
    }
}
