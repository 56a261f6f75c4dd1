package lnhub.actors.fees;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.actors.node.NodeRegistry;
import lnhub.persistence.kryo.ClusterVersion;
import lnhub.persistence.kryo.KryoCodec;
import lnhub.persistence.kryo.KryoRegistry;
import lnhub.routing.fees.Flow;
import lnhub.routing.fees.Margin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fee engine's records as releases with trials of margins have stored them, and as the previous one reads them. */
class FeeRegistrationsTest {
    private record OldFlow(long inMsat, long outMsat, long feesMsat, long refusedMsat) {
    }

    private record OldMargin(long ppm, Optional<Long> triedFromPpm, boolean upwards, long earnedBeforeMsat,
            long earnedMsat, long forwards, Optional<OldRule> news) {
    }

    private enum OldRule { START, TRIAL, TRIAL_KEPT }

    private final KryoCodec old = new KryoCodec(KryoRegistry.builder().register(971, OldFlow.class, 1)
            .register(972, OldMargin.class, 1).enumeration(973, OldRule.class, rule -> switch (rule) {
                case START -> 1;
                case TRIAL -> 6;
                case TRIAL_KEPT -> 7;
            }).build());
    private final KryoCodec beforeTheCommit = new KryoCodec(NodeRegistry.create(new ClusterVersion(2)));

    @ParameterizedTest
    @CsvSource({"400, TRIAL, 400, true", "400, , 400, true", ", TRIAL_KEPT, 600, true", ", , 600, true",
        ", START, 600, false"})
    void aRunningTrialIsTakenBack(Long triedFromPpm, OldRule news, long ppm, boolean isInForce) {
        OldMargin stored = new OldMargin(600, Optional.ofNullable(triedFromPpm), false, 1, 2, 3,
                Optional.ofNullable(news));

        Margin read = beforeTheCommit.decode(old.encode(stored), Margin.class);

        assertThat(read).isEqualTo(new Margin(ppm, isInForce));
        assertThat(old.decode(beforeTheCommit.encode(read))).isEqualTo(new OldMargin(ppm, Optional.empty(), true, 0, 0,
                0, Optional.ofNullable(isInForce ? null : OldRule.START)));
    }

    @Test
    void refusalsAreDropped() {
        Flow read = beforeTheCommit.decode(old.encode(new OldFlow(1, 2, 3, 4)), Flow.class);

        assertThat(read).isEqualTo(new Flow(1, 2, 3));
        assertThat(old.decode(beforeTheCommit.encode(read))).isEqualTo(new OldFlow(1, 2, 3, 0));
    }
}
