package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Event;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import org.junit.jupiter.api.Test;

/**
 * A process was frozen, not dead: another has taken its channels over, while the peer's connection stayed. Neither the
 * one that wakes up nor its successor tells the peer old numbers in channel_reestablish, for which it would close the
 * channel by force. Bob is the hub, with an incarnation of the channel in each process, on one journal; Alice is the
 * peer.
 */
class LateIncarnationTest {
    private final Pair pair = Pair.open();
    private final End late = pair.bob;

    /** A process stops at its first failed append and says nothing; the channel is recovered, the peer comes back. */
    private End connected(End end) {
        try {
            end.tell(new Command.Connected(TestNode.FEATURES));
            return end;
        } catch (IllegalStateException fenced) {
            return connected(incarnation());
        }
    }

    private End incarnation() {
        return new End(late.node, late.journal, pair.alice.node);
    }

    /** The peer's next connection reaches this incarnation. */
    private void connect(End incarnation) {
        pair.alice.wire.clear();
        pair.alice.tell(new Command.Disconnected());
        pair.alice.tell(new Command.Connected(TestNode.FEATURES));
        pair.bob = connected(incarnation);
    }

    private List<String> forceCloses() {
        return pair.alice.journal.records().stream().flatMap(record -> record.events().stream())
                .filter(Event.ForceCloseStarted.class::isInstance)
                .map(event -> ((Event.ForceCloseStarted) event).reason()).toList();
    }

    private void theChannelGoesOn() {
        pair.deliver(pair.bob);
        assertThat(forceCloses()).as("why the peer closed the channel by force").isEmpty();
        pair.exchange();
        pair.pay(pair.alice, 9, 3_000_000);
        pair.exchange();
        assertThat(pair.outcomes.get(9L).isFulfilled()).isTrue();
    }

    /** The drill of 17 December: the peer's commitment_signed had arrived when the process was frozen. */
    @Test
    void aSuccessorThatRecoveredBeforeTheLateAppendSaysNothingOld() {
        pair.pay(pair.alice, 1, 10_000_000);
        pair.alice.sign();
        End successor = incarnation();
        // The frozen process wakes up. Nobody else has appended, so it may.
        pair.deliver(pair.alice);
        pair.deliver(pair.alice);
        pair.deliver(late);
        assertThat(pair.alice.commitments().remote().awaitingRevocation()).as("the peer has our revoke_and_ack")
                .isFalse();

        connect(successor);
        theChannelGoesOn();
    }

    /** Woken up it still listens: a peer that has gone on with the successor may be connected to it once more. */
    @Test
    void aLateIncarnationTellsANewConnectionNothingOld() {
        connect(incarnation());
        pair.exchange();
        pair.pay(pair.alice, 1, 10_000_000);
        pair.exchange();

        connect(late);
        theChannelGoesOn();
    }
}
