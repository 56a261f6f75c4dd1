package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The mempool is asked right after a block, for which the hub, Bob, replaces his penalty for many HTLCs. The answer
 * still has the former one. The cheater does nothing, and fees double once more.
 */
class PenaltyToldOfLateTest {
    private static final int HTLCS = 30;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itStillFollowsTheFees(boolean toldLate) {
        cheat();
        chained.mine(() -> blocksAsk(2_000));
        PublishedClaim first = penalty();
        blocksAsk(4_000);
        chained.mine(1);
        assertThat(ledger.isKnown(first.txid())).as("the first still waits").isFalse();
        if (toldLate) {
            tell(first, first.transaction());
        }

        blocksAsk(8_000);
        for (int block = 0; block < 10; block++) {
            ledger.waitingSpends(first.outputs()).stream().filter(spend -> spend.inputs().size() == HTLCS)
                    .forEach(spend -> tell(first, spend.raw()));
            chained.mine(1);
        }

        assertThat(chained.book.spends(Set.copyOf(first.outputs())).size()).as("HTLCs taken").isEqualTo(HTLCS);
    }

    private void cheat() {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(hub.end, payment, 20_000_000, TestNode.HEIGHT + 100);
        }
        chained.pair.exchange();
        Rogue alice = new Rogue(chained.pair.alice.node, chained.pair.alice.ref);
        alice.keep(chained.pair.alice.ref, chained.pair.alice.state());
        chained.pair.pay(chained.pair.alice, HTLCS + 1, 20_000_000, TestNode.HEIGHT + 100);
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.alice.mute = true;
        hub.tell(new Command.PayDebts());
        assertThat(ledger.publish(List.of(alice.kept().getFirst().transaction()))).isEmpty();
    }

    private void tell(PublishedClaim claim, Bytes spend) {
        claim.outputs().forEach(output -> hub.tell(new Command.OutputSpentUnconfirmed(output, spend)));
    }

    private PublishedClaim penalty() {
        return ((OnChain) hub.end.state()).claims().stream().filter(claim -> claim.outputs().size() == HTLCS)
                .findFirst().orElseThrow();
    }

    private void blocksAsk(int perKw) {
        hub.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw * 3L / 4;
    }
}
