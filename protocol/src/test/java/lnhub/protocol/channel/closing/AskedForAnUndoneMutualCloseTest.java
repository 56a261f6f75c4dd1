package lnhub.protocol.channel.closing;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.NegotiatingClose;
import lnhub.protocol.channel.OnChain;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.transactions.CommitmentFormat;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.wire.ErrorMessage;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The process of the hub, Bob, dies before his last closing_signed has left. Alice comes back, and has seen the close
 * in no mempool and no block.
 */
class AskedForAnUndoneMutualCloseTest {
    enum Close { WAITS, MINED, UNDONE }

    private final Pair pair = Pair.open(CommitmentFormat.ANCHORS, Pair.CAPACITY_SAT, Pair.CAPACITY_SAT * 500);

    @ParameterizedTest
    @EnumSource(Close.class)
    void sheIsNotMadeToCloseByForce(Close fate) {
        Bytes close = agreeAndDie();
        if (fate != Close.WAITS) {
            pair.bob.tell(new Command.OutputSpent(pair.funding, close, pair.bob.node.height, Bytes32.ZEROES));
        }
        if (fate == Close.UNDONE) {
            pair.bob.tell(new Command.BlocksUndone(pair.bob.node.height));
        }

        pair.connect();
        pair.deliver(pair.alice);
        while (!pair.bob.wire.isEmpty()) {
            pair.deliver(pair.bob);
        }

        assertThat(pair.alice.state()).isNotInstanceOf(OnChain.class);
        assertThat(pair.bob.sent(ErrorMessage.class)).isEmpty();
    }

    private Bytes agreeAndDie() {
        pair.alice.tell(new Command.Close());
        while (!(pair.bob.state() instanceof Closing)) {
            assertThat(pair.step()).isTrue();
        }
        pair.bob.crash();
        pair.disconnect();
        assertThat(pair.alice.state()).isInstanceOf(NegotiatingClose.class);
        return ((Closing) pair.bob.state()).transaction();
    }
}
