package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.ChainEnd;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.channel.kit.TestWallet;
import lnhub.protocol.channel.limits.ChannelPolicy;
import lnhub.protocol.claims.PublishedClaim;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A commitment that pays enough for the node waits for a block, and its operator does not want to. */
class HastenedCloseTest {
    private static final int WANTED_PER_KW = 20_000;
    private static final long BUDGET_SAT = 60_000;

    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT),
            new TestWallet(1, 1_000_000, true), ChannelPolicy.DEFAULT);
    private final ChainEnd hub = chained.alice;

    @BeforeEach
    void closeByForce() {
        hub.tell(new Command.ForceClose("test"));
        assertThat(children()).isEmpty();
    }

    private List<PublishedClaim> children() {
        return ((OnChain) hub.end.state()).claims();
    }

    @Test
    void itPaysWhatTheOperatorWants() {
        hub.tell(new Command.Hasten(WANTED_PER_KW, BUDGET_SAT));
        assertThat(children()).hasSize(1);
        PublishedClaim child = children().getFirst();
        assertThat(child.feeratePerKw()).as("with its size rounded up to whole virtual bytes")
                .isBetween((long) WANTED_PER_KW, WANTED_PER_KW * 101L / 100);
        assertThat(child.feeSat()).isBetween(10_000L, BUDGET_SAT);
    }

    @Test
    void itNeverCostsMoreThanWasAllowed() {
        hub.tell(new Command.Hasten(1_000_000, BUDGET_SAT));
        assertThat(children().getFirst().feeSat()).isBetween(50_000L, BUDGET_SAT);
    }

    /** That is when operators are in haste; for less than it costs it confirms a little later. */
    @Test
    void whatTheNextBlockCostsIsNoReasonToPayMoreThanWasAllowed() {
        hub.end.node.soonPerKw = 25_000;
        hub.tell(new Command.Hasten(25_000, 5_000));
        assertThat(children()).isNotEmpty().allMatch(child -> child.feeSat() <= 5_000);
    }
}
