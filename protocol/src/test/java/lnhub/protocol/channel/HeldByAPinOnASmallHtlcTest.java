package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.ChainTransaction;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has paid on three HTLCs that have time, and on many that are worth little more than their fee. The
 * commitment leaves the small ones one block, and that block asks for more than the estimate. Then the peer pins one of
 * them where only the miners see it. All later blocks take the estimate, and the wallet has plenty.
 */
class HeldByAPinOnASmallHtlcTest {
    private static final int EARLY = TestNode.HEIGHT + 30;
    private static final int LATER = 30;
    private static final int ESTIMATE_PER_KW = 25_000;
    private static final List<Long> LARGER_SAT = List.of(350_000L, 170_000L, 170_000L);
    private static final long SMALL_SAT = 19_500;
    private static final long PIN_SAT = 1_000_000;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger,
            new TestWallet(5, 4_000_000, true), ChannelPolicy.DEFAULT, 0);

    @ParameterizedTest
    @CsvSource({"25, false", "5, true", "25, true"})
    void thoseThatHaveTimeAreTaken(int small, boolean pins) {
        int htlcs = LARGER_SAT.size() + small;
        pay(htlcs);
        chained.mine(EARLY - 3 - ledger.height());
        chained.bob.end.node.feeratePerKw = ESTIMATE_PER_KW;
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 3L / 4;
        IntStream.range(0, htlcs).forEach(id -> chained.bob.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty())));
        chained.mine(2);
        assertThat(chained.spender()).as("the commitment").isPresent();

        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 5L / 4;
        chained.mine(1);
        ledger.fullBelowPerKw = ESTIMATE_PER_KW * 3L / 4;
        if (pins) {
            pinASmallOne();
        }
        chained.mine(LATER);

        assertThat(unclaimed().stream().map(Claim::amountSat)).as("what the peer can take back")
                .doesNotContainAnyElementsOf(LARGER_SAT);
    }

    private void pay(int htlcs) {
        chained.pair.hold = true;
        for (int id = 0; id < htlcs; id++) {
            boolean small = id >= LARGER_SAT.size();
            chained.pair.pay(chained.alice.end, id + 1, (small ? SMALL_SAT : LARGER_SAT.get(id)) * 1000,
                    small ? EARLY : EARLY + LATER);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
    }

    private void pinASmallOne() {
        Claim small = unclaimed().stream().filter(claim -> claim.amountSat() == SMALL_SAT).findFirst().orElseThrow();
        Bytes pin = chained.rival(chained.alice, List.of(small.outPoint()), 2 * PIN_SAT, PIN_SAT);
        assertThat(ledger.publish(List.of(pin))).isEmpty();
        ledger.pin(Set.of(ChainTransaction.parse(pin).txid()));
        chained.bob.hearsRefusals = false;
    }

    private List<Claim> unclaimed() {
        End hub = chained.bob.end;
        return ChainClaims.of((OnChain) hub.state(), hub.node.signer(hub.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_SUCCESS).toList();
    }
}
