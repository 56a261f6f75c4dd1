package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.Rogue;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/** The cheater's commitment has an HTLC that is worth less than it costs to take it. */
class TinyHtlcInABreachTest {
    private static final int HEIGHT = 1_000;
    private final SimLedger ledger = new SimLedger(HEIGHT);

    @Test
    void anHtlcThatNobodyTakesDoesNotKeepTheChannelForEver() {
        requireOver(breach(400_000, 1_000));
    }

    /** To take 2,000 sat costs more at 20 satoshi per virtual byte. A payment of 100,000 sat is told before. */
    @Test
    void anHtlcThatWaitsForLowerFeesHoldsUpNoOther() {
        assertThat(breach(2_000_000, 5_000).outcomes.values()).hasSize(1)
                .allMatch(Settlement.Rejected.class::isInstance);
    }

    /** The same with an HTLC that pays for itself: shows that the test is right. */
    @Test
    void anHtlcThatIsTakenDoesNot() {
        requireOver(breach(4_000_000, 1_000));
    }

    private ChainEnd breach(long amountMsat, int feeratePerKw) {
        ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, ledger);
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.alice, 1, amountMsat, HEIGHT + 30);
        chained.pair.exchange();
        Rogue bob = new Rogue(chained.pair.bob.node, chained.pair.bob.ref);
        bob.keep(chained.pair.bob.ref, chained.pair.bob.state());
        chained.pair.pay(chained.pair.alice, 2, 100_000_000, HEIGHT + 30);
        chained.pair.exchange();
        Bytes revoked = bob.kept().getFirst().transaction();
        chained.bob.publish(List.of(revoked));
        chained.bob.mute = true;
        chained.alice.end.node.feeratePerKw = feeratePerKw;
        chained.mine(60);
        int late = HEIGHT + 30 + 2_016;
        chained.alice.block(late, ledger.hash(ledger.height()), List.of());
        chained.alice.block(late + 10, ledger.hash(ledger.height()), List.of());
        return chained.alice;
    }

    private static void requireOver(ChainEnd alice) {
        assertThat(alice.outcomes.values()).as("what the payers of both HTLCs were told")
                .hasSize(2).allMatch(Settlement.Rejected.class::isInstance);
        assertThat(alice.end.state()).isInstanceOf(Closed.class);
    }
}
