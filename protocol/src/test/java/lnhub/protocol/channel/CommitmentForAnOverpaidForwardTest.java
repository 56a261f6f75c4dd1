package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.FeePolicy;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A peer sends a large HTLC through the hub, Alice, of which so little goes on that she never takes that back: he shows
 * the preimage when he likes. He does once his HTLC has expired and her commitment has waited, with nothing due, and
 * puts his own in its place. Estimates are right all the time, and he takes his HTLC back whatever she pays.
 */
class CommitmentForAnOverpaidForwardTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 40;
    private static final int CALM_PER_KW = 1_500;
    private static final int NEXT_BLOCK_PER_KW = 3_000;
    private static final long IN_SAT = 4_000_000;
    private static final long OUT_SAT = 400;
    private static final long LARGE_SAT = 4_000_000;
    private static final long PEERS_CHILD_SAT = 12_000;
    private static final long FAIR_SAT = 20_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(10, 300_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;
    private final ChainEnd peer = chained.bob;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itCostsNoMoreThanTheNextBlock(boolean isFulfilled) {
        forward();
        waitAndSwap(isFulfilled);
        assertThat(chained.book.feesSat(hub.end.node)).as("the hub's fees").isLessThan(FAIR_SAT);
    }

    @Test
    void norIsWhatAnHtlcWithTimeMayCostSpentOnIt() {
        forward();
        chained.pair.pay(hub.end, 2, LARGE_SAT * 1000, EXPIRY + 500);
        waitAndSwap(true);
        assertThat(chained.book.feesSat(hub.end.node)).as("the hub's fees").isLessThan(FAIR_SAT);
    }

    @Test
    void oneThatIsFulfilledInTimeIsTaken() {
        forward();
        closeAt(EXPIRY - 3);
        fulfil();
        chained.mine(3);
        assertThat(((OnChain) hub.end.state()).facts().taken().values()).anyMatch(ChainFacts.Taken::preimage);
    }

    private void waitAndSwap(boolean isFulfilled) {
        closeAt(EXPIRY - 2 * FeePolicy.PATIENCE);
        chained.mine(2 * FeePolicy.PATIENCE);
        assertThat(chained.spender()).isEmpty();
        if (isFulfilled) {
            fulfil();
        }
        CommitmentSwap.by(peer, chained, ledger, PEERS_CHILD_SAT);
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
    }

    private void forward() {
        chained.pair.hold = true;
        TestNode node = hub.end.node;
        node.relay = TestNode.always(node.ref(1));
        Bytes onion = Onions.build(1, List.of(Onions.between(node, chained.pair.scid, OUT_SAT * 1000, HEIGHT + 1),
                Onions.last(peer.end.node, OUT_SAT * 1000, HEIGHT + 1, 1))).onion();
        chained.pair.offer(peer.end, 1, IN_SAT * 1000, EXPIRY, onion);
    }

    private void closeAt(int height) {
        chained.pair.exchange();
        chained.pair.disconnect();
        peer.mute = true;
        chained.mine(height - ledger.height());
        hub.end.node.feeratePerKw = CALM_PER_KW;
        hub.end.node.soonPerKw = NEXT_BLOCK_PER_KW;
        ledger.fullBelowPerKw = NEXT_BLOCK_PER_KW;
        hub.tell(new Command.ForceClose("the peer has asked for it"));
    }

    private void fulfil() {
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
    }
}
