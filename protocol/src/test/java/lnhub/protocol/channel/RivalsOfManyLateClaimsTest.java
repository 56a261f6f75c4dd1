package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hub, Bob, has the preimages of many HTLCs, closes, and is away until they have expired. When he is back the
 * peer's claims are in his own mempool, at the estimate, and he has a whole block to answer them. Fees are calm, and
 * each of his coins would pay for all many times over.
 */
@Tag("proof")
class RivalsOfManyLateClaimsTest {
    private static final int HTLCS = 20;
    private static final long HTLC_SAT = 200_000;
    private static final long COIN_SAT = 500_000;
    private static final long RIVAL_FEE_SAT = 1_200;
    private static final int LOOKS_IN_FIVE_MINUTES = 60;

    @Test
    void heOutbidsOneTransactionThatTakesAll() {
        assertOutbids(3, HTLCS);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("found")
    void andOneForEachWithFewerCoinsThanThat(int coins) {
        assertOutbids(coins, 1);
    }

    @Test
    void andOneForEachWithACoinForEach() {
        assertOutbids(HTLCS + 1, 1);
    }

    /** Only her first transaction has to pay more than his for all. */
    @Test
    @Tag("found")
    void andWhereHisOwnForAllWasThereFirst() {
        SilentSender race = awayAfterClosing(3);
        race.hub.startAfterOutage();
        race.hub.tell(new Command.PayDebts());
        PublishedClaim all = ((OnChain) race.hub.end.state()).claims().getFirst();
        assertThat(all.outputs()).hasSize(HTLCS);
        assertThat(race.ledger.isKnown(all.txid())).isTrue();
        race.hub.walletIsBusy = true;
        all.outputs().forEach(htlc -> race.sheClaims(List.of(htlc), COIN_SAT,
                RIVAL_FEE_SAT + (race.ledger.isKnown(all.txid()) ? all.feeSat() : 0)));
        assertTakes(race, all.outputs());
    }

    private void assertOutbids(int coins, int htlcsInEach) {
        SilentSender race = awayAfterClosing(coins);
        List<OutPoint> htlcs = race.herClaims(claim -> claim.amountSat() == HTLC_SAT).stream().map(Claim::outPoint)
                .toList();
        race.hub.walletIsBusy = true;
        race.hub.startAfterOutage();
        for (int first = 0; first < HTLCS; first += htlcsInEach) {
            race.sheClaims(htlcs.subList(first, first + htlcsInEach), COIN_SAT, RIVAL_FEE_SAT * htlcsInEach);
        }
        assertTakes(race, htlcs);
    }

    private void assertTakes(SilentSender race, List<OutPoint> htlcs) {
        race.hub.walletCatchesUp();
        List<Long> offeredSat = race.heAnswers(htlcs, LOOKS_IN_FIVE_MINUTES);

        assertThat(htlcs.stream().filter(htlc -> !race.heHas(htlc)).count() * HTLC_SAT)
                .as("what she has taken back, where he offered %s sat", offeredSat).isZero();
    }

    private SilentSender awayAfterClosing(int coins) {
        SilentSender race = new SilentSender(coins, COIN_SAT, Collections.nCopies(HTLCS, HTLC_SAT), 0);
        race.hubClosesAndIsAwayUntilExpiry();
        return race;
    }
}
