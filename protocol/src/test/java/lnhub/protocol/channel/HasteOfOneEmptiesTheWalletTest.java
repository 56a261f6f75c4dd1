package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has paid on HTLCs of which one is due and the others have most of a day. His wallet has what they were
 * taken on with, and fees do not rise: only the next few blocks are estimated to be dearer than later ones.
 */
@Tag("proof")
class HasteOfOneEmptiesTheWalletTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int LATER = 100;
    private static final int DISTANT = 40;
    private static final long DISTANT_SAT = 200_000;
    private static final int ESTIMATE_PER_KW = 6_250;
    private static final int COINS = 3;
    private static final long WALLET_SAT = (ClaimWeight.ofCommitment(CommitmentFormat.ANCHORS)
            + (1 + DISTANT) * ClaimWeight.ofEach(CommitmentFormat.ANCHORS)) * ESTIMATE_PER_KW / 1000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(COINS, WALLET_SAT / COINS, true), ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @CsvSource({"60000, 6, 12500", "200000, 6, 12500", "1000000, 6, 12500"})
    void coinsThatSufficeForAllSaveAll(long dueSat, int left, int soonPerKw) {
        assertThat(lostSat(dueSat, left, soonPerKw)).as("what the peer can take back").isZero();
    }

    /** With seven blocks left the claim for all is in the mempool before the estimate for its time is higher. */
    @Test
    void nobodyHurriesForOneThatIsLeftOut() {
        assertThat(lostSat(60_000, 7, 18_750)).as("what the peer can take back").isLessThanOrEqualTo(60_000);
    }

    @Test
    void manyAreNotGivenUpForOneThatIsWorthNoMoreThanEach() {
        assertThat(lostSat(DISTANT_SAT, 7, 18_750)).as("what the peer can take back")
                .isLessThanOrEqualTo(DISTANT_SAT);
    }

    /** Its steps ask for a rate that the coins do not pay, and for which the others would be left out. */
    @Test
    void whatWasKeptTogetherIsNotGivenUpForTheNextStep() {
        assertThat(lostSat(1_000_000, 7, 18_750)).as("what the peer can take back").isLessThanOrEqualTo(1_000_000);
    }

    /** The commitment has paid for haste too, and what is left does not suffice for all at any rate. */
    @Test
    void thoseThatHaveTimeDoNotShareTheHasteWhereSomeAreLostAnyway() {
        assertThat(lostSat(1_000_000, 6, 18_750)).as("what the peer can take back")
                .isLessThanOrEqualTo(8 * DISTANT_SAT);
    }

    /** @param left blocks until the first expires when the preimages come; the commitment takes one */
    private long lostSat(long dueSat, int left, int soonPerKw) {
        chained.pair.hold = true;
        chained.pair.pay(chained.alice.end, 1, dueSat * 1000, EXPIRY);
        for (int i = 0; i < DISTANT; i++) {
            chained.pair.pay(chained.alice.end, i + 2, DISTANT_SAT * 1000, EXPIRY + LATER);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - left - ledger.height());
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        hub.end.node.soonPerKw = soonPerKw;
        for (int id = 0; id <= DISTANT; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
        // That chain takes transactions for heavier than they are.
        ledger.fullBelowPerKw = soonPerKw * 3L / 4;
        chained.mine(EXPIRY - ledger.height());
        Set<Claim> lost = new HashSet<>(contested());
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 3L / 4;
        chained.mine(LATER);
        lost.addAll(contested());
        return lost.stream().collect(Collectors.toMap(Claim::outPoint, Claim::amountSat, Math::max)).values().stream()
                .mapToLong(Long::longValue).sum();
    }

    private List<Claim> contested() {
        return ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.isContested(ledger.height() + 1)).toList();
    }
}
