package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Alice, is away for two blocks. They have a revoked commitment, and the cheater's transactions for the HTLCs
 * that she has paid on. The next twenty ask for 500 sat/vB, the later ones for 10. His delay is the usual day, so a
 * little less is left of it; as with a bitcoind, the estimate for that is the one for twelve blocks.
 */
class PenaltyWithADayLeftInASpikeTest {
    private static final int EXPIRY = TestNode.HEIGHT + 500;
    private static final int HTLCS = 20;
    private static final int CALM_PER_KW = 2_500;
    private static final int SPIKE_PER_KW = 125_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT);
    private final TestNode hub = chained.alice.end.node;

    /** To sit it out would halve the outage that a breach survives, see below. */
    @Tag("found")
    @ParameterizedTest
    @CsvSource({"20000", "35000", "45000"})
    void whatHeCannotTouchForHoursIsNotBurnt(long htlcSat) {
        hub.laterFrom = FeePolicy.RELAXED_TARGET;
        hub.laterPerKw = CALM_PER_KW;
        breach(htlcSat);
        blocksAsk(SPIKE_PER_KW);
        chained.mine(20);
        blocksAsk(CALM_PER_KW);
        chained.mineUntilClosed(chained.alice, 40);

        assertThat(chained.book.feesSat(hub)).as("fees, also of the balances, for HTLCs of %d sat", HTLCS * htlcSat)
                .isLessThan(HTLCS * htlcSat / 2);
    }

    @Test
    void whereFeesStayHighAllIsTakenInTime() {
        hub.laterFrom = FeePolicy.RELAXED_TARGET;
        hub.laterPerKw = CALM_PER_KW;
        breach(100_000);
        blocksAsk(SPIKE_PER_KW);
        chained.mine(FeePolicy.RELAXED_TARGET / 2 + FeePolicy.PATIENCE);

        assertThat(ChainClaims.of((OnChain) chained.alice.end.state(), hub.signer(chained.alice.end.ref))
                .orElseThrow().open()).noneMatch(claim -> claim.kind() == Claim.Kind.PENALTY_DELAYED);
    }

    /** In the second case fees are the same all day, and so is what a full mempool asks for: that is no spike. */
    @ParameterizedTest
    @CsvSource({"2500, 253", "40000, 40000"})
    void anOutageOfLittleMoreThanHalfADayLeavesHimNothing(int dayPerKw, int minimumPerKw) {
        hub.laterFrom = FeePolicy.RELAXED_TARGET;
        hub.laterPerKw = dayPerKw;
        breach(100_000);
        hub.mempoolMinimum = minimumPerKw;
        ledger.spike(minimumPerKw);
        blocksAsk(50_000);
        chained.mine(70);
        List<Claim> open = !(chained.alice.end.state() instanceof OnChain state) ? List.of()
                : ChainClaims.of(state, hub.signer(chained.alice.end.ref)).orElseThrow().open();
        chained.alice.asleepUntil = ledger.height() + 76;
        chained.mine(75);

        assertThat(open.stream().filter(claim -> claim.isContested(ledger.height()))
                .filter(claim -> chained.book.spends(Set.of(claim.outPoint())).isEmpty())
                .mapToLong(Claim::amountSat).sum()).as("what the cheater can take before the hub is back").isZero();
    }

    private void blocksAsk(int perKw) {
        hub.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw;
    }

    private void breach(long htlcSat) {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.forward(chained.alice.end, payment, htlcSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        Rogue cheater = new Rogue(chained.pair.bob.node, chained.pair.bob.ref);
        cheater.keep(chained.pair.bob.ref, chained.pair.bob.state());
        cheater.earn(1, ledger, chained.book);
        Rogue.Kept revoked = cheater.kept().getFirst();
        chained.pair.pay(chained.alice.end, HTLCS + 1, htlcSat * 1000, EXPIRY);
        chained.pair.exchange();
        chained.alice.asleepUntil = ledger.height() + 2;
        chained.bob.publish(List.of(revoked.transaction()));
        chained.bob.mute = true;
        chained.mine(1);
        cheater.claims(revoked, ledger.height(), ledger.height(), chained.book,
                htlc -> chained.pair.preimage(htlc.paymentHash()))
                .forEach(claim -> assertThat(ledger.publish(List.of(claim))).isEmpty());
        assertThat(chained.mine(1)).as("his HTLC transaction").hasSize(1);
    }
}
