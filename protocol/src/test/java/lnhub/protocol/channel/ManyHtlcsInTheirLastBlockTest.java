package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commitment of the hub, Bob, leaves its HTLCs one block. Estimates are right, and his only coin pays them twice
 * over. None may be left out so that the largest can pay more later: there is no later block.
 */
class ManyHtlcsInTheirLastBlockTest {
    private static final int HEIGHT = 1_000;
    private static final int EXPIRY = HEIGHT + 24;
    private static final int ESTIMATE_PER_KW = 12_500;
    private static final int HTLCS = 11;
    private static final long OTHER_SAT = 200_000;

    private final SimLedger ledger = new SimLedger(HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(1, 300_000, true), ChannelPolicy.DEFAULT, 1_000_000);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @ValueSource(longs = {OTHER_SAT, 500_000})
    void allAreInABlockBeforeThePeerCanTakeThem(long firstSat) {
        chained.pair.hold = true;
        for (int id = 0; id < HTLCS; id++) {
            chained.pair.pay(chained.pair.alice, id + 1, (id == 0 ? firstSat : OTHER_SAT) * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - 2 - ledger.height());
        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 99 / 100;
        hub.tell(new Command.ForceClose("the peer has asked for it"));
        for (int id = 0; id < HTLCS; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(2);
        assertThat(((OnChain) hub.end.state()).facts().taken().values().stream()
                .filter(ChainFacts.Taken::preimage).count())
                .as("HTLCs taken, for %d sat of fees", chained.book.feesSat(hub.end.node)).isEqualTo(HTLCS);
    }
}
