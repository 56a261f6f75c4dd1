package lnhub.node.lnd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the chain's height forbids an import. */
class ImportChainTest {
    @ParameterizedTest
    @CsvSource({"100, , 106, false,", "100, , 107, false, --stopped-since", "100, , 900, true,",
        ", , 100, false, is unknown", ", , 100, true,", "107, , 100, true, until bitcoind is synced",
        "100, 112, 100, false,", "100, 112, 101, false, due at block 112", "100, 112, 200, true, due at block 112"})
    void theFolderIsRecentAndNoHtlcIsDue(Integer lastBlock, Integer due, int tip, boolean stopped, String refusal) {
        Optional<String> said = ImportChain.refusal(Optional.ofNullable(lastBlock),
                due == null ? OptionalInt.empty() : OptionalInt.of(due), tip, stopped);

        assertThat(said.isPresent()).isEqualTo(refusal != null);
        said.ifPresent(text -> assertThat(text).contains(refusal));
    }
}
