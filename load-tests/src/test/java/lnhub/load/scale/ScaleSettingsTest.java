package lnhub.load.scale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the load is divided, and what is refused. */
class ScaleSettingsTest {
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 9})
    void theSeparateHubsHaveTheClustersLoadInAll(int processes) {
        ScaleSettings settings = new ScaleSettings(processes, 1, List.of("senders=50"));

        assertThat(settings.cluster().hub().processes()).isEqualTo(processes);
        assertThat(settings.separate()).hasSize(processes).allMatch(hub -> hub.hub().processes() == 1);
        for (String name : List.of("senders", "receivers", "in-flight")) {
            assertThat(settings.separate().stream().mapToInt(hub -> (Integer) hub.byName().get(name)).sum()).as(name)
                    .isEqualTo(settings.cluster().byName().get(name));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "1, 1, seed=1, --processes must be 2 to 9",
        "10, 1, seed=1, --processes must be 2 to 9",
        "2, 0, seed=1, --rounds must be 1 or more",
        "2, 1, dialable=true, dialable cannot be set",
        "2, 1, hub.processes=3, hub.processes cannot be set",
        "2, 1, hub.journal=h2, needs hub.journal=postgres",
        "4, 1, senders=3, senders must be at least 4",
        "2, 1, sender=3, unknown settings of a flood: sender"})
    void wrongSettingsAreRefusedByName(int processes, int rounds, String setting, String message) {
        assertThatThrownBy(() -> new ScaleSettings(processes, rounds, List.of(setting)))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining(message);
    }
}
