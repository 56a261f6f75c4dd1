package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.scenarios.Scenario.Fees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The CPFP child of a commitment: when it is made, how it rises, and what it may cost. */
@Tag("proof")
class CommitmentFeesTest {
    static final List<SweepCase> ROWS = List.of(
            row("the child rises while blocks ask for three times the estimate", wallet(8, 200_000).fees(0, 12, 4)
                    .channel(c -> c.incoming(1, 4_000_000, 40))),
            row("an early close does not leap when its deadline comes near", wallet(10, 300_000).fees(0, 64, 40)
                    .channel(c -> c.incoming(1, 4_000_000, 30).hubCloses(1)))
                    .paysAtMost(130_000),
            row("the child is published again after a restart with an empty mempool",
                    wallet(8, 200_000).spike(0, 12, 2_000).emptyMempool(10).restart(10)
                    .channel(c -> c.incoming(1, 4_000_000, 24))),
            row("the child of a heavy commitment outgrows its UTXO",
                    wallet(1, 50_000).wallet(1, 300_000).fees(0, 20).fees(7, 70, 20)
                    .channel(c -> c.incoming(1, 4_000_000, 24).filled(40))),
            row("a replacement of the child needs one more UTXO", wallet(6, 50_000).fees(0, 80, 24)
                    .channel(c -> c.incoming(1, 2_000_000, 24))),
            row("only small UTXOs are left to replace the child",
                    wallet(1, 50_000).wallet(48, 12_500).fees(0, 27, 18).fees(1, 27)
                    .channel(c -> c.outgoing(55, 100_000, 20).hubCloses(0))),
            row("a late preimage leaves the commitment and its HTLC three blocks", wallet(1, 1_500_000).fees(0, 18, 12)
                    .channel(c -> c.incoming(1, 1_500_000, 24, 21).hubCloses(2))),
            row("a late preimage has the commitment offer F at once",
                    wallet(10, 300_000).fees(0, new Fees(11, 12, 6, 1))
                    .channel(c -> c.incoming(1, 4_000_000, 40, 35).hubCloses(23))),
            row("an overpaid forward does not hasten the commitment", wallet(10, 300_000).fees(0, 12)
                    .channel(c -> c.overpaid(1, 3_000_000, 30, 30).outgoing(1, 4_000_000, 100).hubCloses(18)))
                    .paysAtMost(30_000).savesFrom(4_000_000),
            row("the peer fills its slots to make the commitment heavy", wallet(1, 300_000).fees(0, 25)
                    .channel(c -> c.incoming(1, 4_000_000, 24).filled(239))),
            row("a full mempool drops the peer's heavy commitment", wallet(6, 50_000).fees(0, 10).fullMempool(2, 40)
                    .channel(c -> c.incoming(1, 4_000_000, 30).filled(60).peerCloses(1))),
            row("the peer's commitment leaves its HTLC one block", wallet(10, 300_000).fees(0, 44, 40)
                    .channel(c -> c.incoming(1, 4_000_000, 24, 21).peerCloses(20))),
            row("the peer's commitment replaces ours after fees have leapt",
                    wallet(10, 300_000).fees(0, 100, 10).fees(11, 100)
                    .channel(c -> c.incoming(1, 4_000_000, 24).peerCloses(12).peerPaysForIt()))
                    .paysAtMost(150_000),
            row("the only UTXO pays for the peer's commitment in the mempool", wallet(1, 200_000).fees(0, 8).fees(1, 12)
                    .channel(c -> c.incoming(1, 4_000_000, 26).peerCloses(1).hubCloses(2))),
            row("the estimate catches up with a child that has climbed",
                    wallet(1, 300_000).fees(0, 160, 10).fees(12, 160)
                    .channel(c -> c.incoming(1, 4_000_000, 24))),
            row("a small HTLC that is due has the commitment offer F beside a large one",
                    wallet(5, 500_000).fees(0, 10).fees(21, 13, 10).fees(22, 10)
                    .channel(c -> c.incoming(1, 60_000, 24, 20).outgoing(1, 4_000_000, 100))),
            row("dust that is due does not hasten the commitment", wallet(5, 500_000).fees(0, 13, 10).fees(22, 10)
                    .channel(c -> c.incoming(1, 300, 24).outgoing(1, 4_000_000, 100).hubCloses(20)))
                    .paysAtMost(30_000).savesFrom(1_000),
            row("a tiny expired forward does not spend the balance",
                    wallet(10, 300_000).fees(0, 10_000, 20).fees(60, 20)
                    .channel(c -> c.outgoing(1, 400, 30)))
                    .savesFrom(1_000),
            row("an operator's small budget does not lower the fee of what is due", wallet(10, 300_000).fees(0, 40)
                    .channel(c -> c.incoming(1, 260_000, 24).incoming(30, 30_000, 124).operatorBumps(7, 40, 5_000))),
            row("a child that no block takes stays near the estimate",
                    wallet(8, 2_000_000).fees(0, 10_000, 100).fees(150, 100)
                    .channel(c -> c.hubCloses(0)))
                    .paysAtMost(80_000),
            row("a child whose budget grows takes one step and not all it missed", wallet(10, 300_000).fees(0, 99, 92)
                    .channel(c -> c.incoming(1, 134_000, 24).incoming(1, 4_000_000, 24, 18).balance(0).hubCloses(5)))
                    .paysAtMost(240_000),
            row("the child of a filled commitment leaves what its HTLCs cost",
                    wallet(1, 300_000).fees(0, 2_000, 20).fees(10, 15, 20)
                    .channel(c -> c.incoming(12, 400_000, 25).filled(228))),
            row("full blocks pass over the child of 59 HTLCs", wallet(1, 300_000).fees(0, 1_000, 10).fees(15, 10)
                    .channel(c -> c.incoming(59, 70_000, 25))),
            row("a child in a spike leaves a UTXO for the HTLC", wallet(3, 100_000).fees(0, 500).fees(12, 50)
                    .channel(c -> c.incoming(1, 4_000_000, 24))),
            row("twelve balances pay for their commitments and nothing else",
                    wallet(3, 200_000).cheapBlocks(12, 100, 120)
                    .channels(12, c -> c.hubCloses(0)))
                    .paysAtMost(900_000),
            row("a balance does not wait for ever while fees stay high",
                    wallet(1, 600_000).fees(0, new Fees(11, 30, 12, 1))
                    .channel(c -> c.hubCloses(0))));

