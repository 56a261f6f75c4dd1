package lnhub.load.drill;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is refused here is a wrong command; what is refused later has the exit status of lost money. */
class DrillSettingsTest {
    /** 2,000 of them would want 16,000 bitcoin, more than a regtest chain ever has. */
    @ParameterizedTest
    @ValueSource(ints = {-1, 2_000, 10_001})
    void idlePeersThatCannotBeAreRefused(int idlePeers) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new DrillSettings(3, idlePeers, 40, 300, List.of(Action.KILL), 1));
    }

    @Test
    void aSecondUpgradeIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new DrillSettings(3, 0, 40, 300, List.of(Action.UPGRADE, Action.UPGRADE), 1));
    }

    @Test
    void aSignersActionNeedsASigner() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new DrillSettings(3, 0, 40, 300, List.of(Action.SIGNER_KILL), 1))
                .withMessage("[signer-kill] needs --signer");
    }
}
