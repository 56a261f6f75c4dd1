package lnhub.load.flood;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FloodSettingsTest {
    @TempDir
    private Path folder;

    @Test
    void aSingleSettingCountsMoreThanTheFileAndTheFileMoreThanTheDefaults() throws IOException {
        Path file = Files.writeString(folder.resolve("my.conf"), "payments = 7\nin-flight = 8\nhub.journal = postgres");
        FloodSettings settings = FloodSettings.read(Optional.of(file), List.of("in-flight=9"));
        assertThat(settings.length().payments()).isEqualTo(7);
        assertThat(settings.arrival().inFlight()).isEqualTo(9);
        assertThat(settings.crowd().senders()).isEqualTo(4);
        assertThat(settings.hub().journal()).isEqualTo(FloodSettings.Journal.POSTGRES);
        assertThat(settings.byName()).containsEntry("in-flight", 9).containsEntry("hub.journal", "postgres");
    }

    @Test
    void aSceneCountsLessThanTheFile() throws IOException {
        Path file = Files.writeString(folder.resolve("my.conf"), "senders = 7");
        FloodSettings settings = FloodSettings.read(Optional.of(Scene.WIDE), Optional.of(file), List.of());
        assertThat(settings.crowd().senders()).isEqualTo(7);
        assertThat(settings.crowd().receivers()).isEqualTo(100);
        assertThat(settings.hub().journal()).isEqualTo(FloodSettings.Journal.POSTGRES);
    }

    @Test
    void anAddressNeedsNoQuotes() {
        String nodeId = "02eec7245d6b7d2ccb30380bfbe2a3648cd7a942653f5aa340edcea1f283686619";
        FloodSettings settings = FloodSettings.read(Optional.empty(), List.of(
                "hub.address=" + nodeId + "@127.0.0.1:9735", "hub.rpc=127.0.0.1:10009",
                "hub.chain-url=http://127.0.0.1:18443", "hub.cookie-file=.cookie"));
        assertThat(settings.hub().running().orElseThrow().chain()).hasToString("http://127.0.0.1:18443");
        assertThat(settings.hub().running().orElseThrow().nodeId().toHex()).isEqualTo(nodeId);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            payments=0         | payments must be 1 to 100000000, is 0
            popularity=-1      | popularity must be 0 to 10.0, is -1.0
            hub.journal=oracle | hub.journal must be one of [h2, postgres], is oracle
            paymets=5          | unknown settings of a flood: paymets
            payments=many      | payments
            payments           | Key
            amount-sat=2000001 | amount-sat must be at most a fiftieth of capacity-sat
            kill-hub=true      | kill-hub needs hub.journal=postgres
            hub.processes=3    | hub.processes above 1 needs hub.journal=postgres
            hub.pid=1          | hub.pid is that of a node that runs, and needs hub.address
            hub.launcher=none  | hub.launcher must be the bin/hub of a checkout or a distribution, is none
            """)
    void whatIsWrongIsSaid(String setting, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> FloodSettings.read(Optional.empty(), List.of(setting)))
                .withMessageContaining(message);
    }

    @Test
    void whatDoesNotGoTogetherIsSaid() {
        assertThatIllegalArgumentException().isThrownBy(() -> FloodSettings.read(Optional.empty(),
                List.of("held=0.6", "fail-at-hub=0.5"))).withMessageContaining("together 1 at most");
        assertThatIllegalArgumentException().isThrownBy(() -> FloodSettings.read(Optional.empty(),
                List.of("held=0.1", "held-seconds=1801", "block-seconds=1"))).withMessageContaining("1800 times");
    }

    @Test
    void aMissingFileIsNamed() {
        assertThatIllegalArgumentException().isThrownBy(() -> FloodSettings.read(
                Optional.of(folder.resolve("none.conf")), List.of())).withMessageContaining("none.conf");
    }
}
