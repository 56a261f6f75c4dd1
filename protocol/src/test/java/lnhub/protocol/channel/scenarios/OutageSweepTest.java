package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import lnhub.protocol.channel.scenarios.Scenario.Fees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** The hub, its bitcoind or its wallet is away, or a process dies, while claims are due. */
@Tag("ci")
class OutageSweepTest {
    static final List<SweepCase> ROWS = List.of(
            row("the hub is back with two blocks left", wallet(4, 1_000_000).away(5, 33)
                    .channel(c -> c.incoming(1, 4_000_000, 40))),
            row("fees have risen beyond a small UTXO during the outage",
                    wallet(1, 10_000).wallet(2, 1_000_000).fees(0, 4).fees(22, 100, 4).away(23, 15).fees(25, 100)
                    .channel(c -> c.incoming(1, 4_000_000, 40))),
            row("one block passes over a forward that expired during the outage",
                    wallet(5, 500_000).away(10, 35).fees(46, 13, 10).fees(47, 10)
                    .channel(c -> c.outgoing(1, 4_000_000, 30)))
                    .paysAtMost(40_000),
            row("a tiny HTLC is due beside a large forward that has expired",
                    wallet(5, 500_000).away(10, 50).fees(60, 13, 10).fees(61, 10)
                    .channel(c -> c.outgoing(1, 4_000_000, 30).incoming(1, 1_000, 64)))
                    .savesFrom(4_000_000),
            row("blocks that come in a burst do not raise the fee", wallet(4, 1_000_000).away(30, 24)
                    .channel(c -> c.outgoing(1, 1_000_000, 30).hubCloses(0)))
                    .paysAtMost(20_000),
            row("a claim ten blocks before the expiry upstream waits for no cheap block",
                    wallet(10, 1_000_000).fees(0, new Fees(90, 100, 10, 1)).away(10, 90)
                    .channel(c -> c.outgoing(1, 1_000_000, 30))),
            row("a forward gets more than its small UTXO after an outage",
                    wallet(1, 3_000_000).wallet(1, 6_000).fees(0, 4).fees(20, 25, 4).away(21, 64)
                    .fees(22, new Fees(25, 25, 13, 1))
                    .channel(c -> c.outgoing(1, 2_000_000, 20).hubCloses(0))
                    .channel(c -> c.hubCloses(85))),
            row("the mempool has lost the peer's commitment and its child",
                    wallet(1, 200_000).fees(0, 30, 12).away(2, 4).emptyMempool(4).fees(6, 30)
                    .channel(c -> c.incoming(1, 4_000_000, 30).hubCloses(0))),
            row("processes die while the only UTXO goes from child to claim",
                    wallet(1, 3_000_000).fees(0, 48).crashes(300, 1)
                    .channel(c -> c.incoming(2, 2_000_000, 24))),
            row("a block takes the commitment while the wallet is away",
                    wallet(1, 200_000).fees(0, 12).fees(8, 1).walletAway(6, 12).restart(9)
                    .channel(c -> c.incoming(1, 4_000_000, 24))),
            row("a large and a tiny HTLC expire in the same outage",
                    wallet(5, 500_000).fees(0, 1).away(1, 29).fees(2, 20, 10)
                    .channel(c -> c.incoming(1, 4_000_000, 30).incoming(1, 5_000, 30).hubCloses(0)))
                    .savesFrom(4_000_000),
            row("the hub is back at the expiry with only small UTXOs",
                    wallet(8, 25_000).fees(0, 1).away(1, 29).fees(2, 50)
                    .channel(c -> c.incoming(1, 4_000_000, 30).hubCloses(0))),
            row("a race for the first HTLC does not cost those that expire next",
                    wallet(1, 1_000_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incomingInTurn(6, 200_000, 30).hubCloses(0).peerBids(15_000)))
                    .losesAtMost(200_000),
            row("the peer's timeout for a large HTLC is in the mempool",
                    wallet(3, 500_000).wallet(1, 7_600).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incoming(1, 4_000_000, 30).filled(5).hubCloses(0).peerBids(80_000))),
            row("one timeout of the peer's takes twenty expired HTLCs",
                    wallet(3, 500_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incoming(20, 200_000, 30).hubCloses(0).peerBids(24_000).inOneTransaction())),
            row("the peer has a timeout for each HTLC, and the hub a UTXO for each",
                    wallet(21, 500_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incoming(20, 200_000, 30).hubCloses(0).peerBids(1_200))),
            row("limit: the peer has a timeout for each HTLC, and the hub three UTXOs",
                    wallet(3, 500_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incoming(20, 200_000, 30).hubCloses(0).peerBids(1_200)))
                    .losesAtMost(3_400_000),
            row("the peer's timeout leaves out one HTLC, and the hub has one UTXO",
                    wallet(1, 1_000_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incoming(19, 200_000, 30).incoming(1, 200_000, 31, 1).hubCloses(0)
                            .peerBids(22_800).inOneTransaction())),
            row("one timeout pays a fifth of HTLCs of many sizes",
                    wallet(40, 1_000_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incoming(1, 400_000, 30).incoming(2, 190_000, 30).incoming(4, 90_000, 30)
                            .incoming(9, 42_000, 30).incoming(19, 20_000, 30).hubCloses(0).peerBids(400_000)
                            .inOneTransaction())),
            row("limit: one timeout pays a third of them", wallet(40, 1_000_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incoming(1, 400_000, 30).incoming(2, 190_000, 30).incoming(4, 90_000, 30)
                            .incoming(9, 42_000, 30).incoming(19, 20_000, 30).hubCloses(0).peerBids(600_000)
                            .inOneTransaction()))
                    .losesAtMost(1_898_000).paysAtMost(1_000),
            row("only a claim for the large HTLC is light enough to outbid the peer",
                    wallet(3, 1_000_000).fees(0, 1).away(1, 29).fees(2, 100)
                    .channel(c -> c.incoming(1, 2_000_000, 30).incoming(10, 20_000, 30).hubCloses(0).peerBids(700_000)
                            .inOneTransaction()))
                    .savesFrom(2_000_000),
            row("the last block after an outage leaves enough for later forwards",
                    wallet(3, 100_000).fees(0, 1).away(1, 29).fees(2, 10)
                    .channel(c -> c.incoming(30, 200_000, 30).outgoing(8, 250_000, 50).hubCloses(0))),
            row("limit: preimages come one by one in the last block, and each takes a UTXO",
                    wallet(3, 100_000).fees(0, 1).away(1, 29).fees(2, 10)
                    .channel(c -> c.incoming(8, 200_000, 30, 30).hubCloses(0)))
                    .losesAtMost(1_000_000),
            row("limit: the wallet has only a third more than the peer's timeout pays",
                    wallet(4, 50_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channel(c -> c.incoming(1, 2_000_000, 30).incoming(40, 20_000, 30).hubCloses(0).peerBids(150_000)
                            .inOneTransaction()))
                    .losesAtMost(2_260_000),
            row("HTLCs of four channels expire in one outage", wallet(4, 75_000).fees(0, 1).away(1, 29).fees(2, 5)
                    .channels(4, c -> c.incoming(12, 500_000, 30).outgoing(4, 250_000, 50).hubCloses(0))),
            row("races in five channels leave enough for a busy one",
                    wallet(6, 50_000).fees(0, 1).away(1, 29).fees(2, 15)
                    .channels(5, c -> c.incoming(1, 2_000_000, 30).hubCloses(0))
                    .channel(c -> c.outgoing(40, 100_000, 50))));

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
