package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.persistence.kryo.ClusterVersion;
import lnhub.protocol.wire.Features;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What init offers before and after a cluster version is committed. */
class OfferedFeaturesTest {
    @ParameterizedTest
    @CsvSource({"1, true, false", "2, false, false", "2, true, true"})
    void simpleCloseIsNegotiatedByTheTwoInitsAlone(int committed, boolean peerHasIt, boolean negotiated) {
        ClusterVersion version = new ClusterVersion(committed);
        Features ours = InitMessages.offered(version, false);
        assertThat(ours.isSet(Features.SIMPLE_CLOSE + 1)).isEqualTo(committed == 2);
        version.committed(2);
        Features theirs = peerHasIt ? InitMessages.offered(version, false) : InitMessages.OURS;
        assertThat(InitMessages.channelFeatures(theirs, ours).others().supports(Features.SIMPLE_CLOSE))
                .isEqualTo(negotiated);
    }
}
