package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Twelve channels of the hub end with nothing but balances, and no HTLC is anywhere. The next block costs 120 satoshi
 * per virtual byte, every twelfth takes 100, and the estimates say so. Nobody attacks.
 */
@Tag("proof")
class PaidCommitmentKeepsItsCoinTest {
    private static final int CHANNELS = 12;
    private static final long WALLET_SAT = 600_000;
    private static final int NEXT_PER_KW = 30_000;
    private static final int PATIENT_PER_KW = 25_000;
    private static final int CHEAP_EVERY = 12;
    /** A commitment and its child at the rate of the next block. */
    private static final long EACH_SAT = 60_000;
    /** In tenths. */
    private static final int LEAP = 22;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private final List<Pair> idle = new ArrayList<>();

    /** @param reserveSat with 0 none waits for spare coins */
    @ParameterizedTest
    @CsvSource({"0, 1, 1", "0, 3, 1", "0, 6, 1", "50000, 1, 1", "50000, 3, 1", "50000, 6, 1", "50000, 6, 2"})
    void noFeeIsPaidForNothing(long reserveSat, int coins, long seed) {
        end(reserveSat, coins);
        Random timers = new Random(seed);
        for (int block = 1; block <= 4 * CHEAP_EVERY; block++) {
            mine(block % CHEAP_EVERY == 0 ? PATIENT_PER_KW : NEXT_PER_KW, timers);
        }

        assertOnlyCommitmentsWerePaidFor(EACH_SAT);
    }

    /** By a tenth of a satoshi per virtual byte with each block: no child offers all of it, and none is far behind. */
    @ParameterizedTest
    @CsvSource({"0, 3", "0, 6", "50000, 3", "50000, 6"})
    void norWhereTheEstimateCreepsUp(long reserveSat, int coins) {
        end(reserveSat, coins);
        Random timers = new Random(1);
        for (int block = 1; block <= 3 * CHEAP_EVERY; block++) {
            node.estimates(PATIENT_PER_KW + 25 * block);
            mine(block % CHEAP_EVERY == 0 ? PATIENT_PER_KW : NEXT_PER_KW, timers);
        }

        assertOnlyCommitmentsWerePaidFor(EACH_SAT);
    }

    /** All children have fallen behind at once, and the wallet is too short to raise them together. Then fees fall. */
    @ParameterizedTest
    @CsvSource({"0, 3", "0, 6", "50000, 3", "50000, 6"})
    void norWhereItLeaps(long reserveSat, int coins) {
        end(reserveSat, coins);
        Random timers = new Random(1);
        node.estimates(LEAP * PATIENT_PER_KW / 10);
        node.hub.soonPerKw = LEAP * NEXT_PER_KW / 10;
        for (int block = 1; block <= 3 * CHEAP_EVERY; block++) {
            mine(LEAP * (block % CHEAP_EVERY == 0 ? PATIENT_PER_KW : NEXT_PER_KW) / 10, timers);
        }
        node.estimates(PATIENT_PER_KW);
        node.hub.soonPerKw = NEXT_PER_KW;
        mine(PATIENT_PER_KW, timers);

        assertOnlyCommitmentsWerePaidFor(LEAP * EACH_SAT / 10);
    }

    /** The same with one restart while they wait. Channels wake in any order: the first may be one without a child. */
    @ParameterizedTest
    @CsvSource({"0, 3, true", "0, 6, true", "50000, 3, false", "50000, 6, false", "50000, 3, true", "50000, 6, true"})
    void norAfterARestart(long reserveSat, int coins, boolean restarts) {
        end(reserveSat, coins);
        Random timers = new Random(1);
        node.estimates(LEAP * PATIENT_PER_KW / 10);
        node.hub.soonPerKw = LEAP * NEXT_PER_KW / 10;
        for (int block = 1; block <= CHEAP_EVERY; block++) {
            mine(LEAP * (block % CHEAP_EVERY == 0 ? PATIENT_PER_KW : NEXT_PER_KW) / 10, timers);
            if (restarts && block == 3) {
                node.restarts();
            }
        }
        node.estimates(PATIENT_PER_KW);
        node.hub.soonPerKw = NEXT_PER_KW;
        mine(PATIENT_PER_KW, timers);

        long closed = idle.stream().filter(pair -> HubWithOneWallet.state(pair).spend().isPresent()).count();
        assertThat(WALLET_SAT - walletSat()).as("what the wallet has paid for %d commitments", closed)
                .isLessThanOrEqualTo(closed * LEAP * EACH_SAT / 10);
    }

