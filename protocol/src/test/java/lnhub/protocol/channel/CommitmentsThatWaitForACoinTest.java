package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Commitments wait in the mempool with the little that they pay themselves, until a coin is free for their child. That
 * says nothing against the estimate, which they have never offered: if they paid for those blocks, the first would take
 * the coins of the last.
 */
@Tag("proof")
class CommitmentsThatWaitForACoinTest {
    private static final int EXPIRY = TestNode.HEIGHT + ChannelPolicy.DEFAULT.fulfillSafetyBlocks() + 1;
    private static final long HTLC_SAT = 2_000_000;
    /** 25 satoshi per virtual byte, all the time. */
    private static final int PER_KW = 6_250;
    private static final long RESERVE_PER_CHANNEL_SAT = 50_000;

    private final HubWithOneWallet hub = new HubWithOneWallet();

    private Pair closedForAnHtlc() {
        Pair pair = hub.closedWith(HTLC_SAT, EXPIRY);
        hub.learnsPreimage(pair);
        return pair;
    }

    @Test
    void aReserveInOneCoinPaysForAllChannelsThatCloseInOneBlock() {
        int channels = 24;
        hub.earn(1, channels * RESERVE_PER_CHANNEL_SAT);
        hub.blocksAsk(PER_KW);
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < channels; i++) {
            pairs.add(closedForAnHtlc());
        }
        hub.mineUntil(EXPIRY);
        assertThat(pairs.stream().filter(HubWithOneWallet::isClaimed).count()).isEqualTo(channels);
        assertThat(hub.chain.book.feesSat(pairs.getFirst().bob.node))
                .isLessThan(channels * RESERVE_PER_CHANNEL_SAT / 2);
    }

    @Test
    void aCoinThatComesLateIsNotGivenToMiners() {
        hub.earn(0, 0);
        hub.blocksAsk(PER_KW);
        Pair pair = closedForAnHtlc();
        hub.mineUntil(EXPIRY - 5);
        hub.earn(1, 300_000);
        hub.mineUntil(EXPIRY);
        assertThat(HubWithOneWallet.isClaimed(pair)).isTrue();
        assertThat(hub.chain.book.feesSat(pair.bob.node)).isLessThan(25_000);
    }

    /** What the first commitment leaves of the wallet makes a child for another, far below the estimate. */
    @Test
    void aChildThatHadOnlyACrumbDoesNotTakeTheDepositOfAll() {
        hub.earn(1, 14_000);
        hub.blocksAsk(PER_KW);
        List<Pair> pairs = Stream.generate(this::closedForAnHtlc).limit(4).toList();
        hub.mineUntil(EXPIRY - 8);
        hub.earn(1, 300_000);
        hub.mineUntil(EXPIRY);
        assertThat(pairs.stream().filter(HubWithOneWallet::isClaimed).count()).isEqualTo(pairs.size());
        assertThat(hub.chain.book.feesSat(pairs.getFirst().bob.node)).isLessThan(100_000);
    }

    @Test
    void norDoesAnHtlcTransactionThatHadOnlyACrumb() {
        hub.earn(1, 14_000);
        hub.blocksAsk(PER_KW);
        Pair pair = closedForAnHtlc();
        hub.mineUntil(EXPIRY - 8);
        assertThat(HubWithOneWallet.state(pair).spentBy()).isPresent();
        hub.earn(1, 300_000);
        hub.mineUntil(EXPIRY);
        assertThat(HubWithOneWallet.isClaimed(pair)).isTrue();
        assertThat(hub.chain.book.feesSat(pair.bob.node)).isLessThan(25_000);
    }
}
