package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has paid on a large HTLC that is due, and on many small ones that have most of a day. Blocks ask for
 * more than the estimate, and than the small ones are worth. His coins pay that for the large one, not for all.
 */
class CrumbsBesideWhatIsDueTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final long DUE_SAT = 3_000_000;
    private static final int SMALL = 20;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);

    @ParameterizedTest
    @CsvSource({"1, 200000, 20000, 6250", "2, 100000, 20000, 2500", "3, 133000, 40000, 6250"})
    void theyDoNotKeepItAtTheRateThatItsCoinsPayForAll(int coins, long coinSat, long smallSat, int estimatePerKw) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, coinSat, true),
                ChannelPolicy.DEFAULT, 0);
        ChainEnd hub = chained.bob;
        chained.pair.hold = true;
        chained.pair.pay(chained.alice.end, 1, DUE_SAT * 1000, EXPIRY);
        for (int i = 0; i < SMALL; i++) {
            chained.pair.pay(chained.alice.end, i + 2, smallSat * 1000, EXPIRY + 100);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - 18 - ledger.height());
        hub.end.node.feeratePerKw = estimatePerKw;
        for (int id = 0; id <= SMALL; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(chained.spender()).isPresent();

        ledger.fullBelowPerKw = 40_000;
        chained.mine(EXPIRY - ledger.height());

        OnChain state = (OnChain) hub.end.state();
        assertThat(ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.isContested(EXPIRY + 1)).mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back, with claims at %s",
                        state.claims().stream().map(PublishedClaim::feeratePerKw).toList()).isZero();
    }
}
