package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A small HTLC changes what a commitment asks for coins as. The wallet has many times what all cost. Blocks ask for 50
 * satoshi per virtual byte, every 18th takes 20, and the estimates say so.
 */
@Tag("ci")
class SmallHtlcDecidesTheTurnTest {
    private static final long WALLET_SAT = 3_000_000;
    private static final long HTLC_SAT = 2_000_000;
    private static final int PER_KW = 12_500;
    private static final int CHEAP_PER_KW = 5_000;
    private static final int CHEAP_EVERY = 18;
    private static final int EXPIRY_DELTA = 80;
    /** Blocks between the end of an outage and the expiry upstream. */
    private static final int LEFT = 15;
    private static final int START = TestNode.HEIGHT + 10;

    private final HubWithOneWallet node = new HubWithOneWallet();

    /** It is not worth the next block, and gives way while its HTLC has time, or is due. */
    @ParameterizedTest
    @CsvSource({"1, 30, true, 25000", "1, 12, false, 25000", "2, 0, true, 25000", "1, 0, true, 100000",
        "1, 0, true, 25000", "1, 0, true, 35000", "1, 0, false, 25000"})
    void aCommitmentWhoseSmallHtlcHasExpiredGivesWay(int coins, int expiresIn, boolean ours, long smallSat) {
        Pair small = node.open(ours ? smallSat + 150_000 : 0);
        small.pay(ours ? small.bob : small.alice, 1, smallSat * 1000, START + expiresIn);
        small.exchange();
        Pair due = node.open(5_000_000);
        due.pay(due.alice, 2, HTLC_SAT * 1000, START + 17);
        due.exchange();
        assertThat(((Live) small.bob.state()).funded().commitments().offered().htlcs()).hasSize(ours ? 1 : 0);
        begin(coins, START);
        node.close(small);
        node.learnsPreimage(small);
        node.close(due);
        node.learnsPreimage(due);

        mine(17);

        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }

    /** The peer has sent the small one, and could have the large one once it has expired upstream. */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 5000", "1, 5000", "1, 10000"})
    void aSmallOneThatIsDueDoesNotHideALargeOneThatHasExpired(int coins, long smallSat) {
        Pair idle = node.open(5_000_000);
        Pair ours = node.open(5_000_000);
        int back = START + EXPIRY_DELTA - LEFT;
        ours.pay(ours.bob, 1, HTLC_SAT * 1000, START);
        if (smallSat > 0) {
            ours.pay(ours.alice, 2, smallSat * 1000, back + LEFT);
        }
        ours.exchange();
        begin(coins, back);
        node.close(idle);
        node.close(ours);
        node.learnsPreimage(ours);

        mine(LEFT);

        assertThat(HubWithOneWallet.state(ours).facts().taken().values().stream().anyMatch(taken ->
                taken.created().filter(created -> created.amountSat() == HTLC_SAT).isPresent()))
                .as("taken back in time").isTrue();
    }

    private void begin(int coins, int height) {
        node.earn(coins, WALLET_SAT / coins);
        while (node.chain.ledger.height() < height) {
            node.chain.book.mined(node.chain.ledger.height() + 1, node.chain.ledger.mine());
        }
        node.hub.height = height;
        node.hub.followedSince = height;
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", 50_000L);
        node.hub.claimSat = WALLET_SAT / 2;
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = CHEAP_PER_KW;
        node.hub.laterFrom = CHEAP_EVERY;
    }

    private void mine(int blocks) {
        Random timers = new Random(1);
        for (int block = 1; block <= blocks; block++) {
            node.chain.ledger.fullBelowPerKw = (block % CHEAP_EVERY == 0 ? CHEAP_PER_KW : PER_KW) * 19L / 20;
            node.shuffle(timers);
            node.mineUntil(node.chain.ledger.height() + 1);
        }
    }
}
