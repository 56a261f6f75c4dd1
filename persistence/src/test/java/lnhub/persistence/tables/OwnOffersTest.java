package lnhub.persistence.tables;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import lnhub.persistence.journal.TestDatabase;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("ci")
class OwnOffersTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource(Dialect.class)
    void aDisabledOfferIsFoundByTheStartOfItsId(Dialect dialect) throws SQLException {
        try (HikariDataSource tables = TestDatabase.fresh(dialect, folder).dataSource()) {
            Schema.migrate(tables);
            OwnOffers offers = new OwnOffers(tables);
            for (String half : List.of("00", "7f", "80", "ff")) {
                Bytes start = Bytes.fromHex(half.repeat(16));
                Bytes32 id = Bytes32.fromHex(half.repeat(32));
                assertThat(offers.isDisabled(start)).as("unknown").isFalse();
                offers.add(id, "lno1", 0);
                assertThat(offers.isDisabled(start)).as("enabled").isFalse();
                offers.setDisabled(id, true);
                assertThat(offers.isDisabled(start)).isTrue();
            }
        }
    }
}
