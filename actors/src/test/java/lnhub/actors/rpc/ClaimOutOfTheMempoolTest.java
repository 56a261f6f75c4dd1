package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.enforcement.PendingClaim;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A channel has recorded the child that pays for its commitment. That says nothing of the mempool, which may have
 * refused it, or lost it when its coin went to something else: then the operator must hear that a fee is lacking.
 */
class ClaimOutOfTheMempoolTest extends HubFixture {
    private static final int LEAST_PER_KW = 253;

    private final ChainTransaction commitment = TestStates.spender(1);
    private final ChainTransaction child = ChainTransaction.parse(Bytes.fromHex("02000000" + "01"
            + commitment.txid().toHex() + "00000000" + "00" + "fdffffff" + "01" + "9001000000000000" + "16"
            + TestStates.CLOSE_SCRIPT.toHex() + "00000000"));

    @BeforeEach
    void closeByForce() {
        hub.show(1, TestStates.withOutgoing(TestStates.normal(1), 30_000_000)
                .apply(new Event.ForceCloseStarted("an HTLC has expired", commitment.raw()))
                .apply(new Event.ClaimPublished(new PublishedClaim(child.txid(), child.raw(),
                        List.of(commitment.outPoint(0)), List.of(), 600, 5_000, FakeChain.HEIGHT), List.of())));
    }

    @Test
    void whatTheMempoolLacksWaitsForNoBlock() throws Exception {
        assertAwaitsBlock(false);
    }

    @Test
    void whatItHasDoes() throws Exception {
        hub.chain.children.add(child);
        assertAwaitsBlock(true);
    }

    @Test
    void whileTheChainDoesNotAnswerTheRecordIsTold() throws Exception {
        hub.chain.reachable = false;
        assertAwaitsBlock(true);
    }

    @Test
    void theClosingTransactionIsTheOneInTheMempool() throws Exception {
        ChainTransaction peers = ChainTransaction.parse(Bytes.fromHex(commitment.raw().toHex()
                .replace("e803000000000000", "d007000000000000")));
        assertThat(TestHub.get(hub.channelQueries.pending()).getFirst().closingTxid()).contains(commitment.txid());

        hub.chain.children.add(peers);

        PendingChannel listed = TestHub.get(hub.channelQueries.pending()).getFirst();
        assertThat(listed.closingTxid()).contains(peers.txid());
        assertThat(listed.closingTransaction()).contains(peers.raw());
        assertThat(listed.commitments()).isPresent();
    }

    private void assertAwaitsBlock(boolean expected) throws Exception {
        PendingClaim listed = TestHub.get(hub.channelQueries.pending()).getFirst().claims().getFirst();
        assertThat(listed.waitsFor(FakeChain.HEIGHT, LEAST_PER_KW) == PendingClaim.WaitsFor.CONFIRMATION)
                .as("waits for a block").isEqualTo(expected);
        assertThat(TestHub.get(hub.figures.claims())).as("in the metrics").containsExactly(listed);
    }
}
