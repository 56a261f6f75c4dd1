package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has the preimages of HTLCs that he took on in calm, and coins enough. The peer is silent, so they are
 * claimed on the hub's commitment, by second stages. Blocks ask for 500 sat/vB until they expire, as estimates say.
 */
class TooDearOnOurCommitmentTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int SPIKE_PER_KW = 125_000;

    @ParameterizedTest
    @CsvSource({"1, 300000", "20, 180000"})
    void whatIsWorthTwiceItsSecondStageIsClaimed(int htlcs, long htlcSat) {
        assertClaimed(htlcs, htlcSat);
    }

    @ParameterizedTest
    @CsvSource({"1, 200000", "1, 280000", "20, 150000", "20, 170000"})
    void andSoIsWhatWouldBeOnThePeersCommitment(int htlcs, long htlcSat) {
        assertClaimed(htlcs, htlcSat);
    }

    private static void assertClaimed(int htlcs, long htlcSat) {
        SimLedger ledger = new SimLedger(TestNode.HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(10, 1_000_000, true),
                ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.bob;
        chained.payAndPart(htlcs, htlcSat * 1000, EXPIRY);
        chained.alice.mute = true;
        hub.end.node.feeratePerKw = SPIKE_PER_KW;
        hub.end.node.walletSat = 10_000_000;
        ledger.fullBelowPerKw = SPIKE_PER_KW * 19L / 20;
        for (int id = 0; id < htlcs; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        chained.mine(EXPIRY - ledger.height());

        assertThat(chained.spender()).as("the commitment").isPresent();
        assertThat(((OnChain) hub.end.state()).facts().taken().values().stream().filter(ChainFacts.Taken::preimage)
                .count()).as("claimed, after fees of %d sat", chained.book.feesSat(hub.end.node)).isEqualTo(htlcs);
    }
}
