package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.transactions.OutPoint;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, claims HTLCs on his own commitment together, and blocks are dearer than he pays until the first has
 * expired. Nobody pins anything. That one may be lost, and shall not take the others with it.
 */
class PartingFromExpiredTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int ESTIMATE_PER_KW = 6_250;
    private static final long HTLC_SAT = 400_000;
    private static final int MOST_OF_A_DAY = 100;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;
    private ChainEnd hub;

    @ParameterizedTest
    @CsvSource({"1", "3"})
    void thoseInTheirLastBlockKeepTheirCoinAndTheirSteps(int coins) {
        receive(new TestWallet(coins, 2_000_000, true), HTLC_SAT, 10, HTLC_SAT, 1);
        close(2, ESTIMATE_PER_KW);
        assertThat(lostSat(8_000, 8_000, 1)).as("what the peer can take back").isLessThanOrEqualTo(HTLC_SAT);
    }

    @ParameterizedTest
    @CsvSource({"400000, 20, 400000"})
    void theFeeOfAllIsNotSpentOnTheOneThatHasExpired(long firstSat, int others, long eachSat) {
        receive(takenOnWith(others), firstSat, others, eachSat, MOST_OF_A_DAY);
        close(7, 3 * ESTIMATE_PER_KW);
        assertThat(lostSat(14_000, ESTIMATE_PER_KW * 3L / 4, MOST_OF_A_DAY)).as("what the peer can take back")
                .isLessThanOrEqualTo(firstSat);
    }

    private static TestWallet takenOnWith(int others) {
        long weight = ClaimWeight.ofCommitment(CommitmentFormat.ANCHORS)
                + (1 + others) * ClaimWeight.ofEach(CommitmentFormat.ANCHORS);
        return new TestWallet(3, weight * ESTIMATE_PER_KW / 1000 / 3, true);
    }

    private void receive(TestWallet wallet, long firstSat, int others, long eachSat, int later) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, wallet, ChannelPolicy.DEFAULT, 0);
        hub = chained.bob;
        chained.pair.hold = true;
        chained.pair.pay(chained.alice.end, 1, firstSat * 1000, EXPIRY);
        for (int i = 0; i < others; i++) {
            chained.pair.pay(chained.alice.end, i + 2, eachSat * 1000, EXPIRY + later);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
    }

    /** @param left blocks until the first expires when the preimages come; the commitment takes one */
    private void close(int left, int soonPerKw) {
        chained.mine(EXPIRY - left - ledger.height());
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        hub.end.node.soonPerKw = soonPerKw;
        int htlcs = hub.end.commitments().received().htlcs().size();
        for (int id = 0; id < htlcs; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
    }

    /** Blocks ask for one rate until the first has expired, and for another then. */
    private long lostSat(long beforePerKw, long afterPerKw, int later) {
        Map<OutPoint, Long> lost = new HashMap<>();
        while (ledger.height() < EXPIRY + later) {
            ledger.fullBelowPerKw = ledger.height() < EXPIRY ? beforePerKw : afterPerKw;
            hub.tell(new Command.PayDebts());
            chained.mine(1);
            contested().forEach(claim -> lost.put(claim.outPoint(), claim.amountSat()));
        }
        return lost.values().stream().mapToLong(Long::longValue).sum();
    }

    private List<Claim> contested() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.isContested(ledger.height() + 1)).toList();
    }
}
