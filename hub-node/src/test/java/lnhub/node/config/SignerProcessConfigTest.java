package lnhub.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import lnhub.protocol.signer.rules.SignerPolicy;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A signer's file of settings. */
class SignerProcessConfigTest {

    private static final String ADDRESS = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

    @TempDir
    private Path folder;

    private SignerProcessConfig read(String lines) throws IOException {
        return SignerProcessConfig.read(Files.writeString(folder.resolve("signer.conf"),
                "signer.chain.cookie-file = \"/cookie\"\n" + lines));
    }

    @Test
    void whatIsLeftOutHasItsDefault() throws IOException {
        SignerProcessConfig config = read("signer.allowed-addresses = [" + ADDRESS + "]");

        assertThat(config.folder()).isEqualTo(folder);
        assertThat(config.buriedDepth()).isEqualTo(3);
        assertThat(config.chain().uri()).hasPort(18_443);
        assertThat(config.warnings()).isEmpty();
        assertThat(config.policy()).isEqualTo(new SignerPolicy(Networks.REGTEST.chainHash(), 5_000_000, 1_000_000,
                100_000_000, 50_000, 100_000, 144,
                Set.of(Bytes.fromHex("0014751e76e8199196d454941c45d1b3a323f1433bd6"))));
    }

    @Test
    void h2OnMainnetIsWarnedOf() throws IOException {
        assertThat(read("signer.network = mainnet").warnings()).singleElement().asString().contains("PostgreSQL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            signer.daily-budget = 1                | signer.daily-budget is not a setting of the signer
            hub.network = regtest                  | hub.network is not a setting of the signer
            signer.network = bitcoin               | signer.network must be one of
            signer.daily-budget-sat = -1           | signer.daily-budget-sat must be a whole number from 0
            signer.max-in-flight-sat = 0.5         | signer.max-in-flight-sat must be a whole number
            signer.buried-depth = 0                | signer.buried-depth must be a whole number from 1
            signer.min-to-self-delay = 3           | signer.min-to-self-delay must be a whole number from
            signer.chain.user = me                 | signer.chain.user must be empty when signer.chain.cookie-file
            signer.database.url = "jdbc:h2:mem:"   | signer.database.url must be like
            signer.allowed-addresses = [nowhere]   | signer.allowed-addresses must be a list of addresses
            signer.listen = 9738                   | signer.listen must be a section
            signer {                               | cannot read the configuration
            """)
    void aWrongSettingIsNamed(String line, String error) {
        assertThatThrownBy(() -> read(line)).isInstanceOf(IllegalArgumentException.class).hasMessageContaining(error);
    }
}
