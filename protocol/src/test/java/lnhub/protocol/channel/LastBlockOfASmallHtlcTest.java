package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has paid on a large HTLC and many small ones that have hours left, and on the smallest, which expires
 * now. Right after the commitment fees triple, and stay there. Estimates are right, and the wallet has plenty. The
 * large one must not be in a transaction that it cannot outbid.
 */
@Tag("proof")
class LastBlockOfASmallHtlcTest {
    private static final int EARLY = TestNode.HEIGHT + 30;
    private static final int EXPIRY = EARLY + 30;
    private static final int ESTIMATE_PER_KW = 12_500;
    private static final long LARGE_SAT = 350_000;
    private static final long SMALL_SAT = 18_000;
    private static final long SMALLEST_SAT = 15_000;
    private static final int SMALL = 40;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;

    /** @param left blocks until the smallest expires when its preimage comes; the second has the commitment */
    @ParameterizedTest
    @CsvSource({"3, 1", "3, 5", "4, 1", "4, 5"})
    void theLargeOneCanStillPayMore(int left, int coins) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, 4_000_000, true),
                ChannelPolicy.DEFAULT, 0);
        ChainEnd hub = chained.bob;
        payAllButTheSmallest();
        chained.mine(EARLY - left - ledger.height());
        feesAre(ESTIMATE_PER_KW);
        fulfil(SMALL + 1);
        chained.mine(2);
        assertThat(chained.spender()).as("the commitment").isPresent();

        feesAre(3 * ESTIMATE_PER_KW);
        chained.mine(EXPIRY - ledger.height());

        assertThat(ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open()
                .stream().filter(claim -> claim.kind() == Claim.Kind.HTLC_SUCCESS).map(Claim::amountSat))
                .as("what the peer can take back").doesNotContain(LARGE_SAT);
    }

    private void payAllButTheSmallest() {
        chained.pair.hold = true;
        for (int id = 0; id <= SMALL; id++) {
            chained.pair.pay(chained.alice.end, id + 1, (id == 0 ? LARGE_SAT : SMALL_SAT) * 1000, EXPIRY);
        }
        chained.pair.pay(chained.alice.end, SMALL + 2, SMALLEST_SAT * 1000, EARLY);
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        for (int id = 0; id <= SMALL; id++) {
            fulfil(id);
        }
    }

    private void fulfil(int id) {
        chained.bob.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
    }

    private void feesAre(int perKw) {
        chained.bob.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw * 3L / 4;
    }
}
