package lnhub.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import lnhub.node.config.NodeConfig.OlderDatabase;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which value of older-database holds after earlier starts in the same data folder. */
class OlderDatabaseOnceTest {
    @TempDir
    private Path folder;

    /** A step is a start with that value, which may end early or late, or a file that the operator deletes. */
    @ParameterizedTest
    @CsvSource({
        "refuse,                                  RECOVER, RECOVER",
        "recover,                                 RECOVER, REFUSE",
        "recover recover,                         RECOVER, REFUSE",
        "trust,                                   TRUST,   REFUSE",
        "trust,                                   RECOVER, RECOVER",
        "recover refuse,                          RECOVER, RECOVER",
        "trust:early,                             TRUST,   TRUST",
        "trust:late,                              TRUST,   REFUSE",
        "recover:late,                            RECOVER, RECOVER",
        "trust delete:older-database-used,        TRUST,   TRUST",
        "recover delete:epoch,                    RECOVER, RECOVER",
        "recover delete:epoch recover:late,       RECOVER, RECOVER"})
    void aValueHoldsForOneStart(String steps, OlderDatabase configured, OlderDatabase holds) throws IOException {
        for (String step : steps.split(" ")) {
            if (step.startsWith("delete:")) {
                Files.delete(folder.resolve(step.split(":")[1]));
            } else {
                start(step);
            }
        }

        assertThat(OlderDatabaseOnce.read(folder, configured).policy()).isEqualTo(holds);
    }

    private void start(String step) throws IOException {
        OlderDatabaseOnce older = OlderDatabaseOnce.read(folder,
                OlderDatabase.valueOf(step.split(":")[0].toUpperCase(Locale.ROOT)));
        if (step.endsWith(":early")) {
            return;
        }
        Files.writeString(folder.resolve("epoch"), "1");
        older.databaseAccepted();
        if (!step.endsWith(":late")) {
            older.started();
        }
    }
}
