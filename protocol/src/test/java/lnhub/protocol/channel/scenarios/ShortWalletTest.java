package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import lnhub.protocol.channel.scenarios.Scenario.Fees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Wallets that pay for their claims only just, or not for all: the most valuable go first. */
@Tag("proof")
class ShortWalletTest {
    static final List<SweepCase> ROWS = List.of(
            row("limit: a batch that uses up the wallet stays below blocks that ask twice the estimate",
                    wallet(1, 300_000).fees(0, 64, 32)
                    .channel(c -> c.incoming(20, 200_000, 24)))
                    .losesAtMost(4_000_000).paysAtMost(558_000),
            row("none is given up for a small one that is due earlier", wallet(1, 300_000).fees(0, 72, 40).fees(27, 40)
                    .channel(c -> c.incoming(20, 200_000, 64).incoming(1, 50_000, 24)))
                    .savesFrom(200_000),
            row("blocks ask for a little more than the estimate", wallet(1, 300_000).fees(0, 52, 48)
                    .channel(c -> c.incoming(20, 200_000, 24))),
            row("limit: six channels need nearly all the wallet, and blocks ask for a little more",
                    wallet(6, 50_000).fees(0, 17, 16)
                    .channels(6, c -> c.incoming(10, 200_000, 24)))
                    .losesAtMost(5_400_000),
            row("five balances leave the reserve to an HTLC", wallet(3, 100_000).fees(0, 150)
                    .channels(5, c -> c.hubCloses(0))
                    .channel(c -> c.incoming(1, 4_000_000, 28))),
            row("limit: the haste of one HTLC spends what forty that have time need",
                    wallet(3, 105_000).fees(0, 25).spike(18, 6, 50)
                    .channel(c -> c.incoming(1, 200_000, 24, 18).incoming(40, 200_000, 124, 18).balance(0)))
                    .losesAtMost(3_400_000),
            row("limit: a spike before the first expiry spends what later HTLCs need",
                    wallet(3, 58_000).fees(0, 25).fees(17, new Fees(56, 75, 25, 1)).fees(24, 25)
                    .channel(c -> c.incoming(1, 400_000, 24, 17).incoming(20, 400_000, 124, 17).balance(0)))
                    .losesAtMost(6_400_000),
            row("a full mempool lets the wallet pay for a third", wallet(1, 100_000).fees(0, 1).fullMempool(1, 20)
                    .channel(c -> c.incoming(60, 50_000, 40).hubCloses(0)))
                    .losesAtMost(2_000_000),
            row("limit: HTLCs that would outlive a spike take the wallet from those that are due",
                    wallet(1, 100_000).fees(0, 1).fullMempool(1, 20).fees(60, 4)
                    .channel(c -> c.incoming(15, 50_000, 40).incoming(45, 55_000, 160).hubCloses(0)))
                    .losesAtMost(750_000),
            row("two UTXOs that are too small for two claims pay for one",
                    wallet(2, 4_000).fees(0, 1).fees(20, 20, 4).fullMempool(23, 20)
                    .channel(c -> c.outgoingInTurn(2, 50_000, 20).hubCloses(0)))
                    .losesAtMost(50_000),
            row("a small wallet claims every HTLC in calm", wallet(1, 100_000).fees(0, 4)
                    .channel(c -> c.incoming(60, 50_000, 30))),
            row("the only UTXO pays for the larger HTLC", wallet(1, 8_000).fees(0, 1).fullMempool(1, 20)
                    .channel(c -> c.incoming(1, 20_000, 30).incoming(1, 50_000, 30).hubCloses(0)))
                    .savesFrom(50_000),
            row("limit: one HTLC is due in a batch just below the mempool minimum",
                    wallet(1, 102_000).fees(0, 10).fees(3, 27, 10).fees(5, new Fees(27, 30, 30, 11))
                    .channel(c -> c.incoming(1, 40_000, 24).incoming(20, 40_000, 64).hubCloses(2)))
                    .losesAtMost(120_000),
            row("rising fees do not spend the wallet on a single HTLC",
                    wallet(1, 100_000).fees(0, 1).fees(1, 10).rising(1, 20, 60)
                    .channel(c -> c.incoming(30, 30_000, 30).hubCloses(0)))
                    .losesAtMost(750_000),
            row("a used-up UTXO follows a slow rise with fewer forwards",
                    wallet(1, 365_000).fees(0, 1).fees(19, 33, 27).rising(24, 3, 43)
                    .channel(c -> c.outgoing(70, 90_000, 20).hubCloses(0)))
                    .losesAtMost(2_700_000),
            row("limit: a slow rise uses up the replacements",
                    wallet(1, 930_000).fees(0, 1).fees(19, 292, 240).rising(34, 4, 400)
                    .channel(c -> c.outgoing(20, 300_000, 20).hubCloses(0)))
                    .losesAtMost(6_000_000).paysAtMost(966_000),
            row("the wallet goes to the largest of many overdue forwards",
                    wallet(1, 390_000).fees(0, 1).away(10, 66).fees(20, 100)
                    .channel(c -> c.outgoingInTurn(35, 66_000, 20).outgoing(8, 600_000, 65).hubCloses(0)))
                    .savesFrom(600_000),
            row("larger forwards expire behind a batch that is too dear", wallet(6, 50_000).fees(0, 10).fees(19, 58, 78)
                    .channel(c -> c.outgoing(45, 25_000, 20).outgoingInTurn(10, 100_000, 21).hubCloses(0)))
                    .savesFrom(100_000),
            row("larger forwards expire behind two such batches", wallet(6, 50_000).fees(0, 10).fees(19, 58, 78)
                    .channel(c -> c.outgoing(45, 25_000, 20).outgoing(45, 25_000, 21).outgoingInTurn(5, 100_000, 22)
                            .hubCloses(0)))
                    .savesFrom(100_000),
            row("forwards are bumped beside small ones of another channel",
                    wallet(20, 20_000).fees(19, 54, 10).fees(23, 54, 72)
                    .channel(c -> c.outgoing(45, 25_000, 24).hubCloses(0))
                    .channel(c -> c.outgoingInTurn(4, 100_000, 20).hubCloses(0)))
                    .savesFrom(100_000),
            row("a large forward is bumped beside small HTLCs that are due",
                    wallet(20, 20_000).fees(19, 50, 10).fees(22, 50, 66)
                    .channel(c -> c.incoming(45, 25_000, 38, 22).hubCloses(0))
                    .channel(c -> c.outgoing(1, 1_000_000, 20).hubCloses(0)))
                    .savesFrom(1_000_000),
            row("a commitment that the wallet cannot pay for leaves it to others",
                    wallet(6, 50_000).fees(0, 1).fees(18, new Fees(57, 60, 60, 50))
                    .channel(c -> c.outgoingInTurn(10, 400_000, 20).hubCloses(0))
                    .channel(c -> c.incoming(1, 390_000, 38, 18).filled(239).hubCloses(18)))
                    .savesFrom(400_000),
            row("small HTLCs leave the wallet to large ones of another channel", wallet(5, 370_000).spike(10, 70, 500)
                    .channels(4, c -> c.incoming(1, 200_000, 40, 10).hubCloses(0))
                    .channel(c -> c.incoming(12, 750_000, 70, 42).hubCloses(42)))
                    .savesFrom(750_000),
            row("a claim that its UTXOs make too dear leaves them to a larger one",
                    wallet(6, 50_000).fees(0, 1).fees(35, 380, 400)
                    .channel(c -> c.outgoing(1, 4_000_000, 40).incoming(1, 320_000, 90, 35).hubCloses(0)))
                    .savesFrom(4_000_000),
            row("a smaller UTXO saves what it can after the first was spent",
                    wallet(1, 40_000).fees(0, 1).fees(1, 9).emptyWallet(1).deposit(2, 18_000)
                    .channel(c -> c.incoming(20, 50_000, 40).hubCloses(0)))
                    .losesAtMost(600_000),
            row("a large HTLC learns its preimage after small ones have taken the wallet",
                    wallet(1, 120_000).cheapBlocks(18, 20, 50)
                    .channel(c -> c.incoming(1, 4_000_000, 46, 13).hubCloses(12))
                    .channels(4, c -> c.incoming(1, 60_000, 24, 12).balance(0).hubCloses(12)))
                    .savesFrom(4_000_000),
            row("a large HTLC keeps its share however many small ones are due",
                    wallet(1, 120_000).cheapBlocks(18, 20, 50)
                    .channel(c -> c.incoming(1, 4_000_000, 46).hubCloses(12))
                    .channels(4, c -> c.incoming(1, 60_000, 24, 12).balance(0)))
                    .savesFrom(4_000_000),
            row("a large commitment that has time is left its fee", wallet(1, 50_000).cheapBlocks(18, 20, 50)
                    .channel(c -> c.incoming(1, 4_000_000, 46).hubCloses(12))
                    .channel(c -> c.incoming(1, 60_000, 24, 12).balance(0)))
                    .savesFrom(4_000_000),
            row("a large claim that has time is left its fee",
                    wallet(1, 60_000).fees(0, 1).fees(12, new Fees(150, 150, 10, 1))
                    .channel(c -> c.incoming(1, 2_000_000, 46, 12).hubCloses(0))
                    .channel(c -> c.incoming(1, 250_000, 24, 13).hubCloses(0)))
                    .savesFrom(2_000_000),
            row("blocks ask a tenth more than the estimate for a filled commitment", wallet(6, 45_000).fees(0, 11, 10)
                    .channel(c -> c.incoming(1, 400_000, 25).incoming(58, 48_000, 25).filled(181))),
            row("limit: small HTLCs that have time spend the wallet before a large one's preimage comes",
                    wallet(3, 40_000).fees(0, 1).fees(1, new Fees(7, 10, 2, 1))
                    .channel(c -> c.incoming(100, 16_000, 160).incoming(1, 800_000, 60, 20).hubCloses(0)))
                    .losesAtMost(1_264_000),
            row("limit: small UTXOs cannot follow twice the estimate in four blocks",
                    wallet(27, 12_500).fees(0, 1).fees(20, 100, 50)
                    .channel(c -> c.incoming(1, 157_590, 24, 19).incoming(7, 75_000, 24, 19).hubCloses(19)))
                    .losesAtMost(682_590).paysAtMost(458_000),
            row("limit: a large HTLC learns its preimage five blocks after the small ones",
                    wallet(1, 120_000).cheapBlocks(18, 20, 50)
                    .channel(c -> c.incoming(1, 4_000_000, 46, 17).hubCloses(12))
                    .channels(4, c -> c.incoming(1, 60_000, 24, 12).balance(0).hubCloses(12)))
                    .losesAtMost(4_060_000));

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
