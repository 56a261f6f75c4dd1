package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.claims.Claim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The hub, Bob, has paid on a large HTLC, on some of almost half its worth, and on so many small ones that the large
 * one cannot outbid their fee. The commitment leaves the small ones one block. To keep them in its transaction and
 * leave out the others would help nobody: the large one could not pay more then. Right after the
 * commitment fees rise; estimates are right, and the wallet has plenty.
 */
@Tag("proof")
class LeftOutInVainTest {
    private static final int EARLY = TestNode.HEIGHT + 30;
    private static final int ESTIMATE_PER_KW = 12_500;
    private static final long LARGE_SAT = 350_000;
    private static final long MEDIUM_SAT = 170_000;
    private static final long SMALL_SAT = 10_000;
    private static final int MEDIUM = 12;
    private static final int SMALL = 25;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private ChainedPair chained;

    /** @param later blocks that the others have more than the small ones */
    @ParameterizedTest
    @CsvSource({"30, 5, 1", "30, 1, 4", "30, 5, 4"})
    void thoseThatPayTheirWayStay(int later, int coins, int times) {
        chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, new TestWallet(coins, 4_000_000, true),
                ChannelPolicy.DEFAULT, 0);
        pay(EARLY + later);
        chained.mine(EARLY - 3 - ledger.height());
        feesAre(ESTIMATE_PER_KW);
        IntStream.rangeClosed(0, MEDIUM + SMALL).forEach(id -> chained.bob.tell(
                new Command.Settle(id, new Settlement.Fulfilled(Onions.preimage(id + 1)), Optional.empty())));
        chained.mine(2);
        assertThat(chained.spender()).as("the commitment").isPresent();

        feesAre(times * ESTIMATE_PER_KW);
        chained.mine(EARLY + later - ledger.height());

        assertThat(unclaimedSat()).as("what the peer can take back").doesNotContain(LARGE_SAT, MEDIUM_SAT);
    }

    private void pay(int expiry) {
        chained.pair.hold = true;
        for (int id = 0; id <= MEDIUM + SMALL; id++) {
            long sat = id == 0 ? LARGE_SAT : id <= MEDIUM ? MEDIUM_SAT : SMALL_SAT;
            chained.pair.pay(chained.alice.end, id + 1, sat * 1000, id <= MEDIUM ? expiry : EARLY);
        }
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
    }

    private List<Long> unclaimedSat() {
        End hub = chained.bob.end;
        return ChainClaims.of((OnChain) hub.state(), hub.node.signer(hub.ref)).orElseThrow().open().stream()
                .filter(claim -> claim.kind() == Claim.Kind.HTLC_SUCCESS).map(Claim::amountSat).toList();
    }

    private void feesAre(int perKw) {
        chained.bob.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw * 3L / 4;
    }
}
