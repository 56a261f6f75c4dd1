package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Channels of the hub end with nothing but balances, then one with a large HTLC that it has paid on. The wallet has
 * many times what all of them cost. Blocks ask for 20 satoshi per virtual byte for some hours, and for less after
 * that; the estimates say so.
 */
@Tag("ci")
class HtlcAmongBalancesTest {
    private static final long WALLET_SAT = 3_000_000;
    private static final long HTLC_SAT = 2_000_000;
    private static final int PER_KW = 5_000;
    private static final int EXPIRY = TestNode.HEIGHT + 19;

    private final HubWithOneWallet node = new HubWithOneWallet();

    /** @param laterPerKw the estimate for four hours and more */
    @ParameterizedTest
    @CsvSource({"0, 1, 2600", "1, 2, 2600", "1, 1, 5000", "12, 3, 5000", "1, 1, 2600", "3, 3, 2600", "12, 6, 2600"})
    void itIsClaimed(int balances, int coins, int laterPerKw) {
        node.earn(coins, WALLET_SAT / coins);
        List<Pair> idle = Stream.generate(() -> node.open(5_000_000)).limit(balances).toList();
        Pair due = node.open(5_000_000);
        due.pay(due.alice, 1, HTLC_SAT * 1000, EXPIRY);
        due.exchange();
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", 50_000L);
        node.hub.claimSat = WALLET_SAT / 2;
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = laterPerKw;
        idle.forEach(node::close);
        node.close(due);
        node.learnsPreimage(due);

        Random timers = new Random(1);
        while (node.chain.ledger.height() < EXPIRY) {
            node.shuffle(timers);
            node.mineUntil(node.chain.ledger.height() + 1);
        }

        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }
}
