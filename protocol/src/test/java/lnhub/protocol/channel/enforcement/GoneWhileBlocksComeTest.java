package lnhub.protocol.channel.enforcement;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.ChainedPair;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.SimLedger;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.transactions.CommitmentFormat;
import org.junit.jupiter.api.Test;

/** After an outage a block may come before the channel has found its end, or an invoice has been read. */
class GoneWhileBlocksComeTest {
    private final ChainedPair chained = ChainedPair.open(CommitmentFormat.ANCHORS, new SimLedger(TestNode.HEIGHT));
    private final End hub = chained.alice.end;

    @Test
    void theInvoiceIsStillWaitedFor() {
        chained.pair.hold = true;
        chained.pair.pay(chained.pair.bob, 1, 300_000, TestNode.HEIGHT + 80);
        chained.pair.exchange();
        chained.pair.disconnect();
        chained.bob.tell(new Command.ForceClose("test"));
        chained.mine(1);
        OnChain state = (OnChain) hub.state();
        ChainClaims claims = ChainClaims.of(state, hub.node.signer(hub.ref)).orElseThrow();

        hub.node.followedSince = hub.node.height - 1;

        assertThat(OnChainEnd.mayBeUnheard(state, claims, hub.node.context(hub.ref))).isTrue();
    }
}
