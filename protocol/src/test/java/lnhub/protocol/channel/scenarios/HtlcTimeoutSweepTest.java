package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import lnhub.protocol.channel.scenarios.Scenario.Fees;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Forwards that the peer holds: they must be taken back before they expire upstream. */
@Tag("proof")
class HtlcTimeoutSweepTest {
    static final List<SweepCase> ROWS = List.of(
            row("forwards of five channels expire one block apart", wallet(1, 300_000).fees(0, 4)
                    .channels(5, c -> c.outgoingInTurn(12, 70_000, 20))),
            row("early forwards are not left behind larger ones that expire later",
                    wallet(1, 390_000).cheapBlocks(6, 1, 9)
                    .channel(c -> c.outgoingInTurn(40, 66_000, 20).outgoing(8, 32_000, 33).hubCloses(0))),
            row("an expired forward goes before an incoming HTLC that has time",
                    wallet(1, 100_000).fees(0, new Fees(12, 12, 2, 1))
                    .channel(c -> c.outgoing(1, 2_000_000, 20).incoming(1, 20_000, 150))),
            row("the least delta suffices while estimates are right",
                    wallet(10, 1_000_000).fees(0, new Fees(450, 500, 50, 1))
                    .channel(c -> c.outgoing(1, 500_000, 30, 64))),
            row("the usual delta suffices while estimates are a fifth of what blocks ask",
                    wallet(10, 1_000_000).fees(0, 500, 100)
                    .channel(c -> c.outgoing(1, 400_000, 30))),
            row("the least delta with estimates that are a fifth of what blocks ask",
                    wallet(10, 1_000_000).fees(0, 500, 100)
                    .channel(c -> c.outgoing(1, 400_000, 30, 64))),
            row("limit: fees climb until a large forward cannot outbid its own batch",
                    wallet(30, 200_000).fees(0, 32).rising(20, 18, 500)
                    .channel(c -> c.outgoing(1, 740_000, 20).outgoing(8, 70_000, 20).hubCloses(0)))
                    .losesAtMost(1_300_000).paysAtMost(87_000),
            row("the peer takes a small forward out of the batch of a large one", wallet(1, 300_000).fees(0, 52)
                    .channel(c -> c.outgoing(1, 3_000_000, 30).outgoing(1, 40_000, 30, 110, 30)
                            .outgoingInTurn(25, 40_000, 31).peerBids(50_000)))
                    .savesFrom(3_000_000),
            row("a claim that the mempool has refused keeps its turn",
                    wallet(1, 100_000).fees(0, 4).fees(30, new Fees(60, 4, 4, 60)).fullMempool(31, 60)
                    .channel(c -> c.outgoing(1, 1_000_000, 30).outgoing(1, 20_000, 31).hubCloses(0)))
                    .savesFrom(1_000_000),
            row("limit: small forwards hold the whole wallet while the estimate is too low",
                    wallet(6, 50_000).fees(0, 10).fees(20, 58, 10).fees(45, 78)
                    .channel(c -> c.outgoing(45, 25_000, 20).outgoing(1, 100_000, 21).hubCloses(0)))
                    .losesAtMost(1_225_000).paysAtMost(26_000),
            row("the peer is outbid for a forward that was failed upstream",
                    wallet(4, 300_000).fees(0, 1).fullMempool(20, 1_000).fees(100, new Fees(50, 50, 50, 1))
                    .channel(c -> c.outgoing(1, 200_000, 20).hubCloses(0).peerBids(2_000))),
            row("the peer's commitment has forwards of several expiries", wallet(4, 1_000_000)
                    .channel(c -> c.outgoingInTurn(4, 100_000, 30).peerCloses(5))),
            row("the peer shows a preimage on chain in time for upstream", wallet(4, 1_000_000)
                    .channel(c -> c.outgoing(1, 1_000_000, 30, 110, 10).outgoing(1, 1_000_000, 30).hubCloses(0))),
            row("the peer takes one of two forwards while the wallet is away",
                    wallet(1, 200_000).walletAway(29, 33).restart(32)
                    .channel(c -> c.outgoing(1, 2_000_000, 30, 110, 31).outgoing(1, 2_000_000, 30).hubCloses(0))),
            row("a large forward is taken from the peer's commitment without small ones",
                    wallet(1, 1_000_000).fees(0, 4).fullMempool(1, 20)
                    .channel(c -> c.outgoing(1, 50_000, 30).outgoing(60, 3_000, 30).peerCloses(0)))
                    .savesFrom(50_000),
            row("a forward waits with a tiny UTXO until a deposit comes",
                    wallet(1, 1_500).fees(0, 1).fees(19, 20).deposit(60, 300_000)
                    .channel(c -> c.outgoing(1, 1_000_000, 20).hubCloses(0))));

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
