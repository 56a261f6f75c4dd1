package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * In a spike the hub, Bob, replaces his penalty by one that leaves the small HTLCs out. The mempool's answer after that
 * block still has the former one. The cheater does nothing; fees double once more, and stay so.
 */
class LargerPenaltyToldOfLateTest {
    private static final int HTLCS = 32;
    private static final int LARGE = 30;

    private final SimLedger ledger = new SimLedger(TestNode.HEIGHT);
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger, TestWallet.AMPLE,
            ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.bob;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itStillFollowsTheFees(boolean toldLate) {
        cheat();
        chained.mine(() -> blocksAsk(2_000));
        PublishedClaim first = penalty(HTLCS);
        hub.end.node.laterPerKw = 2_000;
        blocksAsk(8_000);
        chained.mine(1);
        assertThat(ledger.isKnown(first.txid())).as("the first still waits").isFalse();
        PublishedClaim second = penalty(LARGE);
        if (toldLate) {
            tell(first, first.transaction());
        }

        hub.end.node.laterPerKw = 16_000;
        blocksAsk(16_000);
        for (int block = 0; block < 10; block++) {
            ledger.waitingSpends(second.outputs()).stream().filter(spend -> spend.inputs().size() == LARGE)
                    .forEach(spend -> tell(second, spend.raw()));
            chained.mine(1);
        }

        assertThat(chained.book.spends(Set.copyOf(second.outputs())).size()).as("HTLCs taken").isEqualTo(LARGE);
    }

    private void cheat() {
        chained.pair.hold = true;
        for (int payment = 1; payment <= HTLCS; payment++) {
            chained.pair.pay(hub.end, payment, payment <= LARGE ? 30_000_000 : 9_000_000, TestNode.HEIGHT + 100);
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

    private PublishedClaim penalty(int htlcs) {
        return ((OnChain) hub.end.state()).claims().stream().filter(claim -> claim.outputs().size() == htlcs)
                .findFirst().orElseThrow();
    }

    private void blocksAsk(int perKw) {
        hub.end.node.feeratePerKw = perKw;
        ledger.fullBelowPerKw = perKw * 3L / 4;
    }
}
