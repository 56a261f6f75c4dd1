package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The commitment of the hub, Bob, leaves its HTLCs one block. Estimates are right, and his only coin is large.
 * None may be left out so that the largest can pay more later: there is no later block.
 */
class HtlcsAfterAnEmptyBlockTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 24;
    private static final int ESTIMATE_PER_KW = 12_500;
    private static final int HTLCS = 11;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 3_000_000, true), ChannelPolicy.DEFAULT, 1_000_000);
    private final ChainEnd hub = chained.bob;

    /** A block that was found at once, or is empty, passes over a commitment whatever that pays. */
    @ParameterizedTest
    @CsvSource({"200000, 200000", "500000, 200000", "300000, 140000", "250000, 120000", "130000, 60000"})
    void allAreInABlockBeforeThePeerCanTakeThem(long firstSat, long otherSat) {
        preimagesCome(firstSat, otherSat, 3);
        ledger.fullBelowPerKw = 1_000_000;
        chained.mine(1);
        assertThat(chained.spender()).isEmpty();
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 99 / 100;
        chained.mine(2);
        requireAllTaken();
    }

    private void preimagesCome(long firstSat, long otherSat, int blocksLeft) {
        chained.pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(chained.pair.alice, id + 1, (id == 0 ? firstSat : otherSat) * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - blocksLeft - ledger.height());
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 99 / 100;
        hub.tell(new Command.ForceClose("the peer has asked for it"));
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
    }

    private void requireAllTaken() {
        assertThat(((OnChain) hub.end.state()).facts().taken().values().stream()
                .filter(ChainFacts.Taken::preimage).count())
                .as("HTLCs taken, for %d sat of fees", chained.book.feesSat(hub.end.node)).isEqualTo(HTLCS);
    }
}
