package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import lnhub.protocol.channel.Closed;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** A funder names a larger coin of his own as the funding, and spends it to the address of his shutdown. */
class CloseOfAnotherOutputTest {
    private final Pair pair = new Pair();

    /** @return what he spends it with */
    private Bytes beginToClose(long pushMsat) {
        pair.negotiate(CommitmentFormat.ANCHORS, 20_000, pushMsat, UnaryOperator.identity());
        pair.exchange();
        pair.fund();
        pair.exchange();
        ChannelParams params = pair.bob.commitments().params();
        Bytes his = pair.alice.node.closeScript(pair.alice.ref);
        pair.bob.receive(new Shutdown(params.channelId(), his, TlvStream.EMPTY));
        return ClosingTransaction.build(pair.bob.commitments().funding().outPoint(), 50_000,
                pair.bob.commitments().funding().localKey(),
                pair.bob.commitments().funding().remoteKey(), false, params.closeScript(), his, 0, 50_000, 200, 354)
                .unsignedTransaction();
    }

    /** What was pushed has kept the channel. Whatever number he wrote into it would pass for one of a commitment. */
    @Test
    void inABlockItEndsAChannelThatWasClosedByForce() {
        Bytes spend = beginToClose(1_000_000);
        pair.bob.tell(new Command.ForceClose("test"));
        assertThat(pair.bob.state()).isInstanceOf(OnChain.class);

        pair.bob.tell(new Command.OutputSpent(pair.funding, spend, pair.bob.node.height, Bytes32.ZEROES));

        assertThat(pair.bob.state()).isInstanceOf(Closed.class);
    }

    @Test
    void itIsNotTakenForTheCloseThatWasAgreed() {
        Bytes spend = beginToClose(0);
        pair.bob.tell(new Command.OutputSpentUnconfirmed(pair.funding, spend));
        for (int block = 0; block < 20; block++) {
            pair.bob.tell(new Command.NewBlock(++pair.bob.node.height));
        }

        assertThat(pair.bob.state()).isInstanceOf(NegotiatingClose.class);
    }
}
