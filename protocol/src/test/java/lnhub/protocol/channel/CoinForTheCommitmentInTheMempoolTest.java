package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.Set;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/**
 * The peer keeps its commitment in the mempool with a child and a grandchild, so that nothing takes its place. The hub
 * tries its own as well, which never gets in, and keeps a coin for that. Then fees rise. The hub is Bob.
 */
class CoinForTheCommitmentInTheMempoolTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 26;
    private static final int PEERS_PER_KW = 2_000;
    private static final int DEAR_PER_KW = 3_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 300_000, true), ChannelPolicy.DEFAULT);
    private final Pair pair = chained.pair;

    /** The peer has lowered the fee of ours. Its own, of the rate before, pays enough when the hub closes. */
    @Test
    void theOnlyCoinPaysForThePeersOnceThatNeedsIt() {
        int usualPerKw = pair.bob.node.feeratePerKw;
        propose(PEERS_PER_KW);
        pair.exchange();
        pair.hold = true;
        pair.pay(pair.alice, 1, 4_000_000_000L, EXPIRY);
        pair.exchange();
        propose(usualPerKw);
        pair.alice.sign();
        while (!pair.alice.wire.isEmpty()) {
            pair.deliver(pair.alice);
        }
        pair.disconnect();
        closeAndRise(DEAR_PER_KW);
    }

    @Test
    void aLargeCoinPaysForThePeersOnceASmallOneIsTooLittle() {
        pair.bob.node.wallet = new TestWallet(1, 6_000, true);
        chained.bob.earn(1);
        chained.payAndPart(1, 4_000_000_000L, EXPIRY);
        closeAndRise(2 * DEAR_PER_KW);
    }

    private void closeAndRise(int laterPerKw) {
        pinThePeers();
        pair.bob.node.feeratePerKw = PEERS_PER_KW;
        ledger.fullBelowPerKw = DEAR_PER_KW;
        chained.bob.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        chained.mine(EXPIRY - ChannelPolicy.DEFAULT.fulfillSafetyBlocks() - ledger.height());
        assertThat(chained.book.refused()).as("ours is tried, and does not get in").isNotEmpty();
        pair.bob.node.feeratePerKw = laterPerKw;
        ledger.fullBelowPerKw = laterPerKw;
        chained.mine(EXPIRY - 1 - ledger.height());
        assertThat(chained.spender()).as("before the HTLC expires; refused: %s", chained.book.refused()).isPresent();
    }

    private void propose(int feeratePerKw) {
        chained.ends().forEach(end -> end.end.node.feeratePerKw = feeratePerKw);
        pair.alice.tell(new Command.ChangeFeerate(feeratePerKw));
    }

    private void pinThePeers() {
        chained.alice.mute = true;
        Rogue alice = new Rogue(pair.alice.node, pair.alice.ref);
        alice.keep(pair.alice.ref, pair.alice.state());
        Rogue.Kept peers = alice.kept().getFirst();
        ledger.pin(Set.of(chained.burden(chained.alice, peers, 20_000, 2)));
        chained.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, peers.transaction()));
    }
}
