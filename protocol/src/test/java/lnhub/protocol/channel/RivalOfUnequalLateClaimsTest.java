package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, has the preimages of HTLCs of many sizes, closes, and is away until they have expired. When he is back
 * one claim of the peer's for all is in his own mempool. It pays far less than half of them, but more than half of
 * those of any one size. He has a large coin for each HTLC.
 */
@Tag("proof")
class RivalOfUnequalLateClaimsTest {
    private static final List<Long> HTLCS_SAT = Stream.of(List.of(400_000L), Collections.nCopies(2, 190_000L),
                    Collections.nCopies(4, 90_000L), Collections.nCopies(9, 42_000L), Collections.nCopies(19, 20_000L))
            .flatMap(List::stream).toList();
    private static final int COINS = 40;
    private static final long COIN_SAT = 1_000_000;
    private static final int LOOKS_IN_TWO_MINUTES = 24;

    /** They are 1,898,000 sat. */
    @ParameterizedTest
    @ValueSource(longs = {100_000, 210_000, 400_000})
    void heOutbidsHerWithWhatAllAreWorth(long rivalFeeSat) {
        assertOutbids(SilentSender.PER_KW, rivalFeeSat);
    }

    /** At 100 sat/vB his first offer parts them already, and they must go together again. */
    @Test
    void andWhereFeesHaveRisenMeanwhile() {
        assertOutbids(20 * SilentSender.PER_KW, 450_000);
    }

    /** His transaction weighs far more than hers, and has to pay the higher rate too (BIP 125, rule 6). */
    @Test
    @Tag("found")
    void andWhereShePaysLessThanAThirdOfThem() {
        assertOutbids(SilentSender.PER_KW, 600_000);
    }

    private void assertOutbids(int feeratePerKw, long rivalFeeSat) {
        SilentSender race = new SilentSender(COINS, COIN_SAT, HTLCS_SAT, 0);
        race.hubClosesAndIsAwayUntilExpiry();
        race.hub.end.node.feeratePerKw = feeratePerKw;
        List<Claim> htlcs = race.herClaims(claim -> claim.kind() == Claim.Kind.HTLC_EXPIRED);
        assertThat(htlcs).hasSameSizeAs(HTLCS_SAT);
        List<OutPoint> outputs = htlcs.stream().map(Claim::outPoint).toList();
        race.hub.walletIsBusy = true;
        race.hub.startAfterOutage();
        race.sheClaims(outputs, COIN_SAT, rivalFeeSat);

        race.hub.walletCatchesUp();
        List<Long> offeredSat = race.heAnswers(outputs, LOOKS_IN_TWO_MINUTES);

        assertThat(htlcs.stream().filter(htlc -> !race.heHas(htlc.outPoint())).mapToLong(Claim::amountSat).sum())
                .as("what he has not got, where he offered %s sat", offeredSat).isZero();
    }
}
