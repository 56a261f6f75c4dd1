package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A commitment that has time holds the one large coin of a wallet that pays for all. Blocks ask for 25 satoshi per
 * virtual byte, every 24th takes less, and the estimates say so.
 */
@Tag("proof")
class CoinThatStaysWithACommitmentTest {
    private static final long HTLC_SAT = 2_000_000;
    private static final int PER_KW = 6_250;
    private static final int EXPIRY_DELTA = 80;
    /** Blocks between the end of an outage and the expiry upstream. */
    private static final int LEFT = 15;
    private static final int CHEAP_EVERY = 24;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private final Random timers = new Random(1);
    private int blocks;

    /** Its child pays more than half of the coin; what is left is many times what the HTLC needs. */
    @Test
    @Tag("found")
    void alsoWhereTheHeavyOneLeavesLessThanHalf() {
        anHtlcThatIsDueGetsWhatAHeavyOneLeaves(300_000, 5_000);
    }

    @ParameterizedTest
    @CsvSource({"500000, 5000", "300000, 6250", "300000, 4400"})
    void anHtlcThatIsDueGetsWhatAHeavyOneLeaves(long walletSat, int laterPerKw) {
        Pair heavy = node.open(5_000_000);
        for (int payment = 1; payment <= 240; payment++) {
            heavy.pay(heavy.alice, payment, 5_000_000, TestNode.HEIGHT + 500);
        }
        heavy.exchange();
        Pair due = node.open(5_000_000);
        due.pay(due.alice, 1_000, HTLC_SAT * 1000, TestNode.HEIGHT + 19);
        due.exchange();
        begin(walletSat, laterPerKw);
        node.close(heavy);
        node.close(due);
        node.learnsPreimage(due);

        mine(19);

        assertThat(HubWithOneWallet.isClaimed(due)).as("claimed in time").isTrue();
    }

    /** A small coin pays for the commitment, and what is left of it for a transaction that no block takes. */
    @ParameterizedTest
    @CsvSource({"0, 14000", "1, 0", "1, 30000", "1, 14000"})
    void anHtlcThatExpiredInAnOutageGetsMoreThanASmallCoin(int balances, long smallSat) {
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
        node.earn(smallSat > 0 ? 1 : 0, smallSat);
        node.close(ours);

        mine(LEFT);

        assertTakenBack(ours);
    }

    /** The hub had begun to take it back, with a coin that sufficed then. Fees have risen while it was away. */
    @ParameterizedTest
    @CsvSource({"0, 4000", "0, 6000", "1, 30000", "1, 4000", "1, 6000"})
    void alsoWhereItsTransactionIsFromBeforeTheOutage(int balances, long smallSat) {
        Pair idle = node.open(5_000_000);
        Pair ours = node.open(5_000_000);
        int expiry = TestNode.HEIGHT + 6;
        ours.pay(ours.bob, 1, HTLC_SAT * 1000, expiry);
        ours.exchange();
        begin(3_000_000, 1_000);
        node.earn(1, smallSat);
        node.blocksAsk(1_000);
        node.close(ours);
        node.mineUntil(expiry);
        assertThat(HubWithOneWallet.state(ours).claims()).anyMatch(claim -> !claim.coins().isEmpty());
        node.blocksAsk(PER_KW);
        node.hub.laterPerKw = 3_200;
        sleepUntil(expiry + EXPIRY_DELTA - LEFT);
        if (balances > 0) {
            node.close(idle);
        }

        mine(LEFT);

        assertTakenBack(ours);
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
