package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has paid on several HTLCs that are due, and on one that is more than twice as large as each. His wallet
 * has plenty, and each could pay what blocks ask for.
 */
class LeftOutInTheLastBlockTest {
    private static final int EXPIRY = TestNode.HEIGHT + 60;
    private static final long LARGE_SAT = 1_000_000;
    private static final long DUE_SAT = 400_000;
    private static final int DUE = 10;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(5, 4_000_000, true), ChannelPolicy.DEFAULT, 0);
    private final ChainEnd hub = chained.bob;

    /**
     * @param later blocks after the others at which the large one expires
     * @param left blocks until the others expire when the preimages come; the commitment takes the first
     */
    @ParameterizedTest
    @CsvSource({"0, 3, 2500, 3000", "100, 3, 2500, 3000", "0, 4, 2500, 30000", "100, 4, 2500, 30000",
        "0, 4, 30000, 100000", "0, 18, 25000, 125000"})
    void whatIsDueIsNotLeftForLater(int later, int left, int estimatePerKw, int blocksPerKw) {
        chained.pair.hold = true;
        chained.pair.pay(chained.alice.end, 1, LARGE_SAT * 1000, EXPIRY + later);
        for (int i = 0; i < DUE; i++) {
            chained.pair.pay(chained.alice.end, i + 2, DUE_SAT * 1000, EXPIRY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        chained.mine(EXPIRY - left - ledger.height());
        hub.end.node.feeratePerKw = estimatePerKw;
        for (int id = 0; id <= DUE; id++) {
            hub.tell(new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty()));
        }
        hub.tell(new Command.ForceClose("test"));
        chained.mine(1);
        assertThat(chained.spender()).isPresent();
        ledger.fullBelowPerKw = blocksPerKw;
        chained.mine(EXPIRY - ledger.height());

        OnChain state = (OnChain) hub.end.state();
        assertThat(ChainClaims.of(state, hub.end.node.signer(hub.end.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.isContested(EXPIRY + 1)).mapToLong(Claim::amountSat).sum())
                .as("what the peer can take back").isZero();
    }
}
