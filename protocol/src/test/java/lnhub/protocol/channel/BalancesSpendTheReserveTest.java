package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has six channels and the reserve that reference.conf keeps for them. One has an HTLC of 4,000,000 sat
 * that he has paid on; the reserve pays its commitment and claim twice over. Fees rise to 150 satoshi per virtual byte
 * and stay there, and the estimates are right. The other five end with nothing but balances, which nobody can take.
 */
@Tag("proof")
class BalancesSpendTheReserveTest {
    private static final long RESERVE_SAT = 300_000;
    private static final int BLOCKS_ASK = 37_500;
    private static final int CLOSES_BEFORE = 18;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private List<Pair> idle;
    private Pair due;

    /** @param earlier by how many blocks the others end before that with the HTLC; negative for later */
    @ParameterizedTest
    @CsvSource({"1, -3", "3, -3", "1, 0", "3, 0", "6, 0", "1, 10", "3, 10", "6, 10"})
    void theHtlcIsClaimed(int coins, int earlier) {
        end(RESERVE_SAT, coins, earlier);

        assertThat(HubWithOneWallet.isClaimed(due))
                .as("claimed in time, after %d sat of fees", node.chain.book.feesSat(node.hub)).isTrue();
    }

    @Test
    void theBalancesArePaidForWhenFeesHaveFallen() {
        end(RESERVE_SAT, 3, 10);
        assertThat(idle).anyMatch(pair -> HubWithOneWallet.state(pair).spend().isEmpty());

        node.blocksAsk(BLOCKS_ASK / 10);
        IntStream.range(0, 12).forEach(block -> mine());

        assertThat(idle).allMatch(pair -> HubWithOneWallet.state(pair).spend().isPresent());
    }

    @Test
    void noneWaitsWhereTheWalletHasEnough() {
        end(3 * RESERVE_SAT, 6, 0);

        assertThat(idle).allMatch(pair -> HubWithOneWallet.state(pair).spend().isPresent());
    }

    private void end(long walletSat, int coins, int earlier) {
        node.earn(coins, walletSat / coins);
        idle = Stream.generate(() -> node.open(5_000_000)).limit(5).toList();
        due = node.open(5_000_000);
        int closesAt = TestNode.HEIGHT + Math.max(0, earlier);
        int expiry = closesAt + CLOSES_BEFORE;
        due.pay(due.alice, 1, 4_000_000_000L, expiry);
        due.exchange();
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", RESERVE_SAT / 6);
        node.blocksAsk(BLOCKS_ASK);
        share();
        for (int height = TestNode.HEIGHT; height < expiry; height++, mine()) {
            if (height == closesAt) {
                node.close(due);
                node.learnsPreimage(due);
            }
            if (height == closesAt - earlier) {
                idle.forEach(node::close);
            }
        }
    }

    /** As in a node, channels hear of a block before the wallet has been looked at again. */
    private void mine() {
        node.mineUntil(node.chain.ledger.height() + 1);
        share();
    }

    /** What a node tells a channel without HTLCs: an equal part of the wallet, or what the HTLC leaves. */
    private void share() {
        long allSat = node.chain.book.unspentSat(node.hub.coinScript()).values().stream().mapToLong(sat -> sat).sum();
        node.hub.claimSat = Math.max(allSat / 6,
                allSat - ClaimWeight.of(due.bob.state()) * node.hub.feeratePerKw / 1000);
    }
}
