package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Peers that pin or outbid claims. Nothing is promised against that; what they cannot touch is still saved. */
@Tag("proof")
class PinningTest {
    static final List<SweepCase> ROWS = List.of(
            row("a pin on one forward does not keep the rest of its batch", wallet(1, 200_000).fees(0, 4)
                    .channel(c -> c.outgoing(1, 20_000, 30, 110, 30).outgoing(29, 20_000, 30).hubCloses(0)
                            .peerPins(300_000))),
            row("pinned forwards keep no UTXO from a later one", wallet(1, 300_000).fees(0, 4)
                    .channel(c -> c.outgoing(1, 1_000_000, 30, 110, 29).outgoing(1, 1_000_000, 31, 111, 29)
                            .outgoing(1, 1_000_000, 54).hubCloses(0).peerPins(310_000))),
            row("forwards expire behind a pinned batch as fees rise", wallet(3, 50_000).fees(30, 30, 40)
                    .channel(c -> c.outgoing(30, 140_000, 20, 100, 19).outgoingInTurn(4, 150_000, 50).hubCloses(0)
                            .peerPins(160_000).inOneTransaction())),
            row("forwards expire behind a large one that only miners see pinned",
                    wallet(1, 1_000_000).wallet(10, 100_000)
                    .channel(c -> c.outgoing(1, 3_000_000, 20, 100, 19).outgoingInTurn(4, 90_000, 50).hubCloses(0)
                            .peerPinsUnseen()))
                    .losesAtMost(3_000_000),
            row("unseen pins hold all UTXOs when a large HTLC's preimage comes", wallet(5, 1_000_000)
                    .channel(c -> c.pinnableInTurn(6, 150_000, 20).incoming(1, 3_000_000, 90, 50).hubCloses(0)
                            .peerPinsUnseen()))
                    .savesFrom(3_000_000),
            row("unseen pins hold all UTXOs when a large forward expires", wallet(5, 1_000_000)
                    .channel(c -> c.pinnableInTurn(6, 10_000, 20).outgoing(1, 3_000_000, 40).hubCloses(0)
                            .peerPinsUnseen()))
                    .savesFrom(3_000_000),
            row("a batch of large forwards needs a second UTXO beside unseen pins", wallet(9, 50_000).fees(50, 29, 25)
                    .channel(c -> c.pinnableInTurn(8, 30_000, 20).outgoing(10, 300_000, 50).hubCloses(0)
                            .peerPinsUnseen()))
                    .savesFrom(300_000),
            row("pinned forwards hold the UTXOs that slightly smaller ones need",
                    wallet(6, 50_000).fees(39, 32, 10).fees(41, 32, 27).fees(60, 32, 23)
                    .channel(c -> c.pinnableInTurn(5, 56_000, 20).outgoing(10, 50_000, 40).hubCloses(0)
                            .peerPinsUnseen()))
                    .losesAtMost(280_000),
            row("an unseen pin holds the large UTXO and the peer sends tiny ones",
                    wallet(1, 300_000).wallet(30, 2_150).fees(55, 28)
                    .channel(c -> c.pinnableInTurn(1, 30_000, 20).incoming(1, 100_000, 80, 55).hubCloses(0)
                            .peerPinsUnseen()))
                    .savesFrom(100_000),
            row("limit: an unseen pin on an HTLC that missed its last block keeps those that have time",
                    wallet(3, 2_000_000).fees(0, 40).fees(23, 10_000, 40).fees(24, 40)
                    .channel(c -> c.incoming(1, 400_000, 24, 22).incoming(10, 400_000, 124, 22).hubCloses(22)
                            .peerPinsUnseen()))
                    .losesAtMost(4_400_000).paysAtMost(99_000),
            row("unseen pins on small HTLCs do not keep three larger ones",
                    wallet(5, 4_000_000).fees(0, 75, 100).fees(28, 125, 100).fees(30, 75, 100)
                    .channel(c -> c.incoming(1, 350_000, 60, 27).incoming(2, 170_000, 60, 27)
                            .incoming(25, 19_500, 30, 27).peerPinsUnseen()))
                    .savesFrom(170_000),
            row("limit: an unseen pin on an expired HTLC keeps its whole batch out",
                    wallet(2, 1_000_000).spike(1, 29, 200)
                    .channel(c -> c.incoming(1, 30_000, 30).incoming(30, 30_000, 130).peerCloses(0).peerPaysForIt()
                            .peerPinsUnseen()))
                    .losesAtMost(930_000).paysAtMost(3_000),
            row("the peer pins what expired in a spike, and the others have time",
                    wallet(2, 1_000_000).fees(1, 1_400, 10).fees(30, 10)
                    .channel(c -> c.incoming(10, 135_000, 30).incoming(2, 140_000, 110).peerCloses(0).peerPaysForIt()
                            .peerPins(5_000_000)))
                    .savesFrom(140_000),
            row("most of a batch expires and is pinned after a reorganisation",
                    wallet(10, 1_000_000).fees(1, 200, 67).away(3, 27).reorganise(31, 2).fees(33, 100)
                    .channel(c -> c.incoming(16, 300_000, 30).incoming(14, 310_000, 54).hubCloses(0)
                            .peerPins(1_000_000)))
                    .savesFrom(310_000),
            row("the peer pins most forwards of a batch while fees double",
                    wallet(4, 1_000_000).fees(30, 24, 12).fees(32, 24)
                    .channel(c -> c.outgoing(28, 50_000, 30, 110, 31).outgoing(2, 50_000, 30).hubCloses(0)
                            .peerPins(100_000))),
            row("the wallet is not spent on outbidding pins on overpaid forwards", wallet(1, 300_000)
                    .channel(c -> c.overpaid(1, 660_000, 40, 40).outgoing(1, 4_000_000, 76).hubCloses(0)
                            .peerPins(260_000)))
                    .savesFrom(4_000_000).paysAtMost(40_000),
            row("one HTLC and four commitments lack the UTXOs that unseen pins hold", wallet(5, 1_000_000)
                    .channel(c -> c.pinnableInTurn(5, 150_000, 20).incoming(1, 100_000, 130, 100).hubCloses(0)
                            .peerPinsUnseen())
                    .channels(4, c -> c.hubCloses(100)))
                    .losesAtMost(750_000).paysAtMost(130_000),
            row("an unseen pin is outbid at most once while the estimate dips",
                    wallet(1, 150_000).fees(0, 1).fees(19, 24).cheapBlocks(18, 12, 24)
                    .channel(c -> c.pinnableInTurn(1, 56_000, 20).outgoing(45, 11_000, 30).hubCloses(0)
                            .peerPinsUnseen()))
                    .losesAtMost(331_000).paysAtMost(178_000),
            row("cheap pins on expired HTLCs are outbid", wallet(40, 200_000).fees(0, 1).away(1, 29).fees(2, 8)
                    .channel(c -> c.incoming(10, 100_000, 30).hubCloses(0).peerPins(3_000))));

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
