package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.Commitments;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.commitment.View;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.crypto.Secp256k1;
import lnhub.protocol.crypto.Signature;
import lnhub.protocol.signer.CommitmentTransactions;
import lnhub.protocol.signer.LocalChannelSigner;
import lnhub.protocol.sweep.SweepPromise;
import lnhub.protocol.transactions.Commitment;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A block has the peer's commitment, and is reorganised away. He may have signed it with a high s, which blocks take
 * and mempools do not: then it is in vain to publish that one again, and the HTLCs have their deadlines as before.
 */
@Tag("proof")
class UnrelayedAfterAReorganisationTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 40;
    private static final long HTLC_SAT = 4_000_000;
    /** What is due offers F at once. The promise allows a quarter more, for 560 vB of a close and 320 of an HTLC. */
    private static final long DUE_FEES_SAT = SweepPromise.FEERATE_PER_KW / 250 * (560 + 320) * 5 / 4;
    /** Blocks after its expiry at which an HTLC is failed upstream. */
    private static final int UPSTREAM_LEFT = 75;
    private static final BigInteger ORDER =
            new BigInteger("fffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141", 16);

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 1_000_000, true), ChannelPolicy.DEFAULT);

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anHtlcThatWasPaidOnIsClaimedBeforeItExpires(boolean highS) {
        ChainEnd hub = chained.bob;
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        closeInABlockThatGoes(hub, highS);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ledger.height());

        assertThat(takenSat(hub)).as("when the peer can take it back; refused: %s", chained.book.refused())
                .isEqualTo(HTLC_SAT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anHtlcOfOursIsTakenBackBeforeItIsFailedUpstream(boolean highS) {
        ChainEnd hub = chained.alice;
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        closeInABlockThatGoes(hub, highS);
        chained.mine(EXPIRY + UPSTREAM_LEFT - ledger.height());

        assertThat(takenSat(hub)).as("when nobody pays for it any more; refused: %s", chained.book.refused())
                .isEqualTo(HTLC_SAT);
    }

    /** bitcoind's rawtx tells of the transactions of blocks as of those of its mempool. */
    @ParameterizedTest
    @CsvSource({"false, false, 40", "true, false, 40", "true, false, 20", "true, true, 40", "true, true, 20",
        "false, false, 7", "true, false, 7"})
    void soItIsWhereZmqHasToldOfWhatTheBlockHad(boolean highS, boolean relayedBefore, int blocksLeft) {
        ChainEnd hub = chained.bob;
        chained.payAndPart(1, HTLC_SAT * 1000, HEIGHT + blocksLeft);
        if (relayedBefore) {
            tellOverZmq(hub, false);
        }
        closeInABlockThatGoes(hub, highS);
        tellOverZmq(hub, highS);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(blocksLeft);

        assertThat(takenSat(hub)).as("when the peer can take it back; refused: %s", chained.book.refused())
                .isEqualTo(HTLC_SAT);
        assertThat(chained.book.feesSat(hub.end.node)).as("in a calm mempool")
                .isLessThan(blocksLeft > SweepPromise.LEAD_BLOCKS ? HTLC_SAT / 100 : DUE_FEES_SAT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anHtlcOfOursIsTakenBackWhereZmqHasToldOfWhatTheBlockHad(boolean highS) {
        ChainEnd hub = chained.alice;
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        tellOverZmq(hub, highS);
        closeInABlockThatGoes(hub, highS);
        chained.mine(EXPIRY + UPSTREAM_LEFT - ledger.height());

        assertThat(takenSat(hub)).as("when nobody pays for it any more; refused: %s", chained.book.refused())
                .isEqualTo(HTLC_SAT);
    }

    /** Neither commitment gets into a block without a child, and the one for his is in vain. */
    @ParameterizedTest
    @CsvSource({"false, 4", "false, 7", "true, 4", "true, 7", "true, 20"})
    void oursIsPaidForAtOnceWhereAnHtlcIsDue(boolean highS, int blocksLeft) {
        chained.payAndPart(1, HTLC_SAT * 1000, HEIGHT + blocksLeft);
        chained.bob.end.node.feeratePerKw = 10_000;
        ledger.fullBelowPerKw = 9_000;
        assertClaimedWithin(blocksLeft, highS);
    }

    /** Both commitments pay the estimate by themselves, and blocks ask for more. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oursIsPaidForOnceBlocksHavePassedOverIt(boolean highS) {
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        int signedPerKw = chained.bob.end.commitments().feeratePerKw();
        chained.bob.end.node.feeratePerKw = signedPerKw;
        ledger.fullBelowPerKw = 2L * signedPerKw;
        assertClaimedWithin(EXPIRY - HEIGHT, highS);
    }

    /** A process that starts is told of no block until the next one: ours needs that, and the claim another. */
    @ParameterizedTest
    @CsvSource({"false, 2, true", "true, 3, true", "true, 2, true", "true, 2, false"})
    void theBlocksThatAreLeftAfterAnOutageAreUsed(boolean highS, int blocksLeft, boolean knewPreimage) {
        ChainEnd hub = chained.bob;
        Command paid = new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty());
        chained.payAndPart(1, HTLC_SAT * 1000, EXPIRY);
        closeInABlockThatGoes(hub, highS);
        if (knewPreimage) {
            hub.tell(paid);
        }
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(EXPIRY - blocksLeft - ledger.height());
        hub.startAfterOutage();
        if (!knewPreimage) {
            hub.tell(paid);
        }
        hub.tell(new Command.PayDebts());
        chained.mine(blocksLeft);

        assertThat(takenSat(hub)).as("when the peer can take it back").isEqualTo(HTLC_SAT);
    }

    /** Ours pays enough by itself, and no block has passed over it when it is published. */
    @ParameterizedTest
    @CsvSource({"false, 3", "false, 4", "true, 3", "true, 4", "true, 5"})
    void oursPaysNoMoreThanThePromisedFeerateInItsLastBlocks(boolean highS, int blocksLeft) {
        ChainEnd hub = chained.bob;
        chained.payAndPart(1, HTLC_SAT * 1000, HEIGHT + blocksLeft);
        closeInABlockThatGoes(hub, highS);
        tellOverZmq(hub, highS);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        for (int block = 0; block < blocksLeft; block++) {
            hub.tell(new Command.PayDebts());
            chained.mine(1);
        }

        assertThat(takenSat(hub)).as("when the peer can take it back").isEqualTo(HTLC_SAT);
        assertThat(chained.book.feesSat(hub.end.node)).as("in a calm mempool").isLessThan(DUE_FEES_SAT);
    }

    private void assertClaimedWithin(int blocks, boolean highS) {
        ChainEnd hub = chained.bob;
        closeInABlockThatGoes(hub, highS);
        tellOverZmq(hub, highS);
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(blocks);

        assertThat(takenSat(hub)).as("when the peer can take it back").isEqualTo(HTLC_SAT);
        assertThat(chained.book.feesSat(hub.end.node)).as("fees")
                .isLessThan(blocks > SweepPromise.LEAD_BLOCKS ? HTLC_SAT / 50 : DUE_FEES_SAT);
    }

    private void tellOverZmq(ChainEnd hub, boolean highS) {
        hub.tell(new Command.OutputSpentUnconfirmed(chained.pair.funding, commitment(chained.peerOf(hub).end, highS)));
    }

    /** Only the hub's bitcoind has followed that block. */
    private void closeInABlockThatGoes(ChainEnd hub, boolean highS) {
        ChainEnd peer = chained.peerOf(hub);
        peer.mute = true;
        hub.block(HEIGHT + 1, Bytes32.ZEROES, List.of(commitment(peer.end, highS)));
        assertThat(hub.end.state()).isInstanceOf(OnChain.class);
        hub.undone(HEIGHT + 1);
    }

    private static Bytes commitment(End peer, boolean highS) {
        Commitments commitments = peer.commitments();
        LocalChannelSigner signer = peer.node.signer(peer.ref);
        Commitment his = CommitmentTransactions.local(commitments, signer, commitments.localNumber(), View.LOCAL);
        Signature low = Secp256k1.sign(his.sighash(), peer.node.keys(peer.ref).funding());
        BigInteger s = new BigInteger(low.toHex().substring(Signature.SIZE), 16);
        Signature high = Signature.fromHex(low.toHex().substring(0, Signature.SIZE) + ORDER.subtract(s).toString(16));
        return his.signedTransaction(highS ? high : low, commitments.funding().signature());
    }

    private long takenSat(ChainEnd hub) {
        return chained.spender().map(commitment -> chained.book.spentSat(hub.end.node, commitment, HTLC_SAT))
                .orElse(0L);
    }
}
