package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Channels of the hub end that have hours, and one with a large HTLC. The wallet has many times what all of them cost.
 * Blocks ask for 20 satoshi per virtual byte, every 24th takes half of that, and the estimates say so.
 */
@Tag("proof")
class CoinBehindSlowCommitmentsTest {
    private static final long WALLET_SAT = 3_000_000;
    private static final long HTLC_SAT = 2_000_000;
    private static final long SMALL_SAT = 50_000;
    private static final int PER_KW = 5_000;
    private static final int CHEAP_EVERY = 24;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private int payments = 1_000;

    /** @param others each with a small HTLC that is not due yet */
    @ParameterizedTest
    @CsvSource({"1, 1, 10, 35, 5000", "1, 2, 10, 35, 2600", "1, 1, 10, 500, 2600", "1, 1, 10, 35, 2600",
        "1, 1, 13, 36, 2600", "1, 1, 6, 30, 2600", "3, 3, 10, 35, 2600"})
    void anHtlcOfThePeerIsClaimed(int others, int coins, int dueIn, int othersIn, int laterPerKw) {
        List<Pair> slow = Stream.generate(() -> withHtlc(SMALL_SAT, othersIn)).limit(others).toList();
        Pair due = withHtlc(HTLC_SAT, dueIn);
        begin(coins, laterPerKw);
        slow.forEach(node::close);
        slow.forEach(node::learnsPreimage);
        node.close(due);
        node.learnsPreimage(due);

        mine(dueIn);

        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }

    /** A peer has filled a commitment with HTLCs that have days. Its child costs some 70,000 satoshi. */
    @ParameterizedTest
    @CsvSource({"1, 1, 750000", "240, 2, 750000", "240, 1, 2000000", "240, 1, 750000"})
    void alsoBehindAHeavyOne(int htlcs, int coins, long htlcSat) {
        Pair heavy = node.open(5_000_000);
        for (int payment = 1; payment <= htlcs; payment++) {
            heavy.pay(heavy.alice, payment, 5_000_000, TestNode.HEIGHT + 500);
        }
        heavy.exchange();
        Pair due = withHtlc(htlcSat, 19);
        begin(coins, 2_600);
        node.close(heavy);
        node.close(due);
        node.learnsPreimage(due);

        mine(19);

        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }

    private Pair withHtlc(long sat, int expiresIn) {
        Pair pair = node.open(5_000_000);
        pair.pay(pair.alice, ++payments, sat * 1000, TestNode.HEIGHT + expiresIn);
        pair.exchange();
        assertThat(((Live) pair.bob.state()).funded().commitments().received().htlcs()).hasSize(1);
        return pair;
    }

    private void begin(int coins, int laterPerKw) {
        node.earn(coins, WALLET_SAT / coins);
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", 50_000L);
        node.hub.claimSat = WALLET_SAT / 2;
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = laterPerKw;
    }

    private void mine(int blocks) {
        Random timers = new Random(1);
        for (int block = 1; block <= blocks; block++) {
            node.chain.ledger.fullBelowPerKw = (block % CHEAP_EVERY == 0 ? node.hub.laterPerKw : PER_KW) * 19L / 20;
            node.shuffle(timers);
            node.mineUntil(node.chain.ledger.height() + 1);
        }
    }
}
