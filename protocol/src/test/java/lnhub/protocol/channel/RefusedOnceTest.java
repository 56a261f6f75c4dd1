package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A large HTLC that the hub has offered expires together with a small one. The peer takes the small one in the moment
 * in which the hub publishes what takes both back, so that is refused. With each block another small one expires: if
 * the large one stayed behind all these, the peer would have it once it has expired upstream. The hub is Alice.
 */
class RefusedOnceTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 30;
    private static final int UPSTREAM_LEFT = 75;
    private static final long LARGE_SAT = 3_000_000;
    private static final int LARGE = 0;
    private static final int BESIDE = 1;

    private final SimLedger ledger = new SimLedger(HEIGHT);

    /** Neither coin comes back as two. In the storm the small ones use up the whole reserve. */
    @ParameterizedTest
    @CsvSource({"90000, 1000, 10000, 75", "300000, 13000, 40000, 25"})
    void aLargeHtlcDoesNotWaitForAllSmallOnes(long coinSat, int feeratePerKw, long smallSat, int later) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(1, coinSat, true),
                ChannelPolicy.DEFAULT);
        offer(chained.pair, smallSat, later);
        chained.alice.end.node.feeratePerKw = feeratePerKw;
        chained.bob.mute = true;
        chained.mine(EXPIRY - 1 - ledger.height());
        chained.bob.tell(new Command.Settle(BESIDE, new Settlement.Fulfilled(Onions.preimage(BESIDE + 1)),
                Optional.empty()));
        Bytes rival = chained.rival(chained.bob, List.of(output(chained, BESIDE)), 100_000, 50_000);
        chained.mine(() -> assertThat(ledger.publish(List.of(rival))).isEmpty());
        assertThat(chained.book.refused()).isNotEmpty();
        chained.alice.tell(new Command.OutputSpentUnconfirmed(output(chained, BESIDE), rival));
        OutPoint large = output(chained, LARGE);
        while (ledger.height() < EXPIRY + UPSTREAM_LEFT && chained.book.spends(Set.of(large)).isEmpty()) {
            chained.alice.tell(new Command.PayDebts());
            chained.mine(1);
        }
        assertThat(chained.book.spends(Set.of(large))).as("taken back before it is failed upstream").isNotEmpty();
    }

    /** @param later so many small ones expire after the large one; some expire before, and end the channel */
    private static void offer(Pair pair, long smallSat, int later) {
        pair.hold = true;
        pair.pay(pair.alice, LARGE + 1, LARGE_SAT * 1000, EXPIRY);
        pair.pay(pair.alice, BESIDE + 1, smallSat * 1000, EXPIRY);
        for (int blocks = -4; blocks <= later; blocks++) {
            if (blocks != 0) {
                pair.pay(pair.alice, 10 + blocks, smallSat * 1000, EXPIRY + blocks);
            }
        }
        pair.exchange();
        pair.disconnect();
    }

    private static OutPoint output(ChainedPair chained, long id) {
        End hub = chained.alice.end;
        return ChainClaims.of((OnChain) hub.state(), hub.node.signer(hub.ref)).orElseThrow().htlcs().values().stream()
                .filter(output -> output.htlc().id() == id).findFirst().orElseThrow().outPoint();
    }
}
