package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Estimates lag behind what blocks ask for, and the wallet pays that for most HTLCs but not for all. Their one
 * transaction offers all coins, and block after block passes it over: it must not be left so until all have expired.
 */
@Tag("proof")
class AllCoinsAreNotEnoughTest {
    private static final int EXPIRY = TestNode.HEIGHT + ChannelPolicy.DEFAULT.fulfillSafetyBlocks();
    private static final long RESERVE_SAT = 300_000;
    private static final int HTLCS = 20;
    private static final long HTLC_SAT = 200_000;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    @ParameterizedTest
    @CsvSource({"10000, 15000", "8000, 16000"})
    void someAreClaimedRatherThanNone(int estimatePerKw, int blocksPerKw) {
        hub.earn(1, RESERVE_SAT);
        Pair pair = hub.open(0);
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.pay(pair.alice, payment, HTLC_SAT * 1000, EXPIRY);
        }
        pair.exchange();
        hub.estimates(estimatePerKw);
        hub.chain.ledger.fullBelowPerKw = blocksPerKw;
        hub.close(pair);
        hub.learnsPreimage(pair);
        hub.mineUntil(EXPIRY - 1);

        long claimed = HubWithOneWallet.state(pair).facts().taken().values().stream()
                .filter(ChainFacts.Taken::preimage).count();
        assertThat(claimed * HTLC_SAT).as("what is claimed, for fees of %d sat", hub.chain.book.feesSat(hub.hub))
                .isGreaterThanOrEqualTo(HTLCS * HTLC_SAT / 2);
    }

    /** Their sender adds a small one that expires long before the others. Fees fall when it has. */
    @Test
    void noneIsGivenUpForASmallOneThatIsDueEarlier() {
        int later = EXPIRY + 40;
        hub.earn(1, RESERVE_SAT);
        Pair pair = hub.open(0);
        for (int payment = 1; payment <= HTLCS; payment++) {
            pair.pay(pair.alice, payment, HTLC_SAT * 1000, later);
        }
        pair.pay(pair.alice, HTLCS + 1, HTLC_SAT / 4 * 1000, EXPIRY);
        pair.exchange();
        hub.estimates(10_000);
        hub.chain.ledger.fullBelowPerKw = 18_000;
        hub.close(pair);
        hub.learnsPreimage(pair);
        hub.mineUntil(EXPIRY + 3);
        hub.blocksAsk(10_000);
        hub.mineUntil(later - 1);

        assertThat(HubWithOneWallet.state(pair).facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .flatMap(taken -> taken.created().stream()).mapToLong(ChainFacts.Created::amountSat).sum())
                .as("what is claimed").isGreaterThanOrEqualTo(HTLCS * HTLC_SAT);
    }
}
