package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import lnhub.protocol.channel.scenarios.Scenario.Fees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Incoming HTLCs whose preimages the hub knows, on either commitment. */
@Tag("proof")
class HtlcSuccessSweepTest {
    static final List<SweepCase> ROWS = List.of(
            row("one UTXO pays for thirty HTLCs in one transaction", wallet(1, 300_000).fees(0, 4)
                    .channel(c -> c.incoming(30, 20_000, 24)))
                    .paysAtMost(50_000),
            row("preimages come one by one", wallet(4, 300_000)
                    .channel(c -> c.incoming(1, 100_000, 40, 2).incoming(1, 100_000, 40, 3)
                            .incoming(1, 100_000, 40, 4).incoming(1, 100_000, 40, 5).hubCloses(0))),
            row("a claim on the peer's commitment rises towards its deadline", wallet(4, 1_000_000).fees(0, 90, 4)
                    .channel(c -> c.incoming(1, 400_000, 50).peerCloses(0).peerPaysForIt())),
            row("limit: the smallest HTLC is due, and blocks ask for more than F and the estimate",
                    wallet(5, 2_000_000).fees(0, 1).fees(7, 152, 80)
                    .channel(c -> c.incoming(1, 250_000, 24, 6).incoming(20, 270_000, 124).incoming(1, 1_100_000, 124)
                            .hubCloses(6)))
                    .losesAtMost(250_000),
            row("forty HTLCs that have time do not hold back one that is due",
                    wallet(5, 2_000_000).fees(0, 10).fees(7, 40, 10)
                    .channel(c -> c.incoming(1, 200_000, 24).incoming(40, 200_000, 124))),
            row("small HTLCs do not keep a large one at the feerate that pays for all",
                    wallet(1, 200_000).fees(0, 1).fees(2, 100, 25)
                    .channel(c -> c.incoming(1, 3_000_000, 24).incoming(20, 20_000, 124).hubCloses(0)))
                    .savesFrom(3_000_000),
            row("HTLCs of unequal size share their last four blocks",
                    wallet(80, 12_500).fees(0, 1).fees(20, 100, 50).fees(22, 100)
                    .channel(c -> c.incoming(1, 157_590, 24, 19).incoming(7, 75_000, 24, 19).hubCloses(19))),
            row("HTLCs of unequal size share one UTXO and three blocks", wallet(1, 520_000).fees(0, 1).fees(21, 96, 100)
                    .channel(c -> c.incoming(1, 547_200, 24, 20).incoming(9, 75_000, 24, 20).hubCloses(20))),
            row("none that is due is left for later beside a larger one", wallet(5, 2_000_000).fees(0, 50)
                    .channel(c -> c.incoming(1, 1_000_000, 24, 22).incoming(10, 400_000, 24, 22).hubCloses(22))),
            row("medium HTLCs stay in the batch when small ones cannot pay",
                    wallet(5, 2_000_000).fees(0, 50).fees(29, 100)
                    .channel(c -> c.incoming(1, 350_000, 60, 27).incoming(12, 170_000, 60, 27)
                            .incoming(25, 10_000, 30, 27)))
                    .savesFrom(170_000),
            row("fees triple in the last block of the smallest HTLC", wallet(5, 2_000_000).fees(0, 50).fees(29, 150)
                    .channel(c -> c.incoming(1, 350_000, 60, 27).incoming(40, 18_000, 60, 27)
                            .incoming(1, 15_000, 30, 27)))
                    .savesFrom(350_000),
            row("the commitment confirms with one block left",
                    wallet(4, 1_000_000).fees(0, 10_000, 48).fees(22, new Fees(48, 48, 8, 1))
                    .channel(c -> c.incoming(1, 1_000_000, 24))),
            row("an empty block leaves eleven HTLCs one block",
                    wallet(1, 2_000_000).fees(0, 50).fees(21, 10_000, 50).fees(22, 50)
                    .channel(c -> c.incoming(1, 130_000, 24, 21).incoming(10, 60_000, 24, 21))),
            row("the only UTXO pays twice for eleven HTLCs in their last block", wallet(1, 330_000).fees(0, 50)
                    .channel(c -> c.incoming(1, 500_000, 24, 22).incoming(10, 200_000, 24, 22).hubCloses(22))),
            row("an HTLC that expires does not take those of the next block with it",
                    wallet(1, 2_000_000).fees(0, 25).fees(23, 10_000, 25).fees(24, 32, 25)
                    .channel(c -> c.incoming(1, 400_000, 24, 22).incoming(10, 400_000, 25, 22).hubCloses(22)))
                    .losesAtMost(400_000),
            row("a batch with overpaid forwards misses their last block",
                    wallet(10, 1_000_000).fees(0, 48).fees(39, 60, 48)
                    .channel(c -> c.overpaid(28, 140_000, 40, 39).incoming(1, 270_000, 64, 39).hubCloses(0)))
                    .savesFrom(270_000),
            row("the estimate for a day is above that for the next block",
                    wallet(2, 300_000).fees(0, new Fees(10, 10, 50, 1))
                    .channel(c -> c.incoming(1, 400_000, 30))),
            row("small HTLCs do not keep a large one out of a full mempool",
                    wallet(1, 1_000_000).fees(0, 4).fullMempool(1, 20)
                    .channel(c -> c.incoming(20, 4_200, 40).incoming(1, 50_000, 40).hubCloses(0)))
                    .savesFrom(50_000),
            row("a large HTLC leaves a batch of small ones on the peer's commitment",
                    wallet(1, 1_000_000).fees(0, 8).fees(1, 20, 8).fees(2, 20)
                    .channel(c -> c.incoming(60, 3_000, 40).incoming(1, 50_000, 40).peerCloses(0).peerPaysForIt()))
                    .savesFrom(50_000),
            row("a large HTLC does not pay more for small ones than they are worth",
                    wallet(1, 10_000_000).fees(0, 4).fees(1, 32, 4).fees(2, 40)
                    .channel(c -> c.incoming(40, 1_000, 40).incoming(1, 4_000_000, 40).hubCloses(0)))
                    .savesFrom(4_000_000).paysAtMost(100_000),
            row("limit: an HTLC that is not worth F cannot outbid its batch of small ones",
                    wallet(1, 1_000_000).fees(0, 1).fees(1, 20, 8).fees(2, 20)
                    .channel(c -> c.incoming(60, 3_000, 40).incoming(1, 50_000, 40).hubCloses(0)))
                    .losesAtMost(230_000).paysAtMost(3_000),
            row("a hundred small HTLCs are worth their claims together", wallet(6, 50_000).fees(0, 7)
                    .channel(c -> c.incoming(100, 3_400, 24).balance(0))),
            row("a very large HTLC is claimed eight blocks before its deadline", wallet(1, 2_000_000_000)
                    .channel(c -> c.incoming(1, 200_000_000, 40, 32).hubCloses(0))),
            row("an HTLC that is not worth its claim holds up no others", wallet(30, 200_000).fees(0, 4)
                    .channel(c -> c.outgoingInTurn(20, 200_000, 20).incoming(1, 600, 43)))
                    .savesFrom(1_000),
            row("a reorganisation comes between two preimages",
                    wallet(1, 200_000).fees(0, 1).fees(20, 48, 40).fees(22, 48).reorganise(21, 1)
                    .channel(c -> c.incoming(1, 1_000_000, 25, 20).incoming(1, 1_000_000, 25, 21).hubCloses(19))),
            row("a claim with a small UTXO takes a large one in its last block",
                    wallet(1, 15_000).fees(0, 1).fees(22, 80, 40).fees(23, 80).deposit(23, 1_000_000)
                    .channel(c -> c.incoming(1, 1_000_000, 24, 22).hubCloses(0))));

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
