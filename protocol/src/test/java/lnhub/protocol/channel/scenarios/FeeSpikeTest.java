package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import lnhub.protocol.channel.scenarios.Scenario.Fees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Feerates far above what the promise covers, for some blocks or for good. */
@Tag("ci")
class FeeSpikeTest {
    static final List<SweepCase> ROWS = List.of(
            row("a batch that fell behind in a spike is outbid for its large HTLCs",
                    wallet(3, 500_000).fees(0, 1).fees(1, 800, 55).fees(2, 800).fees(36, 98)
                    .channel(c -> c.incoming(2, 90_000, 40).incoming(13, 14_000, 40).hubCloses(0)))
                    .savesFrom(90_000),
            row("limit: an hour's spike takes the only UTXO for a part of the batch",
                    wallet(1, 300_000).fees(0, 1).fees(1, 200, 25).fees(2, 200).fees(8, 25)
                    .channel(c -> c.incoming(50, 40_000, 60).hubCloses(0)))
                    .losesAtMost(1_400_000),
            row("HTLCs that have time share a spike with one that is due", wallet(2, 1_000_000).spike(1, 29, 200)
                    .channel(c -> c.incoming(1, 30_000, 30).incoming(30, 30_000, 130).peerCloses(0).peerPaysForIt()))
                    .losesAtMost(30_000),
            row("HTLCs with 18 blocks left share a short spike with one that has five",
                    wallet(2, 1_000_000).spike(19, 5, 500)
                    .channel(c -> c.incoming(1, 130_000, 24, 18).incoming(29, 130_000, 37).peerCloses(18)
                            .peerPaysForIt())),
            row("a batch is just below the minimum of a full mempool",
                    wallet(2, 1_000_000).fees(1, 30, 10).fees(6, new Fees(30, 30, 30, 11))
                    .channel(c -> c.incoming(40, 60_000, 25).peerCloses(0).peerPaysForIt())),
            row("a large forward goes before small ones after a spike",
                    wallet(6, 50_000).fees(0, 1).fees(15, 20, 4).fees(20, new Fees(475, 500, 500, 496))
                    .fees(40, new Fees(228, 240, 240, 200))
                    .channel(c -> c.outgoingInTurn(5, 200_000, 16).hubCloses(0))
                    .channel(c -> c.outgoing(1, 3_000_000, 20).hubCloses(0)))
                    .savesFrom(3_000_000),
            row("limit: blocks ask for a little more than half of a forward", wallet(20, 1_000_000).fees(0, 475)
                    .channel(c -> c.outgoing(1, 135_000, 20).balance(5_000_000).peerCloses(86).peerPaysForIt()))
                    .losesAtMost(135_000).paysAtMost(299_000),
            row("the UTXO pays what blocks ask but not a tenth more than the claim",
                    wallet(1, 153_000).fees(0, 1).fees(10, 500, 480).fees(12, 500)
                    .channel(c -> c.incoming(1, 4_000_000, 30, 10).hubCloses(0))),
            row("limit: late preimages come one by one, and none pays 500 sat/vB alone",
                    wallet(10, 2_000_000).spike(20, 22, 500)
                    .channel(c -> c.incoming(5, 260_000, 40, 38).hubCloses(0)))
                    .losesAtMost(1_300_000).paysAtMost(7_000),
            row("an HTLC is worth twice its second stage at 500 sat/vB", wallet(10, 1_000_000).fees(0, 475, 500)
                    .channel(c -> c.incoming(1, 300_000, 30))),
            row("limit: HTLCs are worth less than twice their second stages", wallet(10, 1_000_000).fees(0, 475, 500)
                    .channel(c -> c.incoming(20, 150_000, 30)))
                    .losesAtMost(3_000_000).paysAtMost(720_000),
            row("HTLCs on the peer's commitment pay 500 sat/vB only together", wallet(2, 1_000_000).fees(0, 500)
                    .channel(c -> c.incoming(30, 130_000, 30).peerCloses(11).peerPaysForIt())),
            row("limit: an HTLC without a balance is worth less than twice its commitment",
                    wallet(20, 1_000_000).fees(0, 475, 500)
                    .channel(c -> c.incoming(1, 490_000, 30).balance(0)))
                    .losesAtMost(490_000).paysAtMost(0),
            row("forwards expire a block apart at 500 sat/vB", wallet(20, 1_000_000).fees(0, 475, 500)
                    .channel(c -> c.outgoingInTurn(16, 270_000, 20))),
            row("forwards with time upstream meet a short spike after an outage",
                    wallet(3, 100_000).away(10, 39).spike(50, 5, 500)
                    .channel(c -> c.outgoingInTurn(10, 200_000, 20))),
            row("a short spike meets forwards whose commitment confirmed before an outage",
                    wallet(10, 1_000_000).away(10, 39).spike(49, 5, 500)
                    .channel(c -> c.outgoingInTurn(10, 200_000, 20).hubCloses(0))),
            row("a claim that no mempool took pays little once there is room",
                    wallet(4, 300_000).fees(0, 1).fullMempool(30, 500).fees(70, 1)
                    .channel(c -> c.outgoing(1, 50_000, 30).peerCloses(0)))
                    .paysAtMost(2_500),
            row("a spike does not eat the outputs that nobody else can take",
                    wallet(4, 300_000).fees(0, 4).fees(35, 500)
                    .channel(c -> c.outgoing(1, 100_000, 30).hubCloses(0)))
                    .paysAtMost(80_000),
            row("a spike of three blocks meets an HTLC transaction with a day left", spikeWithTimeLeft()
                    .channel(c -> c.incoming(1, 400_000, 150, 5).balance(0).hubCloses(0)))
                    .paysAtMost(12_000),
            row("the same with half a day left", spikeWithTimeLeft()
                    .channel(c -> c.incoming(1, 400_000, 85, 5).balance(0).hubCloses(0)))
                    .paysAtMost(25_000),
            row("the same for three channels that share one UTXO", wallet(1, 2_000_000).spike(5, 3, 500)
                    .channels(3, c -> c.incoming(1, 400_000, 150, 5).balance(0).peerIsGone().hubCloses(4)))
                    .paysAtMost(40_000),
            row("a spike of three blocks meets a commitment with a day left", spikeWithTimeLeft()
                    .channel(c -> c.incoming(1, 4_000_000, 150).balance(0).hubCloses(5)))
                    .paysAtMost(12_000),
            row("a spike of three blocks meets a claim on the peer's commitment with a day left", spikeWithTimeLeft()
                    .channel(c -> c.incoming(1, 400_000, 150, 5).balance(0).peerCloses(0).peerPaysForIt()))
                    .paysAtMost(5_000),
            row("a spike of three blocks meets a penalty with a day left", spikeWithTimeLeft()
                    .channel(c -> c.breach(4).peerPaysForIt()))
                    .paysAtMost(8_000),
            row("a claim with a day left is in time though the spike never ends",
                    wallet(2, 1_000_000).fees(5, new Fees(300, 300, 10, 1))
                    .channel(c -> c.incoming(1, 400_000, 150, 5).balance(0).hubCloses(0))),
            row("a spike that the estimates miss meets HTLCs of three sizes",
                    wallet(3, 400_000).fees(0, 10).fees(12, 100, 10).fees(50, 10)
                    .channel(c -> c.incoming(6, 200_000, 30).incoming(1, 3_000_000, 33).incoming(8, 400_000, 55))));

    private static Scenario spikeWithTimeLeft() {
        return wallet(2, 1_000_000).spike(5, 3, 500);
    }

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
