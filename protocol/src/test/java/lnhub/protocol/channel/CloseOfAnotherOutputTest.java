package lnhub.protocol.channel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import lnhub.protocol.channel.commitment.ChannelParams;
import lnhub.protocol.transactions.ClosingTransaction;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Shutdown;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** A funder names a larger coin of his own as the funding, and spends it to the address of his shutdown. */
class CloseOfAnotherOutputTest {

    @Test
    void itIsNotTakenForTheCloseThatWasAgreed() {
        Pair pair = new Pair();
        pair.negotiate(CommitmentFormat.ANCHORS, 20_000, 0, UnaryOperator.identity());
        pair.exchange();
        pair.fund();
        pair.exchange();
        ChannelParams params = pair.bob.commitments().params();
        Bytes his = pair.alice.node.closeScript(pair.alice.ref);
        pair.bob.receive(new Shutdown(params.channelId(), his, TlvStream.EMPTY));
        Bytes spend = ClosingTransaction.build(params.funding(), 50_000, params.local().basepoints().funding(),
                params.remote().basepoints().funding(), false, params.closeScript(), his, 0, 50_000, 200, 354)
                .unsignedTransaction();

        pair.bob.tell(new Command.OutputSpentUnconfirmed(params.funding(), spend));
        for (int block = 0; block < 20; block++) {
            pair.bob.tell(new Command.NewBlock(++pair.bob.node.height));
        }

        assertThat(pair.bob.state()).isInstanceOf(NegotiatingClose.class);
    }
}
