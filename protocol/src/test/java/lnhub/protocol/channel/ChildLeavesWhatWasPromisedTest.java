package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A peer has no more HTLCs paid on than the least reserve pays for, and falls silent. Estimates stay, and are right; a
 * few blocks are too full for the child of our commitment, as they allow for. The hub is Bob.
 */
@Tag("proof")
class ChildLeavesWhatWasPromisedTest {
    private static final int HEIGHT = 1_000;
    /** hub.channel.max-accepted-htlcs and the fee reserves of reference.conf. */
    private static final int SLOTS = 240;
    private static final long WALLET_SAT = 300_000;
    private static final long PER_CHANNEL_SAT = 50_000;
    private static final int CHEAP_PER_KW = 253;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private ChainedPair chained;
    private Pair pair;
    private int estimatePerKw;
    private int payments;
    private long paidOnSat;

    /** He is the payee too, and so chooses when they are told. */
    @Test
    void alsoForHtlcsWhosePreimagesComeLater() {
        estimates(2_500);
        pay(1, 2_000_000, HEIGHT + 25);
        pay(58, 48_000, HEIGHT + 60);
        fallSilent(SLOTS - payments);
        tellPreimages(0, 1);
        waitFor(7);
        chained.mine(3);
        tellPreimages(1, payments);
        allAreClaimed(HEIGHT + 60);
    }

    @Test
    void alsoWhereEachStepOfAHeavyCommitmentIsTheLeast() {
        estimates(5_000);
        pay(12, 400_000, HEIGHT + 25);
        fallSilent(SLOTS - payments);
        tellPreimages(0, payments);
        waitFor(3);
        allAreClaimed(HEIGHT + 25);
    }

    /** He chooses when the channel ends. */
    @Test
    void alsoLongBeforeTheyAreDue() {
        estimates(5_000);
        pay(12, 400_000, HEIGHT + 34);
        fallSilent(SLOTS - payments);
        tellPreimages(0, payments);
        chained.bob.tell(new Command.PeerError("no more"));
        waitFor(13);
        allAreClaimed(HEIGHT + 34);
    }

    /** Blocks ask for half as much again until the first is due: the wallet pays that, but not a leap beyond it. */
    @Test
    void alsoWhereItWasHeldBackUntilTheLastBlocks() {
        estimates(2_500);
        pay(1, 2_000_000, HEIGHT + 25);
        pay(58, 48_000, HEIGHT + 60);
        fallSilent(SLOTS - payments);
        tellPreimages(0, 1);
        ledger.fullBelowPerKw = estimatePerKw * 3 / 2;
        chained.mine(25);
        waitFor(0);
        tellPreimages(1, payments);
        allAreClaimed(HEIGHT + 60);
    }

    /** A mempool takes a child in place of another only if it pays more for its own weight, which each coin adds to. */
    @ParameterizedTest
    @CsvSource({"6, 2500, 58, 48000", "15, 2500, 58, 48000", "15, 5000, 11, 400000"})
    void alsoWhereTheWalletHasManyCoins(int coins, int perKw, int htlcs, long htlcSat) {
        estimates(perKw, coins);
        pay(1, 400_000, HEIGHT + 25);
        pay(htlcs, htlcSat, HEIGHT + 25);
        fallSilent(SLOTS - payments);
        tellPreimages(0, payments);
        ledger.fullBelowPerKw = estimatePerKw * 112L / 100;
        allAreClaimed(HEIGHT + 25);
    }

    /** Its budget is less than what is promised, and the wallet has both: it need not wait, and then leap. */
    @Test
    void butIsNotHeldBackWhereThereIsEnough() {
        estimates(2_500, 10);
        pay(1, 150_000, HEIGHT + 25);
        pay(30, 48_000, HEIGHT + 60);
        fallSilent(0);
        tellPreimages(0, 1);
        ledger.fullBelowPerKw = estimatePerKw * 2;
        chained.mine(25 - FeePolicy.PATIENCE - 1);
        assertThat(((OnChain) chained.bob.end.state()).facts().spend().isPresent()).as("is in a block").isTrue();
    }

    private void estimates(int perKw) {
        estimates(perKw, 1);
    }

    private void estimates(int perKw, int coins) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, WALLET_SAT / coins, true),
                Records.with(Records.with(ChannelPolicy.DEFAULT, "maxAcceptedHtlcs", SLOTS), "claimReserveSat",
                        PER_CHANNEL_SAT));
        pair = chained.pair;
        pair.hold = true;
        chained.ends().forEach(end -> end.end.node.feeratePerKw = CHEAP_PER_KW);
        pair.alice.tell(new Command.ChangeFeerate(CHEAP_PER_KW));
        pair.exchange();
        estimatePerKw = perKw;
        chained.ends().forEach(end -> end.end.node.feeratePerKw = perKw);
        pair.bob.node.claimSat = WALLET_SAT;
        pair.alice.node.claimSat = 100 * WALLET_SAT;
    }

    private void pay(int htlcs, long amountSat, int expiry) {
        for (int i = 0; i < htlcs; i++) {
            pair.pay(pair.alice, ++payments, amountSat * 1000, expiry);
        }
        pair.exchange();
        paidOnSat += htlcs * amountSat;
        assertThat(pair.bob.effects(Effect.Deliver.class).stream().distinct()).as("taken on").hasSize(payments);
    }

    /** @param tiny HTLCs that he adds with his last words */
    private void fallSilent(int tiny) {
        for (int payment = payments + 1; payment <= payments + tiny; payment++) {
            pair.pay(pair.alice, payment, 400_000, HEIGHT + 200);
        }
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        pair.disconnect();
        chained.alice.mute = true;
        ledger.fullBelowPerKw = 100L * estimatePerKw;
    }

    private void tellPreimages(int from, int to) {
        for (int id = from; id < to; id++) {
            chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)),
                    Optional.empty()));
        }
    }

    private void waitFor(int fullBlocks) {
        while (!(chained.bob.end.state() instanceof OnChain)) {
            chained.mine(1);
        }
        chained.mine(fullBlocks);
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = estimatePerKw * 3 / 4;
    }

    private void allAreClaimed(int expiry) {
        chained.mine(expiry - ledger.height());
        assertThat(((OnChain) chained.bob.end.state()).facts().taken().values().stream()
                .filter(ChainFacts.Taken::preimage).flatMap(taken -> taken.created().stream())
                .mapToLong(ChainFacts.Created::amountSat).sum())
                .as("what is claimed, for fees of %d sat", chained.book.feesSat(chained.bob.end.node))
                .isEqualTo(paidOnSat);
    }
}
