package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.wire.Features;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a channel learns of the two inits. */
class OfferedFeaturesTest {
    @ParameterizedTest
    @CsvSource({"false, true, false", "true, false, false", "true, true, true"})
    void aFeatureIsNegotiatedWhenBothOfferIt(boolean weHaveIt, boolean peerHasIt, boolean negotiated) {
        Features ours = InitMessages.offered(weHaveIt);
        Features theirs = InitMessages.offered(peerHasIt);
        assertThat(InitMessages.channelFeatures(theirs, ours).others().supports(Features.ZERO_FEE_COMMITMENTS))
                .isEqualTo(negotiated);
    }
}
