package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Blocks ask for 475 sat/vB throughout. The hub, Alice, has paid HTLCs on that do not pay for her commitment, and the
 * peer pays for his shortly before they are failed upstream. Half of them pays a little less than blocks ask for: her
 * first claim is too close to that to be worth a replacement, and its race has longer than the HTLCs upstream.
 */
@Tag("proof")
class LastChanceJustAboveHalfTest {
    private static final int EXPIRY = TestNode.HEIGHT + 10;
    private static final int FAILED_UPSTREAM =
            EXPIRY + Context.USUAL_CLTV_EXPIRY_DELTA - ChannelPolicy.DEFAULT.failUpstreamBlocks();
    private static final int ASKED_PER_KW = 118_750;
    private static final long BALANCE_SAT = 150_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    /** The first two are worth less and more, and are no such case. */
    @ParameterizedTest
    @CsvSource({"1, 130000, 2500, 8", "1, 150000, 2500, 8", "1, 140000, 125000, 8", "1, 135000, 2500, 8",
            "1, 145000, 2500, 13", "5, 100000, 2500, 8"})
    void aClaimJustBelowTheNextBlockIsRaisedInTime(int htlcs, long htlcSat, int estimatePerKw, int blocksBefore) {
        assertTakenBack(htlcs, htlcSat, estimatePerKw, blocksBefore, 0);
    }

    /** With no block left of its race, its steps are as slow. After a restart they are counted anew. */
    @ParameterizedTest
    @CsvSource({"143000, 26, 0", "145000, 50, 0", "138000, 26, 8", "141000, 50, 8"})
    void soIsOneWhoseRaceIsOver(long htlcSat, int blocksBefore, int restartBefore) {
        assertTakenBack(1, htlcSat, 2_500, blocksBefore, restartBefore);
    }

    private void assertTakenBack(int htlcs, long htlcSat, int estimatePerKw, int blocksBefore, int restartBefore) {
        ChainedPair chained = forwarded(htlcs, htlcSat);
        TestNode hub = chained.alice.end.node;
        hub.feeratePerKw = estimatePerKw;
        hub.blocksAsked.addAll(Collections.nCopies(12, ASKED_PER_KW));
        ledger.fullBelowPerKw = ASKED_PER_KW;
        chained.mine(FAILED_UPSTREAM - blocksBefore - 1 - ledger.height());
        peerPaysForHisCommitment(chained);
        chained.mine(FAILED_UPSTREAM - restartBefore - ledger.height());
        if (restartBefore > 0) {
            chained.alice.startAfterOutage();
            chained.mine(restartBefore);
        }

        assertThat(ChainClaims.of((OnChain) chained.alice.end.state(), hub.signer(chained.alice.end.ref))
                .orElseThrow().open().stream().filter(claim -> claim.lockTime() > 0).mapToLong(Claim::amountSat).sum())
                .as("left to the peer when it is failed upstream").isZero();
    }

    private ChainedPair forwarded(int htlcs, long htlcSat) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(20, 1_000_000, true),
                ChannelPolicy.DEFAULT, ChainedPair.CAPACITY_SAT - BALANCE_SAT - htlcs * htlcSat);
        chained.alice.end.node.walletSat = 20_000_000;
        chained.alice.end.node.claimSat = 20_000_000;
        chained.pair.hold = true;
        for (int payment = 1; payment <= htlcs; payment++) {
            chained.pair.forward(chained.alice.end, payment, htlcSat * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.mute = true;
        return chained;
    }

    /** Hers pays 4 sat/vB, which no mempool keeps on such a day. */
    private void peerPaysForHisCommitment(ChainedPair chained) {
        End peer = chained.bob.end;
        Rogue rogue = new Rogue(peer.node, peer.ref);
        rogue.keep(peer.ref, peer.state());
        ledger.forget(ChainTransaction.parse(((OnChain) chained.alice.end.state()).transaction().orElseThrow()).txid());
        chained.burden(chained.bob, rogue.kept().getLast(), 400_000, 1);
    }
}
