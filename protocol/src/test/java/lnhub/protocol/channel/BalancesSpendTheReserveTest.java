package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has six channels and the reserve that reference.conf keeps for them. One has an HTLC of 4,000,000 sat
 * that he has paid on; the reserve pays its commitment and claim twice over. Fees rise to 150 satoshi per virtual byte
 * and stay there, and the estimates are right. The other five end with nothing but balances, which nobody can take.
 */
class BalancesSpendTheReserveTest {
    private static final long RESERVE_SAT = 300_000;
    private static final int BLOCKS_ASK = 37_500;
    private static final int CLOSES_BEFORE = 18;

    /** @param earlier by how many blocks the others end before that with the HTLC; negative for later */
    @ParameterizedTest
    @CsvSource({"1, -3", "3, -3", "1, 0", "3, 0", "3, 10", "6, 10"})
    void theHtlcIsClaimed(int coins, int earlier) {
        HubWithOneWallet node = new HubWithOneWallet();
        node.earn(coins, RESERVE_SAT / coins);
        List<Pair> idle = Stream.generate(() -> node.open(5_000_000)).limit(5).toList();
        Pair due = node.open(5_000_000);
        int closesAt = TestNode.HEIGHT + Math.max(0, earlier);
        int expiry = closesAt + CLOSES_BEFORE;
        due.pay(due.alice, 1, 4_000_000_000L, expiry);
        due.exchange();
        node.blocksAsk(BLOCKS_ASK);

        for (int height = TestNode.HEIGHT; height < expiry; node.mineUntil(++height)) {
            if (height == closesAt) {
                node.close(due);
                node.learnsPreimage(due);
            }
            if (height == closesAt - earlier) {
                idle.forEach(node::close);
            }
        }

        assertThat(HubWithOneWallet.isClaimed(due))
                .as("claimed in time, after %d sat of fees", node.chain.book.feesSat(node.hub)).isTrue();
    }
}
