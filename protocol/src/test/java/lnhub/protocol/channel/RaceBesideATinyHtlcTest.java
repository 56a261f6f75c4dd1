package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A large HTLC that the hub, Bob, has paid on expires before his commitment is in a block, a small one just after. When
 * he is back from a short outage the peer can take both with any block, and the next asks for twice the estimate.
 */
class RaceBesideATinyHtlcTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final int ESTIMATE_PER_KW = 2_500;
    private static final long HTLC_SAT = 4_000_000;

    /** @param later blocks after the large one at which the small one expires */
    @ParameterizedTest
    @ValueSource(ints = {0, 3, 100})
    void theFirstTransactionPaysHalfWayToTheBudgetOfAllThatIsRacedFor(int later) {
        SimLedger ledger = new SimLedger(TestNode.HEIGHT);
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(5, 500_000, true),
                ChannelPolicy.DEFAULT);
        ChainEnd hub = chained.bob;
        chained.pair.hold = true;
        chained.pair.pay(chained.alice.end, 2, HTLC_SAT * 1000, EXPIRY);
        chained.payAndPart(1, 5_000_000, EXPIRY + later);
        chained.alice.mute = true;
        chained.mine(EXPIRY - ledger.height());
        hub.tell(new Command.Settle(0, new Settlement.Fulfilled(Onions.preimage(2)), Optional.empty()));
        hub.tell(new Command.Settle(1, new Settlement.Fulfilled(Onions.preimage(1)), Optional.empty()));
        hub.tell(new Command.ForceClose("test"));
        hub.asleepUntil = Integer.MAX_VALUE;
        chained.mine(4);
        assertThat(chained.spender()).isPresent();

        hub.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = 2 * ESTIMATE_PER_KW;
        hub.startAfterOutage();
        chained.mine(1);

        assertThat(ChainClaims.of((OnChain) hub.end.state(), hub.end.node.signer(hub.end.ref)).orElseThrow().open())
                .as("what the peer can still take").noneMatch(claim -> claim.amountSat() == HTLC_SAT
                        && claim.isRacedFor(ledger.height() + 1));
    }
}
