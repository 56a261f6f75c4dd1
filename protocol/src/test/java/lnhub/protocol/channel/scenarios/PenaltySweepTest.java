package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import lnhub.protocol.channel.scenarios.Scenario.Fees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Revoked commitments. Every row also checks that the cheater's balance is taken. */
@Tag("ci")
class PenaltySweepTest {
    static final List<SweepCase> ROWS = List.of(
            row("thirty HTLCs are taken together", wallet(1, 300_000).fees(0, 4)
                    .channel(c -> c.incoming(30, 20_000, 60).breach(0).peerIsGone()))
                    .paysAtMost(20_000),
            row("the cheater takes one HTLC to its second stage", wallet(2, 1_000_000)
                    .channel(c -> c.outgoing(1, 100_000, 60, 140, 0).outgoing(3, 100_000, 60).breach(0)
                            .peerBids(20_000))),
            row("the cheater takes all HTLCs to their second stage", wallet(2, 1_000_000)
                    .channel(c -> c.outgoing(12, 100_000, 60, 140, 0).breach(0).peerBids(60_000))),
            row("the penalty follows fees that double twice",
                    wallet(2, 1_000_000).fees(0, 8).fees(1, 32, 8).fees(2, 64, 32).fees(3, 64)
                    .channel(c -> c.outgoing(30, 30_000, 100).breach(0).peerPaysForIt())),
            row("the penalty leaves out small HTLCs as fees rise",
                    wallet(2, 1_000_000).fees(0, 8).fees(1, 32, 8).fees(2, 64, 32).fees(3, 64)
                    .channel(c -> c.outgoing(30, 30_000, 100).outgoing(2, 9_000, 100).breach(0).peerPaysForIt()))
                    .savesFrom(30_000),
            row("HTLCs that can be taken again are not burnt in a spike", wallet(4, 1_000_000).spike(1, 20, 500)
                    .channel(c -> c.outgoing(20, 60_000, 150).breach(0).peerPaysForIt()))
                    .paysAtMost(240_000),
            row("small HTLCs are taken while the mempool is full",
                    wallet(4, 1_000_000).fees(1, new Fees(500, 500, 100, 100)).fees(21, 10)
                    .channel(c -> c.outgoing(20, 20_000, 150).breach(0).peerPaysForIt())),
            row("second stages with most of a day left are taken in a spike",
                    wallet(4, 1_000_000).away(1, 2).spike(3, 20, 500)
                    .channel(c -> c.outgoing(20, 35_000, 150, 230, 0).breach(0).peerPaysForIt())),
            row("second stages are taken in time where fees stay high",
                    wallet(4, 1_000_000).away(1, 2).fees(3, new Fees(500, 500, 10, 1))
                    .channel(c -> c.outgoing(20, 100_000, 150, 230, 0).breach(0).peerPaysForIt())),
            row("an outage in the second half of the delay leaves the cheater nothing",
                    wallet(4, 1_000_000).away(1, 2).fees(3, new Fees(200, 200, 10, 1)).away(73, 76)
                    .channel(c -> c.outgoing(20, 100_000, 150, 230, 0).breach(0).peerPaysForIt())),
            row("the hub is back with a stale estimate just before the delay ends",
                    wallet(2, 1_000_000).away(1, 142).fees(0, 4).fees(100, 20, 4)
                    .channel(c -> c.breach(0).peerPaysForIt()))
                    .paysAtMost(100_000),
            row("a penalty after an outage is not given to miners", wallet(2, 1_000_000).away(1, 72)
                    .channel(c -> c.incoming(1, 1_000_000, 30).breach(0).peerPaysForIt()))
                    .paysAtMost(30_000),
            row("the default delay outlasts an outage of 648 blocks, and estimates that are wrong then",
                    wallet(2, 1_000_000).toSelfDelay(720).away(1, 648).fees(600, 100, 2)
                    .channel(c -> c.incoming(1, 1_000_000, 30).breach(0).peerPaysForIt()))
                    .paysAtMost(60_000),
            row("the child of a revoked commitment that no block takes stops at its budget",
                    wallet(2, 5_000_000).fees(0, 10_000, 20).fees(40, 20)
                    .channel(c -> c.incoming(1, 100_000, 24).breach(0).peerIsGone())),
            row("a heavy revoked commitment waits in the mempool", wallet(1, 300_000).fees(0, 20)
                    .channel(c -> c.incoming(1, 280_000, 30).filled(120).breach(0))));

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
