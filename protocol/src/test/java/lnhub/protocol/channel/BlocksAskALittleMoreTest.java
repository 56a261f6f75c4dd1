package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Fees have risen since HTLCs were paid on, and blocks ask up to a tenth more than the estimate. The least reserve
 * pays for commitments and HTLCs even so: what a commitment's child leaves for the HTLCs must not cost them.
 */
class BlocksAskALittleMoreTest {
    private static final int EXPIRY = TestNode.HEIGHT + ChannelPolicy.DEFAULT.fulfillSafetyBlocks();
    private static final long RESERVE_SAT = 300_000;
    private static final long HTLC_SAT = 200_000;

    private final HubWithOneWallet hub = new HubWithOneWallet();
    private int payments;

    @Test
    void aChildDoesNotWaitUntilItTakesAllStepsAtOnce() {
        hub.earn(1, RESERVE_SAT);
        allAreClaimed(List.of(paidOn(20)), 12_000, 13_000);
    }

    @Test
    void theFirstChildrenLeaveTheCoinsOfOtherChannels() {
        int channels = 6;
        hub.earn(channels, RESERVE_SAT / channels);
        allAreClaimed(Stream.generate(() -> paidOn(10)).limit(channels).toList(), 4_000, 4_400);
    }

    private Pair paidOn(int htlcs) {
        Pair pair = hub.open(0);
        for (int i = 0; i < htlcs; i++) {
            pair.pay(pair.alice, ++payments, HTLC_SAT * 1000, EXPIRY);
        }
        pair.exchange();
        return pair;
    }

    private void allAreClaimed(List<Pair> pairs, int estimatePerKw, int blocksPerKw) {
        hub.estimates(estimatePerKw);
        hub.chain.ledger.fullBelowPerKw = blocksPerKw;
        for (Pair pair : pairs) {
            hub.close(pair);
            hub.learnsPreimage(pair);
        }
        hub.mineUntil(EXPIRY);

        long claimed = pairs.stream().flatMap(pair -> HubWithOneWallet.state(pair).facts().taken().values().stream())
                .filter(ChainFacts.Taken::preimage).count();
        assertThat(claimed * HTLC_SAT).as("what is claimed, for fees of %d sat", hub.chain.book.feesSat(hub.hub))
                .isEqualTo(payments * HTLC_SAT);
    }
}
