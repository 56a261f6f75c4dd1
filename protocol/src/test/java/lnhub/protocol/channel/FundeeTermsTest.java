package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.limits.ChannelPolicy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FundeeTermsTest {

    /** What is asked for in a channel of 100,000 sat with a peer whose dust limit is 400 sat. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {
        "2017; 0; 0; 0; 0; 0; delay in blocks must be 1 to 2016, and is 2017",
        "-1; 0; 0; 0; 0; 0; delay in blocks must be 1",
        "0; 399; 0; 0; 0; 0; reserve in satoshi must be 400 to 20000",
        "0; 20001; 0; 0; 0; 0; reserve in satoshi must be 400 to 20000",
        "0; 0; 100000001; 0; 0; 0; must be 1 to 100000000",
        "0; 0; 999; 0; 1000; 0; must be 1000 to 100000000",
        "0; 0; 0; 484; 0; 0; number of HTLCs must be 1 to 483",
        "0; 0; 0; 0; 1000001; 0; smallest HTLC in millisatoshi must be 1 to 1000000",
        "0; 0; 0; 0; 0; 145; number of confirmations must be 1 to 144"})
    void whatNoPeerWouldTakeIsNamed(int delay, long reserveSat, long inFlightMsat, int htlcs, long minimumMsat,
            int depth, String objection) {
        FundeeTerms terms = new FundeeTerms(delay, reserveSat, inFlightMsat, htlcs, minimumMsat, depth);
        assertThat(terms.objection(100_000, 400, ChannelPolicy.DEFAULT)).get().asString().contains(objection);
    }

    @Test
    void whatIsPossibleOrLeftOutMeetsNoObjection() {
        assertThat(FundeeTerms.AS_ALWAYS.objection(100_000, 400, ChannelPolicy.DEFAULT)).isEmpty();
        assertThat(new FundeeTerms(2016, 400, 1_000, 483, 1_000, 1).objection(100_000, 400, ChannelPolicy.DEFAULT))
                .isEmpty();
    }

    @Test
    void demandsAddUpUnlessTheyContradictEachOther() {
        FundeeTerms one = new FundeeTerms(200, 0, 5, 0, 0, 3);
        assertThat(one.and(new FundeeTerms(200, 9, 0, 0, 0, 0))).contains(new FundeeTerms(200, 9, 5, 0, 0, 3));
        assertThat(one.and(new FundeeTerms(0, 0, 0, 0, 0, 4))).isEmpty();
        assertThat(one.and(FundeeTerms.AS_ALWAYS)).contains(one);
    }
}
