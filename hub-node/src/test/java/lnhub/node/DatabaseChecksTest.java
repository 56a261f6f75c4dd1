package lnhub.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import lnhub.ops.page.DatabaseCheck;
import lnhub.persistence.tables.Durability.Risk;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseChecksTest {
    @Test
    void everyReasonIsExportedAlsoWhileAllIsWell() {
        assertThat(DatabaseChecks.of(Set.of(), true)).noneMatch(DatabaseCheck::failed).extracting(DatabaseCheck::name)
                .containsExactly("fsync", "full_page_writes", "synchronous_commit", "standby", "embedded");
    }

    @ParameterizedTest
    @CsvSource({"FSYNC, false, 1", "STANDBY, true, 1", "EMBEDDED, true, 1", "EMBEDDED, false, 0"})
    void onlyH2IsToleratedAndOnlyOffMainnet(Risk risk, boolean mainnet, int failed) {
        assertThat(DatabaseChecks.of(Set.of(risk), mainnet)).filteredOn(DatabaseCheck::failed).hasSize(failed)
                .allMatch(check -> check.problem().equals(risk.problem()));
    }
}
