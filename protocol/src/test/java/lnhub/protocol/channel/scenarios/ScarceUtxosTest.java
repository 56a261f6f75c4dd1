package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import lnhub.protocol.channel.scenarios.Scenario.Fees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Wallets that have enough money, in too few UTXOs or in too small ones. */
@Tag("proof")
class ScarceUtxosTest {
    static final List<SweepCase> ROWS = List.of(
            row("one UTXO pays for three silent peers", wallet(1, 150_000).fees(0, 6)
                    .channels(3, c -> c.incoming(3, 100_000, 44).outgoing(3, 50_000, 24))),
            row("one UTXO pays for 24 channels that close in one block", wallet(1, 1_200_000).fees(0, 25)
                    .channels(24, c -> c.incoming(1, 2_000_000, 24)))
                    .paysAtMost(750_000),
            row("a deposit comes five blocks before the deadline", wallet(0, 0).fees(0, 25).deposit(19, 300_000)
                    .channel(c -> c.incoming(1, 2_000_000, 24))),
            row("one late deposit pays for four children that had a tiny UTXO",
                    wallet(1, 14_000).fees(0, 25).deposit(16, 300_000)
                    .channels(4, c -> c.incoming(1, 2_000_000, 24))),
            row("fourteen channels share one large UTXO and small ones",
                    wallet(1, 1_270_000).wallet(13, 10_000).fees(0, 75, 50).fees(8, 75)
                    .channels(14, c -> c.incoming(1, 1_000_000, 24))),
            row("a small HTLC does not keep the only UTXO from a large one",
                    wallet(1, 1_000_000).cheapBlocks(18, 13, 25)
                    .channel(c -> c.incoming(1, 12_000, 25).balance(0).hubCloses(0))
                    .channel(c -> c.incoming(1, 2_000_000, 24)))
                    .savesFrom(2_000_000),
            row("a heavy commitment that has time does not keep the only UTXO",
                    wallet(1, 3_000_000).cheapBlocks(24, 10, 20)
                    .channel(c -> c.filled(120).hubCloses(5))
                    .channel(c -> c.incoming(1, 2_000_000, 24)))
                    .paysAtMost(300_000),
            row("an HTLC gets what the child of a heavy commitment leaves", wallet(1, 300_000).cheapBlocks(24, 20, 25)
                    .channel(c -> c.filled(240).hubCloses(6))
                    .channel(c -> c.incoming(1, 2_000_000, 24))),
            row("an HTLC is due behind twelve balances", wallet(3, 1_000_000).cheapBlocks(24, 10, 20)
                    .channels(12, c -> c.hubCloses(5))
                    .channel(c -> c.incoming(1, 2_000_000, 24))),
            row("a small HTLC is due while slow commitments hold all UTXOs, and more wait for one",
                    wallet(12, 1_000_000).cheapBlocks(24, 10, 20)
                    .channels(23, c -> c.hubCloses(5))
                    .channel(c -> c.incoming(1, 60_000, 24)))
                    .paysAtMost(260_000),
            row("commitments with tiny HTLCs do not keep the UTXOs", wallet(3, 1_000_000).cheapBlocks(24, 10, 20)
                    .channels(3, c -> c.incoming(1, 400, 24).hubCloses(5))
                    .channel(c -> c.incoming(1, 2_000_000, 24)))
                    .savesFrom(1_000),
            row("a commitment whose small HTLC has expired gives way, and ends when fees fall",
                    wallet(1, 3_000_000).cheapBlocks(18, 20, 50).fees(100, 1)
                    .channel(c -> c.incoming(1, 5_000, 24).balance(0).hubCloses(20))
                    .channel(c -> c.incoming(1, 2_000_000, 44)))
                    .savesFrom(2_000_000),
            row("a balance that the operator has bumped gives way to an HTLC",
                    wallet(1, 3_000_000).cheapBlocks(24, 13, 25)
                    .channel(c -> c.hubCloses(4).operatorBumps(4, 16, 9_000))
                    .channel(c -> c.incoming(1, 2_000_000, 24))),
            row("a balance whose child has fallen behind gives up the only UTXO",
                    wallet(1, 300_000).fees(0, 100, 10).fees(1, 100)
                    .channel(c -> c.hubCloses(0))
                    .channel(c -> c.incoming(1, 4_000_000, 28))),
            row("worthless channels do not hold the UTXOs", wallet(3, 150_000).fees(0, 11, 2).fees(1, 12)
                    .channels(3, c -> c.balance(1_000).hubCloses(0))
                    .channel(c -> c.outgoing(1, 4_000_000, 40))),
            row("a small claim that has fallen behind does not hold the only UTXO",
                    wallet(1, 150_000).fees(0, 1).fees(20, 24, 1).fees(21, 24)
                    .channel(c -> c.outgoing(1, 4_000, 20).hubCloses(0))
                    .channel(c -> c.outgoing(1, 4_000_000, 40)))
                    .savesFrom(4_000_000),
            row("small HTLCs are claimed beside a child that has fallen behind",
                    wallet(6, 50_000).fees(0, 7, 3).fees(1, 7)
                    .channel(c -> c.filled(100).hubCloses(0))
                    .channel(c -> c.incoming(14, 3_400, 24))),
            row("HTLCs that have time do not take all UTXOs", wallet(3, 100_000).fees(0, new Fees(7, 10, 2, 1))
                    .channel(c -> c.incoming(120, 16_000, 160).incoming(1, 800_000, 60, 20).hubCloses(0))),
            row("the only UTXO is for what the peer can take next", wallet(1, 25_000).fees(0, 2)
                    .channel(c -> c.incoming(1, 2_000_000, 44).outgoingInTurn(24, 5_000, 23)))
                    .savesFrom(2_000_000),
            row("forwards that expire in turn leave a UTXO to another channel", wallet(2, 100_000).cheapBlocks(8, 4, 12)
                    .channel(c -> c.outgoingInTurn(24, 20_000, 20).hubCloses(0))
                    .channel(c -> c.incoming(1, 2_000_000, 44)))
                    .savesFrom(2_000_000),
            row("a large forward does not queue behind small ones", wallet(1, 90_000).wallet(1, 330).fees(0, 2)
                    .channels(2, c -> c.outgoingInTurn(30, 5_000, 20).hubCloses(0))
                    .channel(c -> c.outgoing(1, 3_000_000, 25).hubCloses(0)))
                    .savesFrom(3_000_000),
            row("a UTXO that a replacement has left pays for another channel",
                    wallet(2, 40_000).wallet(1, 300_000).fees(0, 1).fees(19, 1_500, 128).fees(20, 1_500)
                    .fees(22, 1_500, 160).fees(23, 160)
                    .channel(c -> c.incoming(1, 170_000, 27, 19).hubCloses(0))
                    .channel(c -> c.incoming(1, 290_000, 24, 19).hubCloses(0))),
            row("the change of one claim pays for another channel in its last blocks",
                    wallet(1, 300_000).fees(0, 1).fees(30, 152)
                    .channel(c -> c.incoming(1, 1_000_000, 40, 30).hubCloses(0))
                    .channel(c -> c.incoming(1, 1_000_000, 40, 36).hubCloses(0))),
            row("limit: an estimate far above what blocks ask makes small UTXOs look worthless",
                    wallet(8, 25_000).fees(0, 1).fees(1, 150, 400)
                    .channel(c -> c.incoming(1, 4_000_000, 60).hubCloses(0)))
                    .losesAtMost(4_000_000).paysAtMost(50_000),
            row("small UTXOs do not keep out a large one that comes later",
                    wallet(12, 50_000).fees(0, 1).fees(35, 475, 500).deposit(42, 1_000_000)
                    .channel(c -> c.outgoing(1, 500_000, 40).hubCloses(0))),
            row("limit: a claim keeps the small UTXOs it began with, and outgrows its budget",
                    wallet(12, 50_000).wallet(1, 1_000_000).fees(0, 1).fees(40, 200, 100).fees(41, 475, 200)
                    .fees(42, 475, 500)
                    .channel(c -> c.outgoing(1, 330_000, 40).hubCloses(0)))
                    .losesAtMost(330_000).paysAtMost(62_000),
            row("a hundred tiny UTXOs do not hold a claim back",
                    wallet(100, 330).fees(0, 1).fees(35, 100).deposit(41, 300_000)
                    .channel(c -> c.outgoing(1, 4_000_000, 40).hubCloses(0))),
            row("change that small claims have split still pays in a spike",
                    wallet(2, 150_000).cheapBlocks(6, 1, 9).fees(145, 200)
                    .channel(c -> c.outgoingInTurn(36, 20_000, 20).peerCloses(0))
                    .channel(c -> c.incoming(1, 3_000_000, 165))),
            row("a UTXO that is spent elsewhere is replaced before the deadline",
                    wallet(1, 300_000).emptyWallet(6).deposit(17, 300_000)
                    .channel(c -> c.incoming(1, 2_000_000, 24, 5).hubCloses(4)))
                    .paysAtMost(30_000),
            row("a claim that gets a larger UTXO takes one step",
                    wallet(1, 22_000).fees(0, 1).fees(2, 99, 100).deposit(30, 3_000_000)
                    .channel(c -> c.incoming(1, 4_000_000, 40, 2).hubCloses(0)))
                    .paysAtMost(180_000));

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
