package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import lnhub.protocol.channel.Closing;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.wire.CommitmentSigned;
import org.junit.jupiter.api.Test;

/** A peer that hangs for some minutes overlooks our last commitment_signed on two connections, and is well again. */
class OverlookedSignatureTest {
    private static final int HANGS = 2;
    private static final int CONNECTIONS = 10;
    private static final int TICKS = 400;
    private static final int TICK_MS = 10_000;

    private final Pair pair = Pair.open();
    private final End hub = pair.alice;
    private final End peer = pair.bob;

    @Test
    void itIsSaidAgainAlsoWhenWeNegotiateTheClose() {
        pair.hold = true;
        pair.pay(hub, 1, 10_000_000);
        pair.exchange();
        hub.tell(new Command.Close());
        pair.exchange();
        pair.hold = false;
        for (int connection = 1; connection <= CONNECTIONS && !(hub.state() instanceof Closing); connection++) {
            goOn(connection <= HANGS);
            pair.disconnect();
            hub.wantsDisconnect = false;
            peer.wantsDisconnect = false;
            pair.connect();
        }
        assertThat(hub.state()).isInstanceOf(Closing.class);
    }

    private void goOn(boolean hangs) {
        for (int tick = 0; tick < TICKS && !(hub.state() instanceof Closing) && !isOver(); tick++) {
            do {
                if (hangs) {
                    hub.wire.removeIf(bytes -> End.decode(bytes) instanceof CommitmentSigned);
                }
            } while (!isOver() && pair.step());
            hub.node.nowMs += TICK_MS;
            peer.node.nowMs += TICK_MS;
            hub.tell(new Command.PayDebts());
            peer.tell(new Command.PayDebts());
        }
    }

    private boolean isOver() {
        return hub.wantsDisconnect || peer.wantsDisconnect;
    }
}
