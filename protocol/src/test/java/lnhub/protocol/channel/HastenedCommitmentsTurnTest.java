package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A commitment that has time holds the one large coin of a wallet that pays for all. Blocks ask for 25 satoshi per
 * virtual byte, every 24th takes less, and the estimates say so.
 */
class HastenedCommitmentsTurnTest {
    private static final long HTLC_SAT = 2_000_000;
    private static final int PER_KW = 6_250;
    private static final int EXPIRY_DELTA = 80;
    /** Blocks between the end of an outage and the expiry upstream. */
    private static final int LEFT = 15;
    private static final int CHEAP_EVERY = 24;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private final Random timers = new Random(1);
    private int blocks;

    /** The operator sees that it waits, and asks for haste. */
    @ParameterizedTest
    @CsvSource({"1, 0", "0, 6250", "1, 6250", "1, 25000"})
    void anExpiredHtlcGetsTheCoinAlsoWhenItsCloseIsHastened(int balances, int hastePerKw) {
        Pair idle = node.open(5_000_000);
        Pair ours = node.open(5_000_000);
        int expiry = TestNode.HEIGHT + 6;
        ours.pay(ours.bob, 1, HTLC_SAT * 1000, expiry);
        ours.exchange();
        begin(3_000_000, 3_200);
        sleepUntil(expiry + EXPIRY_DELTA - LEFT);
        if (balances > 0) {
            node.close(idle);
        }
        node.close(ours);
        hasten(ours, hastePerKw);

        mine(LEFT);

        assertTakenBack(ours);
    }

    /** Haste at less than blocks ask for by now leaves it waiting like any other. */
    @ParameterizedTest
    @CsvSource({"0", "3200", "4000", "5000", "6250"})
    void anHtlcThatIsDueGetsTheCoinOfAHastenedBalance(int hastePerKw) {
        Pair idle = node.open(5_000_000);
        Pair due = node.open(5_000_000);
        due.pay(due.alice, 1_000, HTLC_SAT * 1000, TestNode.HEIGHT + 19);
        due.exchange();
        begin(3_000_000, 3_200);
        node.close(idle);
        hasten(idle, hastePerKw);
        node.close(due);
        node.learnsPreimage(due);

        mine(19);

        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }

    /** The budget pays for the rate of the commitment alone, and with its child for less than blocks ask for. */
    @ParameterizedTest
    @CsvSource({"0, 5000", "0, 8000", "0, 9000", "0, 14000", "10, 18000", "10, 19000", "10, 30000"})
    void alsoWhereTheBudgetPaysForLessThanTheRate(int distantHtlcs, long budgetSat) {
        Pair idle = node.open(5_000_000);
        for (int payment = 1; payment <= distantHtlcs; payment++) {
            idle.pay(idle.alice, payment, 5_000_000, TestNode.HEIGHT + 500);
        }
        idle.exchange();
        Pair due = node.open(5_000_000);
        due.pay(due.alice, 1_000, HTLC_SAT * 1000, TestNode.HEIGHT + 19);
        due.exchange();
        begin(3_000_000, 3_200);
        node.close(idle);
        node.tell(idle, new Command.Hasten(PER_KW, budgetSat));
        node.close(due);
        node.learnsPreimage(due);

        mine(19);

        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }

    private void hasten(Pair pair, int perKw) {
        if (perKw > 0) {
            node.tell(pair, new Command.Hasten(perKw, 100_000));
        }
    }

    private static void assertTakenBack(Pair ours) {
        assertThat(HubWithOneWallet.state(ours).facts().taken().values().stream().anyMatch(taken ->
                taken.created().filter(created -> created.amountSat() == HTLC_SAT).isPresent()))
                .as("taken back in time").isTrue();
    }

    private void sleepUntil(int height) {
        while (node.chain.ledger.height() < height) {
            node.chain.book.mined(node.chain.ledger.height() + 1, node.chain.ledger.mine());
        }
        node.hub.height = height;
        node.hub.followedSince = height;
    }

    private void begin(long walletSat, int laterPerKw) {
        node.earn(1, walletSat);
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", 50_000L);
        node.hub.claimSat = walletSat / 2;
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = laterPerKw;
    }

    private void mine(int count) {
        for (int block = 0; block < count; block++) {
            int perKw = ++blocks % CHEAP_EVERY == 0 ? node.hub.laterPerKw : PER_KW;
            node.chain.ledger.fullBelowPerKw = perKw * 19L / 20;
            node.shuffle(timers);
            node.mineUntil(node.chain.ledger.height() + 1);
        }
    }
}
