package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has the preimages of many HTLCs, closes, and is away until they have expired. Fees are calm, he sees
 * every claim of the peer's in his own mempool, and has the last word before the block. She chooses which HTLCs her
 * claims take, and so how he parts his.
 */
@Tag("proof")
class RivalThatPartsLateClaimsTest {
    private static final int HTLCS = 20;
    private static final long HTLC_SAT = 200_000;
    private static final long COIN_SAT = 1_000_000;
    private static final long RIVAL_FEE_SAT = 1_200;
    private static final long FOR_ALL_SAT = 300_000;
    private static final int LOOKS_IN_TWO_MINUTES = 24;

    private SilentSender race;
    private List<OutPoint> htlcs;

    @Test
    void heOutbidsOneClaimForAll() {
        backAfterOutage(HTLCS + 1);
        assertOutbids(htlcs, FOR_ALL_SAT);
    }

    /** Those are never in a block, and cost her nothing. */
    @Test
    void andAfterHeHasOutbidOneForEach() {
        backAfterOutage(HTLCS + 1);
        htlcs.forEach(htlc -> race.sheClaims(List.of(htlc), COIN_SAT, RIVAL_FEE_SAT));
        race.hub.walletCatchesUp();
        IntStream.range(0, LOOKS_IN_TWO_MINUTES).forEach(look -> race.hub.tell(new Command.PayDebts()));
        assertOutbids(htlcs, FOR_ALL_SAT);
    }

    /**
     * No part reaches its budget with this wallet. The first to outbid her would spend it, and leave her the others for
     * the estimate; none of her dearer claims is ever in a block.
     */
    @ParameterizedTest
    @CsvSource({"4, 100000, 4, 1000000, 150000", "8, 100000, 4, 1000000, 250000", "10, 100000, 10, 400000, 150000"})
    void andWhereTheWalletPaysHerFeeOnlyAFewTimes(int coins, long coinSat, int count, long htlcSat, long feeSat) {
        backAfterOutage(coins, coinSat, count, htlcSat);
        htlcs.forEach(htlc -> race.sheClaims(List.of(htlc), COIN_SAT, RIVAL_FEE_SAT));
        race.hub.walletCatchesUp();
        IntStream.range(0, LOOKS_IN_TWO_MINUTES).forEach(look -> race.hub.tell(new Command.PayDebts()));
        race.sheClaims(htlcs, COIN_SAT, feeSat);
        IntStream.range(0, LOOKS_IN_TWO_MINUTES).forEach(look -> race.hub.tell(new Command.PayDebts()));

        List<OutPoint> left = htlcs.stream().filter(htlc -> race.ledger.waitingSpends(List.of(htlc)).isEmpty())
                .toList();
        if (!left.isEmpty()) {
            race.sheClaims(left, COIN_SAT, RIVAL_FEE_SAT * left.size());
        }
        race.heAnswers(htlcs, LOOKS_IN_TWO_MINUTES);

        assertThat(htlcs.stream().filter(htlc -> !race.heHas(htlc)).count() * htlcSat).as("lost").isZero();
    }

    @Test
    void andOneForAllButOne() {
        backAfterOutage(2);
        assertOutbids(htlcs.subList(1, HTLCS), RIVAL_FEE_SAT * (HTLCS - 1));
    }

    /** It would pay for all, and goes to the HTLC that she has left. */
    @Test
    @Tag("found")
    void alsoWithOneCoin() {
        backAfterOutage(1);
        assertOutbids(htlcs.subList(1, HTLCS), RIVAL_FEE_SAT * (HTLCS - 1));
    }

    /** Three of his four coins go to outbid a claim for one that costs her nothing; she pays a fifth of his wallet. */
    @Test
    @Tag("found")
    void alsoAfterADearClaimForOneHasDrawnHisCoins() {
        backAfterOutage(4, 100_000, 4, 1_000_000);
        race.sheClaims(htlcs.subList(0, 1), COIN_SAT, 100_000);
        race.hub.walletCatchesUp();
        IntStream.range(0, LOOKS_IN_TWO_MINUTES).forEach(look -> race.hub.tell(new Command.PayDebts()));
        assertOutbids(htlcs.subList(1, 4), 74_000);
    }

    private void assertOutbids(List<OutPoint> hers, long feeSat) {
        race.sheClaims(hers, COIN_SAT, feeSat);
        race.hub.walletCatchesUp();
        List<Long> offeredSat = race.heAnswers(hers, LOOKS_IN_TWO_MINUTES);

        assertThat(hers).as("where he offered %s sat", offeredSat).allMatch(race::heHas);
    }

    private void backAfterOutage(int coins) {
        backAfterOutage(coins, COIN_SAT, HTLCS, HTLC_SAT);
    }

    private void backAfterOutage(int coins, long coinSat, int count, long htlcSat) {
        race = new SilentSender(coins, coinSat, Collections.nCopies(count, htlcSat), 0);
        race.hubClosesAndIsAwayUntilExpiry();
        race.hub.walletIsBusy = true;
        race.hub.startAfterOutage();
        htlcs = race.herClaims(claim -> claim.amountSat() == htlcSat).stream().map(Claim::outPoint).toList();
        assertThat(htlcs).hasSize(count);
    }
}
