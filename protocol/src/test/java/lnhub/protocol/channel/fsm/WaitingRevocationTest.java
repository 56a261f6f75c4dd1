package lnhub.protocol.channel.fsm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Decision;
import lnhub.protocol.channel.commitment.Settlement;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.wire.ChannelMessage;
import lnhub.protocol.wire.RevokeAndAck;
import org.junit.jupiter.api.Test;

/** A revocation whose write waits for the peer's commitment_signed. */
class WaitingRevocationTest {
    private final Pair pair = Pair.open();

    /** Delivers all messages of a payment from Alice to Bob, and notes for each revocation whether it may wait. */
    @Test
    void onlyARevocationThatASignatureMustFollowWaits() {
        List<String> revocations = new ArrayList<>();
        pair.pay(pair.alice, 1, 20_000_000);
        do {
            for (End from : List.of(pair.alice, pair.bob)) {
                from.sign();
                while (!from.wire.isEmpty()) {
                    if (End.decode(from.wire.element()) instanceof RevokeAndAck) {
                        revocations.add((from == pair.alice ? "bob " : "alice ") + mayWait(from));
                    }
                    pair.deliver(from);
                }
            }
        } while (pair.settle(pair.bob) || pair.settle(pair.alice) || !pair.alice.commitments().isQuiet());
        assertThat(revocations).containsExactly("alice true", "bob false", "bob true", "alice false");
    }

    @Test
    void thePeerSendsItAgainAfterACrash() {
        pair.pay(pair.alice, 1, 20_000_000);
        pair.alice.sign();
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        assertThat(mayWait(pair.bob)).isTrue();
        pair.alice.crash();
        pair.reconnect();
        assertThat(pair.outcomes.get(1L)).isInstanceOf(Settlement.Fulfilled.class);
        assertThat(pair.alice.commitments().isQuiet()).isTrue();
    }

    /** Decides the next message of this end, and records nothing. */
    private boolean mayWait(End from) {
        End to = pair.peerOf(from);
        Command heard = new Command.FromPeer((ChannelMessage) End.decode(from.wire.element()));
        return Channel.mayWaitForSignature(to.state(), heard, (Decision.Recorded) to.entity.decide(heard));
    }
}