    /** The hub closes too, as it does on the peer's error. Its own commitment would delay its balance. */
    static final List<SweepCase> PEER_IS_FIRST = List.of(
            row("four blocks pass over it while the estimate stays", passedOver(4)
                    .channel(c -> c.outgoing(1, 250_000, 40).peerCloses(0).hubCloses(1))),
            row("thirty blocks pass over it", passedOver(30)
                    .channel(c -> c.outgoing(1, 250_000, 40).peerCloses(0).hubCloses(1))),
            row("an incoming HTLC has time", passedOver(12)
                    .channel(c -> c.incoming(1, 250_000, 60).peerCloses(0).hubCloses(1))),
            row("nothing has a deadline", passedOver(30).channel(c -> c.peerCloses(0).hubCloses(1))),
            row("the child has reached its budget", passedOver(90)
                    .channel(c -> c.balance(200_000).peerCloses(0).hubCloses(1))),
            row("the hub restarts meanwhile", passedOver(16).restart(6)
                    .channel(c -> c.outgoing(1, 250_000, 40).peerCloses(0).hubCloses(1))),
            row("the wallet is filled only after blocks have passed over it",
                    new Scenario().fees(0, 10_000, 2).fees(12, 2).deposit(6, 1_000_000)
                    .channel(c -> c.outgoing(1, 250_000, 40).peerCloses(0).hubCloses(1))),
            row("it is revoked", passedOver(12).channel(c -> c.outgoing(1, 250_000, 40).breach(0).hubCloses(1))));

    private static Scenario passedOver(int blocks) {
        return wallet(2, 1_000_000).fees(0, 10_000, 2).fees(blocks + 1, 2);
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("PEER_IS_FIRST")
    void thePeersCommitmentIsPaidForAndNotReplaced(SweepCase row) {
        ScenarioRun run = ScenarioRun.until(row.lastBlock(), row.scenario(), SweepFault.NONE);

        row.check(run);
        ScenarioChannel channel = run.channels.getFirst();
        assertThat(run.published.keySet().stream().flatMap(claim -> claim.parent().stream()).map(channel::isPeers))
                .as("whether the hub's children are of the peer's commitment").containsOnly(true);
        assertThat(channel.isPeers(channel.closedBy().orElseThrow().raw())).as("it has confirmed").isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
