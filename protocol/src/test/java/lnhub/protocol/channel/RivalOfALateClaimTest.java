package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has the preimage of a large HTLC, closes, and is away until that has expired. The peer's claim goes to
 * his own mempool, where he has a whole block to answer it. Beside the reserve his wallet has one more coin, and her
 * other HTLCs are crumbs that expire much later. Fees are calm.
 */
@Tag("proof")
class RivalOfALateClaimTest {
    private static final long HTLC_SAT = 4_000_000;
    private static final long COIN_SAT = 500_000;
    private static final int COINS = 3;
    private static final int LOOKS_IN_A_MINUTE = 12;

    /** The block that has his commitment is the first that the HTLC can be raced in, an earlier one, or long ago. */
    @ParameterizedTest
    @CsvSource({"0, 0, 25000", "5, 0, 25000", "0, 18, 25000", "0, 0, 7600", "5, 0, 7600", "0, 18, 7600"})
    void heOutbidsHerWithMoreThanTheCoinThatHeBeganWith(int blocksBeforeExpiry, int blocksAfter, long coinSat) {
        assertOutbids(awayAfterClosing(100, blocksBeforeExpiry, blocksAfter, coinSat), coinSat + 5_000);
    }

    /** Half-way to the budget is some 55,000 sat. */
    @ParameterizedTest
    @CsvSource({"0, 0", "5, 0"})
    void andWhereShePaysAFiftiethOfTheHtlc(int blocksBeforeExpiry, int blocksAfter) {
        assertOutbids(awayAfterClosing(0, blocksBeforeExpiry, blocksAfter, COIN_SAT), HTLC_SAT / 50);
    }

    private void assertOutbids(SilentSender race, long rivalFeeSat) {
        OutPoint htlc = race.herClaims(claim -> claim.amountSat() == HTLC_SAT).getFirst().outPoint();
        race.sheClaims(List.of(htlc), 100_000, rivalFeeSat);

        List<Long> offeredSat = race.heAnswers(List.of(htlc), LOOKS_IN_A_MINUTE);

        assertThat(race.heHas(htlc)).as("he has the HTLC, for which he offered %s sat", offeredSat).isTrue();
        assertThat(offeredSat).as("once the mempool has his, he offers no more")
                .allMatch(sat -> sat < 3 * rivalFeeSat);
    }

    private SilentSender awayAfterClosing(int crumbs, int blocksBeforeExpiry, int blocksAfter, long coinSat) {
        SilentSender race = new SilentSender(COINS, COIN_SAT, List.of(HTLC_SAT), crumbs);
        ChainEnd hub = race.hub;
        race.hubIsAwayUntil(SilentSender.EXPIRY - blocksBeforeExpiry);
        hub.startAfterOutage();
        race.weigh();
        hub.tell(new Command.NewBlock(race.ledger.height()));
        race.hubIsAwayUntil(SilentSender.EXPIRY + 1 + blocksAfter);
        assertThat(race.chained.spender()).isPresent();
        hub.earn(1, coinSat);
        hub.startAfterOutage();
        hub.tell(new Command.PayDebts());
        return race;
    }
}
