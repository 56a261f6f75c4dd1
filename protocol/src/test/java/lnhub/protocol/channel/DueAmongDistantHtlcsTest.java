package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has paid on HTLCs of which one is due and the others have most of a day. Blocks ask for more than the
 * estimate. His wallet has plenty, and the one that is due could pay for itself several times.
 */
@Tag("proof")
class DueAmongDistantHtlcsTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(5, 2_000_000, true), ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;

    /**
     * Blocks ask for less than twice the estimate. With the next step all together would cost more than the largest
     * could pay alone, so the smallest is to be left out: the one that is due, without which no step is taken.
     */
    @ParameterizedTest
    @CsvSource({"250000, 1100000, 0, 270000, 18, 20000, 38000", "250000, 1100000, 20, 270000, 18, 20000, 38000",
        "500000, 2000000, 10, 600000, 18, 65000, 123500", "250000, 1100000, 0, 270000, 6, 33000, 36000",
        "250000, 1100000, 20, 270000, 6, 33000, 36000", "60000, 300000, 60, 70000, 6, 3200, 3500"})
    void theSmallestIsNotKeptInATransactionThatIsRaisedNoMore(long dueSat, long largestSat, int others,
            long otherSat, int left, int estimatePerKw, int blocksPerKw) {
        List<Long> distant = new ArrayList<>(Collections.nCopies(others, otherSat));
        distant.add(largestSat);
        isClaimed(dueSat, distant, left, estimatePerKw, blocksPerKw);
    }

    @ParameterizedTest
    @CsvSource({"0, 2500, 10000", "40, 2500, 7500", "40, 2500, 10000", "40, 253, 5000"})
    void theWeightOfOthersDoesNotHoldItBack(int others, int estimatePerKw, int blocksPerKw) {
        isClaimed(200_000, Collections.nCopies(others, 200_000L), 18, estimatePerKw, blocksPerKw);
    }

    /** @param left blocks until the first expires when the preimages come */
    private void isClaimed(long dueSat, List<Long> distant, int left, int estimatePerKw, int blocksPerKw) {
        chained.pair.hold = true;
        chained.pair.pay(chained.alice.end, 1, dueSat * 1000, EXPIRY);
        for (int i = 0; i < distant.size(); i++) {
            chained.pair.pay(chained.alice.end, i + 2, distant.get(i) * 1000, EXPIRY + 100);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - left - ledger.height());
        hub.end.node.feeratePerKw = estimatePerKw;
        for (int id = 0; id <= distant.size(); id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
        ledger.fullBelowPerKw = blocksPerKw;
        chained.mine(EXPIRY - ledger.height());

        OnChain state = (OnChain) hub.end.state();
        assertThat(ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.isContested(EXPIRY + 1)).mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back, with claims at %s",
                        state.claims().stream().map(PublishedClaim::feeratePerKw).toList()).isZero();
    }
}
