package lnhub.protocol.channel.scenarios;

import static lnhub.protocol.channel.scenarios.SweepCase.row;
import static lnhub.protocol.channel.scenarios.SweepCase.wallet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.sweep.SweepPromise;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Zero-fee commitments on chain. The simulated mempool refuses what breaks the limits of version 3. */
@Tag("ci")
class ZeroFeeSweepTest {
    static List<SweepCase> rows() {
        return List.of(
            row("the smallest UTXOs that the wallet makes pay F for a commitment with all the peer's slots filled",
                    wallet(36, SweepPromise.LEAST_UTXO_SAT).fees(0, 100).fees(200, 1).channel(plan -> plan.zeroFee()
                            .outgoing(20, 3_000_000, 24).filled(114))),
            row("claims of more than 10,000 vB go into several transactions", wallet(8, 1_000_000).fees(0, 10)
                    .channel(plan -> plan.zeroFee().incoming(100, 300_000, 30))),
            row("a child takes no more small UTXOs than fit into 1,000 vB", wallet(60, 12_500).fees(0, 10)
                    .channel(plan -> plan.zeroFee().incoming(1, 3_000_000, 30).filled(100))),
            row("the peer's child that pays too little is replaced", wallet(4, 300_000).fees(0, 60, 5)
                    .channel(plan -> plan.zeroFee().incoming(2, 1_000_000, 30).filled(60).peerCloses(2))),
            row("so is that of a revoked commitment", wallet(4, 300_000).fees(0, 60, 5).fees(200, 1)
                    .channel(plan -> plan.zeroFee().incoming(2, 1_000_000, 30).breach(2))),
            row("commitment and child return after the mempool has lost them", wallet(4, 300_000).fees(0, 40, 10)
                    .emptyMempool(13).restart(14).channel(plan -> plan.zeroFee().incoming(2, 1_000_000, 30))),
            row("the operator's close confirms with nothing of ours in it", wallet(1, 300_000)
                    .channel(plan -> plan.zeroFee().balance(0).hubCloses(1))).paysAtMost(8_000));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void nothingIsLost(SweepCase row) {
        row.check();
    }

    @Test
    void aChildOfThePeersThatPaysEnoughIsLeftAlone() {
        ScenarioRun run = ScenarioRun.of(wallet(4, 300_000).fees(0, 20).channel(plan -> plan.zeroFee()
                .incoming(1, 1_000_000, 30).hubCloses(3).peerCloses(2).peerPaysForIt()), SweepFault.NONE);

        assertThat(run.channels.getFirst().lost()).isEmpty();
        assertThat(run.published.keySet()).isNotEmpty().noneMatch(claim -> claim.parent().isPresent());
    }
}
