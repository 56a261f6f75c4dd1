package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.claims.Claim;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The reserve waits as the change of a payment when an HTLC of the hub's expires, and fees rise. The wallet pays for
 * that payment by what it is told is at stake. A crumb, which anybody can send, makes a claim that no block takes.
 */
class ExpiredWithACrumbTest extends PinnedHtlcsFixture {
    private static final long HTLC_SAT = 1_000_000;
    private static final int UPSTREAM_LEFT = 80;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theWalletIsToldWhatIsAtStakeAsLongAsCoinsAreLacking(int crumbs) {
        Pair pair = openWith(0, 0);
        pair.pay(pair.bob, 1, HTLC_SAT * 1000, FIRST_EXPIRY);
        pair.exchange();
        pair.disconnect();
        chained.alice.mute = true;
        hub.tell(new Command.ForceClose("test"));
        chained.mine(FIRST_EXPIRY - 1 - ledger.height());
        assertThat(chained.spender()).as("the commitment").isPresent();
        hub.earn(crumbs, 1_500);
        hub.end.node.feeratePerKw = 2 * PER_KW;
        ledger.fullBelowPerKw = 2L * PER_KW;
        chained.mine(UPSTREAM_LEFT / 4);

        List<Long> toldSat = new ArrayList<>();
        hub.listener = effect -> {
            if (effect instanceof Effect.ReserveCoins asked) {
                toldSat.add(asked.need().isUrgent() ? asked.worthSat() : 0);
            }
        };
        chained.mine(UPSTREAM_LEFT * 3 / 4);

        assertThat(open(Claim.Kind.HTLC_TIMEOUT)).hasSize(1);
        assertThat(toldSat).containsOnly(HTLC_SAT);
    }
}
