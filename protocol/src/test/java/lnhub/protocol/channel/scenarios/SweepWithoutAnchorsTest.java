package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Channels without anchors. Nothing is promised for them: their own transactions cannot be bumped. */
class SweepWithoutAnchorsTest {
    static final List<SweepCase> ROWS = List.of(
            row("our commitment and its presigned transactions confirm in calm", wallet(2, 300_000).fees(0, 3)
                    .channel(c -> c.withoutAnchors().incoming(2, 100_000, 30).outgoing(2, 100_000, 30))),
            row("an empty wallet takes HTLCs from the peer's commitment", wallet(0, 0).fees(0, 3).fees(1, 30)
                    .channel(c -> c.withoutAnchors().incoming(4, 100_000, 30).outgoing(2, 100_000, 30).peerCloses(0))),
            row("a claim on the peer's commitment rises towards its deadline",
                    wallet(2, 300_000).fees(0, 3).fees(1, 90, 4)
                    .channel(c -> c.withoutAnchors().incoming(1, 100_000, 50).peerCloses(0))),
            row("a child of our balance pays for the peer's commitment", wallet(2, 300_000).fees(0, 20)
                    .channel(c -> c.withoutAnchors().incoming(1, 1_000_000, 40).peerCloses(0))),
            row("that child survives a reorganisation and a restart",
                    wallet(2, 300_000).fees(0, 20).reorganise(2, 1).restart(4)
                    .channel(c -> c.withoutAnchors().incoming(1, 1_000_000, 40).peerCloses(0))),
            row("a penalty pays for a revoked commitment in which we had nothing", wallet(2, 300_000).fees(0, 20)
                    .channel(c -> c.withoutAnchors().balance(0).incoming(1, 1_000_000, 40).breach(0))),
            row("a cheater's second stages are punished", wallet(2, 300_000).fees(0, 3).away(1, 2)
                    .channel(c -> c.withoutAnchors().outgoing(4, 100_000, 60, 140, 0).breach(0))),
            row("limit: our commitment is below what blocks ask until its HTLC has expired",
                    wallet(2, 300_000).fees(0, 20).fees(40, 3)
                    .channel(c -> c.withoutAnchors().incoming(1, 1_000_000, 30)))
                    .losesAtMost(1_000_000).paysAtMost(1_000));

    @ParameterizedTest(name = "{0}")
    @FieldSource("ROWS")
    void holds(SweepCase row) {
        row.check();
    }
}
