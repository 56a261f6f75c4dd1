package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The hub, Bob, has the preimages of one large HTLC and many small ones, closes, and is away until they have expired.
 * One claim of the peer's for all is in his own mempool. A claim of his for all is too heavy to pay her rate
 * (BIP 125, rule 6); one for the most valuable is not.
 */
@Tag("proof")
class RivalThatOnlyAPartOutbidsTest {
    private static final long HER_COIN_SAT = 1_000_000;
    private static final int LOOKS_IN_TWO_MINUTES = 24;

    private SilentSender race;
    private List<Claim> htlcs;

    @Test
    void smallHtlcsDoNotWeighDownTheLargeOne() {
        backAfterOutage(3, 1_000_000, 2_000_000, Collections.nCopies(10, 20_000L));
        assertThat(savedSat(25_000, 700_000)).isGreaterThanOrEqualTo(2_000_000);
    }

    @Test
    void norIsAWalletThatOutbidsHerForSomeSpreadOverAll() {
        backAfterOutage(5, 100_000, 200_000, Collections.nCopies(20, 50_000L));
        assertThat(savedSat(12_500, 288_000)).isGreaterThanOrEqualTo(1_000_000);
    }

    @Test
    void partsAreNotJoinedAndPartedWithEachLookWhereTheWalletPaysForHalf() {
        backAfterOutage(4, 50_000, 200_000, Collections.nCopies(20, 50_000L));
        assertThat(savedSat(12_500, 165_000)).isGreaterThanOrEqualTo(500_000);
    }

    /** In calm his claim is whole from the start. The wallet has a third more than she pays. */
    @Test
    void aWholeClaimThatHasUsedUpTheWalletLeavesOutTheSmallOnes() {
        backAfterOutage(4, 50_000, 2_000_000, Collections.nCopies(40, 20_000L));
        assertThat(savedSat(SilentSender.PER_KW, 150_000)).isGreaterThanOrEqualTo(2_000_000);
    }

    private void backAfterOutage(int coins, long coinSat, long largeSat, List<Long> smallSat) {
        race = new SilentSender(coins, coinSat, Stream.concat(Stream.of(largeSat), smallSat.stream()).toList(), 0);
        race.hubClosesAndIsAwayUntilExpiry();
        htlcs = race.herClaims(claim -> claim.kind() == Claim.Kind.HTLC_EXPIRED);
    }

    private long savedSat(int feeratePerKw, long rivalFeeSat) {
        List<OutPoint> outputs = htlcs.stream().map(Claim::outPoint).toList();
        race.hub.end.node.feeratePerKw = feeratePerKw;
        race.hub.walletIsBusy = true;
        race.hub.startAfterOutage();
        race.sheClaims(outputs, HER_COIN_SAT, rivalFeeSat);
        race.hub.walletCatchesUp();
        race.heAnswers(outputs, LOOKS_IN_TWO_MINUTES);
        return htlcs.stream().filter(htlc -> race.heHas(htlc.outPoint())).mapToLong(Claim::amountSat).sum();
    }
}
