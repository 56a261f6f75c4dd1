package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Commitments that have time hold the coins of a wallet that has many times what all of them cost. Blocks ask for 20
 * satoshi per virtual byte, every 24th takes half of that, and the estimates say so.
 */
@Tag("proof")
class WhoGivesWayTest {
    private static final long WALLET_SAT = 3_000_000;
    private static final long HTLC_SAT = 2_000_000;
    private static final int PER_KW = 5_000;
    private static final long CRUMB_SAT = 400;
    private static final int EXPIRY_DELTA = 80;
    /** Blocks between the end of an outage and the expiry upstream. */
    private static final int LEFT = 15;
    private static final int CHEAP_EVERY = 24;

    private final HubWithOneWallet node = new HubWithOneWallet();

    /** Anybody can send them, and they use up the budget of the HTLC before a block takes its commitment. */
    @ParameterizedTest
    @CsvSource({"1, 0, 2600, 60000", "0, 100, 2600, 60000", "1, 100, 5000, 60000", "1, 30, 2600, 30000",
        "1, 100, 2600, 60000"})
    void crumbsDoNotKeepTheCoinFromAnHtlcThatIsDue(int balances, int crumbs, int laterPerKw, long htlcSat) {
        List<Pair> idle = Stream.generate(() -> node.open(5_000_000)).limit(balances).toList();
        Pair due = node.open(5_000_000);
        due.pay(due.alice, 1, htlcSat * 1000, TestNode.HEIGHT + 19);
        due.exchange();
        begin(1, laterPerKw);
        idle.forEach(node::close);
        node.earn(crumbs, CRUMB_SAT);
        node.close(due);
        node.learnsPreimage(due);

        mine(19);

        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }

    /** After that the HTLC has expired upstream too, and the peer may still take it with its preimage. */
    @ParameterizedTest
    @CsvSource({"0, 1, 2600", "1, 2, 2600", "1, 1, 5000", "1, 1, 2600", "3, 3, 2600", "12, 3, 2600"})
    void anHtlcThatExpiredInAnOutageIsTakenBack(int balances, int coins, int laterPerKw) {
        List<Pair> idle = Stream.generate(() -> node.open(5_000_000)).limit(balances).toList();
        Pair ours = node.open(5_000_000);
        int expiry = TestNode.HEIGHT + 6;
        ours.pay(ours.bob, 1, HTLC_SAT * 1000, expiry);
        ours.exchange();
        begin(coins, laterPerKw);
        sleepUntil(expiry + EXPIRY_DELTA - LEFT);
        idle.forEach(node::close);
        node.close(ours);

        mine(LEFT);

        assertThat(HubWithOneWallet.state(ours).facts().taken().values()).as("taken back in time")
                .anyMatch(taken -> taken.created().filter(created -> created.amountSat() == HTLC_SAT).isPresent());
    }

    private void sleepUntil(int height) {
        while (node.chain.ledger.height() < height) {
            node.chain.book.mined(node.chain.ledger.height() + 1, node.chain.ledger.mine());
        }
        node.hub.height = height;
        node.hub.followedSince = height;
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