    /** The last channel gets no coin, and has one small HTLC whose preimage is known. */
    @ParameterizedTest
    @CsvSource({"0, 19, 1000", "50000, 500, 1000", "50000, 19, 1000", "0, 19, 3600", "50000, 500, 3600",
        "50000, 19, 3600"})
    void norForACrumbThatIsDue(long reserveSat, int expiresIn, long htlcSat) {
        end(reserveSat, 6, last -> {
            last.pay(last.alice, 1, htlcSat * 1000, TestNode.HEIGHT + expiresIn);
            last.exchange();
        });
        node.learnsPreimage(idle.getLast());
        Random timers = new Random(1);
        node.estimates(LEAP * PATIENT_PER_KW / 10);
        node.hub.soonPerKw = LEAP * NEXT_PER_KW / 10;
        for (int block = 1; block <= CHEAP_EVERY; block++) {
            mine(LEAP * (block % CHEAP_EVERY == 0 ? PATIENT_PER_KW : NEXT_PER_KW) / 10, timers);
        }
        node.estimates(PATIENT_PER_KW);
        node.hub.soonPerKw = NEXT_PER_KW;
        mine(PATIENT_PER_KW, timers);

        assertOnlyCommitmentsWerePaidFor(LEAP * EACH_SAT / 10);
    }

    private void end(long reserveSat, int coins) {
        end(reserveSat, coins, last -> { });
    }

    private void end(long reserveSat, int coins, Consumer<Pair> inTheLast) {
        node.earn(coins, WALLET_SAT / coins);
        Stream.generate(() -> node.open(5_000_000)).limit(CHANNELS).forEach(idle::add);
        inTheLast.accept(idle.getLast());
        node.hub.policy = Records.with(node.hub.policy, "claimReserveSat", reserveSat);
        node.estimates(PATIENT_PER_KW);
        node.hub.soonPerKw = NEXT_PER_KW;
        share();
        idle.forEach(node::close);
    }

    private void assertOnlyCommitmentsWerePaidFor(long eachSat) {
        long closed = idle.stream().filter(pair -> HubWithOneWallet.state(pair).spend().isPresent()).count();
        assertThat(closed).isPositive();
        assertThat(WALLET_SAT - walletSat()).as("what the wallet has paid for %d commitments", closed)
                .isLessThanOrEqualTo(closed * eachSat);
    }

    /** Each channel has a timer of its own: any of them may be the first to ask after a block. */
    private void mine(int blockAsksPerKw, Random timers) {
        node.chain.ledger.fullBelowPerKw = blockAsksPerKw * 19L / 20;
        node.shuffle(timers);
        node.mineUntil(node.chain.ledger.height() + 1);
        share();
        idle.forEach(pair -> node.tell(pair, new Command.PayDebts()));
        share();
    }

    /** As WalletShare has it without HTLCs: all, less the fees of what waits. */
    private void share() {
        node.hub.claimSat = Math.max(1, walletSat() - node.chain.ledger.waitingBelow(Integer.MAX_VALUE).stream()
                .filter(waiting -> waiting.parsed().outputs().size() == 1).mapToLong(SimMempool.Entry::feeSat).sum());
    }

    private long walletSat() {
        return node.chain.book.unspentSat(node.hub.coinScript()).values().stream().mapToLong(sat -> sat).sum();
    }
}
