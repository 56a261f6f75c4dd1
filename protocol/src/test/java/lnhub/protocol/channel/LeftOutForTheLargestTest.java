package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The commitment of the hub, Bob, is in a block shortly before its HTLCs expire, and blocks ask for more than the
 * estimate. The wallet pays for all in one transaction. The largest HTLC could not outbid that, so others are left
 * out for it, though they expire in the same block.
 */
class LeftOutForTheLargestTest {
    private static final int EXPIRY = TestNode.HEIGHT + 30;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    private boolean readsBlocks;

    private record Htlcs(long largeSat, int small, long smallSat) {
    }

    @ParameterizedTest
    @CsvSource({"27, 12500, 157590, 7, 75000, 4, 12500, 12000",
        "1, 520000, 547200, 9, 75000, 3, 25000, 24000"})
    void aRightEstimateSavesAll(int coins, long coinSat, long largeSat, int small, long smallSat,
            int blocksLeft, int estimatePerKw, long askedPerKw) {
        assertAllAreClaimed(new TestWallet(coins, coinSat, true), new Htlcs(largeSat, small, smallSat), blocksLeft,
                estimatePerKw, askedPerKw);
    }

    /** Parts would each pay for coins and change, so that their budgets end below what blocks ask. */
    @ParameterizedTest
    @CsvSource({"27, 12500, 157590, 7, 75000, 4, 12500, 25000",
        "80, 12500, 157590, 7, 75000, 4, 12500, 25000",
        "80, 12500, 171360, 5, 75000, 6, 12500, 25000"})
    void smallCoinsSaveAll(int coins, long coinSat, long largeSat, int small, long smallSat,
            int blocksLeft, int estimatePerKw, long askedPerKw) {
        assertAllAreClaimed(new TestWallet(coins, coinSat, true), new Htlcs(largeSat, small, smallSat), blocksLeft,
                estimatePerKw, askedPerKw);
    }

    /** With one coin they get the change in the last block: by then two blocks have shown what they ask for. */
    @ParameterizedTest
    @CsvSource({"1, 337500, 157590, 7, 75000, 4, 12500, 25000",
        "1, 520000, 547200, 9, 75000, 3, 25000, 32500",
        "80, 20000, 547200, 9, 75000, 3, 25000, 32500"})
    void whatIsLeftOutIsSavedToo(int coins, long coinSat, long largeSat, int small, long smallSat,
            int blocksLeft, int estimatePerKw, long askedPerKw) {
        readsBlocks = true;
        assertAllAreClaimed(new TestWallet(coins, coinSat, true), new Htlcs(largeSat, small, smallSat), blocksLeft,
                estimatePerKw, askedPerKw);
    }

    private void assertAllAreClaimed(TestWallet wallet, Htlcs htlcs, int blocksLeft, int estimatePerKw,
            long askedPerKw) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, wallet, ChannelPolicy.DEFAULT, 0);
        ChainEnd hub = chained.bob;
        chained.pair.hold = true;
        for (int id = 0; id <= htlcs.small; id++) {
            chained.pair.pay(chained.alice.end, id + 1, (id == 0 ? htlcs.largeSat : htlcs.smallSat) * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - blocksLeft - 1 - ledger.height());
        for (int id = 0; id <= htlcs.small; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.tell(new Command.ForceClose("test"));
        chained.mine(() -> hub.end.node.feeratePerKw = estimatePerKw);
        ledger.fullBelowPerKw = askedPerKw;
        hub.end.node.walletSat = readsBlocks ? wallet.coins() * wallet.coinSat() : 0;

        for (int block = 0; block < blocksLeft; block++) {
            chained.mine(() -> hub.end.node.blocksAsked.addFirst(readsBlocks ? (int) askedPerKw : 0));
        }

        assertThat(ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_SUCCESS).mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back").isZero();
    }
}
