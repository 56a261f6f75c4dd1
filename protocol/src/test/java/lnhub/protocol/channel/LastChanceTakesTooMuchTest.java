package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The hub has the preimages of HTLCs that it took on in calm, its peers are silent, and blocks ask for 500 sat/vB. */
@Tag("proof")
class LastChanceTakesTooMuchTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int SPIKE_PER_KW = 125_000;
    private static final int CALM_PER_KW = 2_500;
    /** A second stage with one coin and change, at most. */
    private static final long ALONE_WEIGHT = 1_200;

    private final HubWithOneWallet node = new HubWithOneWallet();
    private final List<Pair> pairs = new ArrayList<>();
    private long walletSat;

    /** Estimates are right. An equal part of the wallet is no plenty where another channel needs all of it. */
    @ParameterizedTest
    @CsvSource({"4, 12", "9, 24"})
    void smallHtlcsLeaveTheWalletToLargeOnesOfAnotherChannel(int small, int large) {
        earn(small + 1, 370_000);
        for (int channel = 0; channel < small; channel++) {
            node.close(holds(1, 200_000, EXPIRY));
        }
        Pair busy = holds(large, 9_000_000 / large, EXPIRY + 30);
        mineUntil(EXPIRY - 30);
        node.blocksAsk(SPIKE_PER_KW);
        pairs.subList(0, small).forEach(node::learnsPreimage);
        mineUntil(EXPIRY + 2);
        node.close(busy);
        node.learnsPreimage(busy);
        mineUntil(EXPIRY + 30);

        assertThat(HubWithOneWallet.state(busy).facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .count()).as("large ones claimed, after fees of %d sat", feesSat()).isEqualTo(large);
    }

    /** Their commitments have been in a block for so long that the hub has taken its balances, or not quite. */
    @ParameterizedTest
    @CsvSource({"4, 12, 60", "4, 12, 200", "9, 24, 200"})
    void alsoWhereTheBalanceWasTakenBefore(int small, int large, int blocks) {
        int expiry = TestNode.HEIGHT + blocks;
        earn(small + 1, 370_000);
        for (int channel = 0; channel < small; channel++) {
            node.close(holds(20_000, 1, 200_000, expiry));
        }
        Pair busy = holds(large, 9_000_000 / large, expiry + 30);
        mineUntil(expiry - 30);
        node.blocksAsk(SPIKE_PER_KW);
        pairs.subList(0, small).forEach(node::learnsPreimage);
        mineUntil(expiry + 2);
        node.close(busy);
        node.learnsPreimage(busy);
        mineUntil(expiry + 30);

        assertThat(HubWithOneWallet.state(busy).facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .count()).as("large ones claimed, after fees of %d sat", feesSat()).isEqualTo(large);
    }

    /** The preimages come late and one by one, and the last block but one is empty. */
    @ParameterizedTest
    @CsvSource({"1, 260000", "5, 260000", "12, 260000"})
    void noStepBeyondHalfIsAboveTheNextBlock(int htlcs, long htlcSat) {
        earn(10, 2_000_000);
        Pair pair = holds(htlcs, htlcSat, EXPIRY);
        node.close(pair);
        mineUntil(EXPIRY - 20);
        node.blocksAsk(SPIKE_PER_KW);
        mineUntil(EXPIRY - 2);
        long beforeSat = feesSat();
        node.learnsPreimage(pair);
        node.chain.ledger.fullBelowPerKw = Integer.MAX_VALUE;
        node.readsBlocks = false;
        mineUntil(EXPIRY - 1);
        node.blocksAsk(SPIKE_PER_KW);
        node.readsBlocks = true;
        mineUntil(EXPIRY);

        assertThat(HubWithOneWallet.isClaimed(pair)).isTrue();
        assertThat(feesSat() - beforeSat).isLessThanOrEqualTo(
                htlcs * ALONE_WEIGHT * ClaimBatch.leastStep(SPIKE_PER_KW) / 1000);
    }

    private void earn(int coins, long coinSat) {
        walletSat = coins * coinSat;
        node.earn(coins, coinSat);
        node.readsBlocks = true;
        node.hub.claimSat = walletSat;
        node.estimates(CALM_PER_KW);
    }

    private Pair holds(int htlcs, long htlcSat, int expiry) {
        return holds(200_000, htlcs, htlcSat, expiry);
    }

    private Pair holds(long balanceSat, int htlcs, long htlcSat, int expiry) {
        Pair pair = node.open(balanceSat);
        pairs.add(pair);
        for (int payment = 0; payment < htlcs; payment++) {
            pair.pay(pair.alice, 100L * pairs.size() + payment, htlcSat * 1000, expiry);
        }
        pair.exchange();
        return pair;
    }

    /** With what a node leaves of its wallet to a channel, for the one that gets least. */
    private void mineUntil(int height) {
        while (node.chain.ledger.height() < height) {
            long[] weights = pairs.stream().mapToLong(pair -> ClaimWeight.of(pair.bob.state())).sorted().toArray();
            long others = Arrays.stream(weights).skip(1).sum();
            long allSat = walletSat - feesSat();
            int perKw = node.hub.context(pairs.getFirst().bob.ref).feerateWithin().applyAsInt(18);
            node.hub.claimSat = Math.max(allSat / pairs.size(), allSat - others * perKw / 1000);
            node.hub.walletSat = allSat;
            node.hub.promisedWeight = Arrays.stream(weights).sum();
            node.mineUntil(node.chain.ledger.height() + 1);
        }
    }

    private long feesSat() {
        return node.chain.book.feesSat(node.hub);
    }
}
