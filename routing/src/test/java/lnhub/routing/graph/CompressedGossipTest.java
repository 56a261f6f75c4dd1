package lnhub.routing.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import lnhub.routing.forward.RelayPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The format, on a file with one channel. */
class CompressedGossipTest {
    private static final String MAGIC =
            HexFormat.of().formatHex("GOSSMAP_COMPRESSv1\0".getBytes(StandardCharsets.US_ASCII));

    private static byte[] file(String hex) {
        return HexFormat.of().parseHex(hex.replace("magic", MAGIC).replace(" ", ""));
    }

    @Test
    void eachHalfGetsItsValuesFromTheTables() {
        assertThat(CompressedGossip.decode(file("magic 01 07 03 0102 01fe000186a000 01010000 0200010001"
                + " 0200fd03e80100 0264c80001 01500000"))).containsExactly(new CompressedGossip.Entry(100_000,
                new CompressedGossip.Half(7, new RelayPolicy(1_000, 100, 80, 1, 100_000_000), true),
                new CompressedGossip.Half(3, new RelayPolicy(0, 200, 80, 1, 99_000_000), false)));
    }

    @ParameterizedTest
    @CsvSource({"00, does not begin with", "magic 01 07 03 02 01 05 00 01 01 00, ends in the middle",
        "magic fe7fffffff 00, is 2147483647", "magic 01 07 03 02 01 05 01 00, where less than 1"})
    void damageIsNamed(String hex, String cause) {
        assertThatIllegalArgumentException().isThrownBy(() -> CompressedGossip.decode(file(hex)))
                .withMessageContaining(cause);
    }
}
