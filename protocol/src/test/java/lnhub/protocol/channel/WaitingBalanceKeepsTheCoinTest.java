package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has six channels and their reserve in one coin. One ends with nothing but balances, and the coin pays
 * for its commitment. Before a block has that fees rise and stay, and the estimates are right. Then another channel
 * ends with an HTLC of 4,000,000 sat that he has paid on. The coin pays for both commitments and the claim.
 */
class WaitingBalanceKeepsTheCoinTest {
    private static final long RESERVE_SAT = 300_000;
    private static final int CHANNELS = 6;
    private static final int CLOSES_AT = TestNode.HEIGHT + 10;
    private static final int EXPIRY = CLOSES_AT + 18;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private List<Pair> others;
    private Pair due;

    /** @param inFlight HTLCs in each of four channels that stay open */
    @ParameterizedTest
    @CsvSource({"false, 3, 25000", "true, 0, 25000", "true, 3, 25000", "false, 0, 50000", "true, 0, 50000"})
    void theHtlcIsClaimed(boolean spares, int inFlight, int risesToPerKw) {
        node.earn(1, RESERVE_SAT);
        Pair idle = node.open(5_000_000);
        due = node.open(5_000_000);
        due.pay(due.alice, 1, 4_000_000_000L, EXPIRY);
        due.exchange();
        others = Stream.generate(() -> busy(inFlight)).limit(CHANNELS - 2).toList();
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", spares ? RESERVE_SAT / CHANNELS : 0L);
        node.blocksAsk(5_000);
        share();
        node.close(idle);
        assertThat(HubWithOneWallet.state(idle).claims()).hasSize(1);

        node.blocksAsk(risesToPerKw);
        mineUntil(CLOSES_AT);
        node.close(due);
        node.learnsPreimage(due);
        mineUntil(EXPIRY);

        assertThat(HubWithOneWallet.isClaimed(due))
                .as("claimed in time, after %d sat of fees", node.chain.book.feesSat(node.hub)).isTrue();
    }

    private Pair busy(int htlcs) {
        Pair pair = node.open(5_000_000);
        IntStream.range(0, htlcs).forEach(id -> pair.pay(pair.alice, 10 + id, 100_000_000, EXPIRY + 500));
        pair.exchange();
        return pair;
    }

    private void mineUntil(int height) {
        while (node.chain.ledger.height() < height) {
            share();
            node.mineUntil(node.chain.ledger.height() + 1);
        }
    }

    /** What a node tells a channel without HTLCs: an equal part of the wallet, or what those of the others leave. */
    private void share() {
        long allSat = node.chain.book.unspentSat(node.hub.coinScript()).values().stream().mapToLong(sat -> sat).sum();
        long weight = Stream.concat(Stream.of(due), others.stream())
                .mapToLong(pair -> ClaimWeight.of(pair.bob.state())).sum();
        node.hub.claimSat = Math.max(allSat / CHANNELS, allSat - weight * node.hub.feeratePerKw / 1000);
    }
}
