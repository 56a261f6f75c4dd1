package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A block takes our commitment without its child, which has the only coin. The HTLC needs that next. */
class ReleaseLostWithItsProcessTest {
    private static final int PER_KW = 12_000;
    /** A real wallet frees what nobody asks for with the last of them at the earliest: too late. */
    private static final int BLOCKS_LEFT = 7;
    private static final int EXPIRY = TestNode.HEIGHT + 30;

    private final HubWithOneWallet node = new HubWithOneWallet();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theHtlcGetsTheCoinOfTheChild(boolean diesAfterTheAppend) {
        Pair pair = node.open(5_000_000);
        pair.pay(pair.alice, 1, 2_000_000_000L, EXPIRY);
        pair.exchange();
        node.earn(1, 3_000_000);
        node.blocksAsk(PER_KW);
        node.comesBackToSilentPeers(EXPIRY - BLOCKS_LEFT, () -> { });
        assertThat(HubWithOneWallet.state(pair).claims()).as("a child").anyMatch(claim -> !claim.coins().isEmpty());

        Command spent = mineCommitmentAlone(pair);
        if (diesAfterTheAppend) {
            pair.bob.tell(spent);
            pair.bob.effects.clear();
        } else {
            node.tell(pair, spent);
        }
        node.restarts();
        node.mineUntil(EXPIRY);

        assertThat(HubWithOneWallet.isClaimed(pair)).as("claimed in time").isTrue();
    }

    private Command mineCommitmentAlone(Pair pair) {
        OnChain state = HubWithOneWallet.state(pair);
        state.claims().forEach(child -> node.chain.ledger.forget(child.txid()));
        node.chain.ledger.fullBelowPerKw = 0;
        List<Bytes> mined = node.chain.ledger.mine();
        Bytes commitment = state.transaction().orElseThrow();
        assertThat(mined).containsExactly(commitment);
        node.hub.height = node.chain.ledger.height();
        node.chain.book.mined(node.hub.height, mined);
        node.blocksAsk(PER_KW);
        return new Command.OutputSpent(pair.funding, commitment, node.hub.height,
                node.chain.ledger.hash(node.hub.height));
    }
}
