package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has one channel, and in it the preimage of a large HTLC. He is back from an outage when that has
 * expired, and closes. The peer's claim goes to his own mempool, where he has a whole block to answer it. Her other
 * HTLCs are crumbs that expire much later. Fees are calm.
 */
class RaceAgainstARivalThatIsSeenTest {
    private static final long HTLC_SAT = 4_000_000;
    private static final int COINS = 3;

    @ParameterizedTest
    @CsvSource({"300000, 2000", "1500000, 10000"})
    void withoutCrumbsHeOutbidsHer(long walletSat, long rivalFeeSat) {
        assertOutbids(0, walletSat, rivalFeeSat);
    }

    @ParameterizedTest
    @CsvSource({"300000, 2000", "1500000, 10000"})
    void andSoHeDoesBesideThem(long walletSat, long rivalFeeSat) {
        assertOutbids(100, walletSat, rivalFeeSat);
    }

    private void assertOutbids(int crumbs, long walletSat, long rivalFeeSat) {
        SilentSender race = new SilentSender(COINS, walletSat / COINS, List.of(HTLC_SAT), crumbs);
        race.hubIsAwayUntil(SilentSender.EXPIRY);
        race.hub.startAfterOutage();
        race.weigh();
        while (race.chained.spender().isEmpty()) {
            race.chained.mine(1);
        }
        OutPoint htlc = race.herClaims(claim -> claim.amountSat() == HTLC_SAT).getFirst().outPoint();
        Bytes rival = race.chained.rival(race.chained.alice, List.of(htlc), 100_000, rivalFeeSat);

        if (race.ledger.publish(List.of(rival)).isEmpty()) {
            race.hub.tell(new Command.OutputSpentUnconfirmed(htlc, rival));
        }
        List<Long> offeredSat = race.heAnswers(List.of(htlc), 2);

        assertThat(race.heHas(htlc)).as("he has the HTLC, for which he offered %s sat", offeredSat).isTrue();
    }
}
