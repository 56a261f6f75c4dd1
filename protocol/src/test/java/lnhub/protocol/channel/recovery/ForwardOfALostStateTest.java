package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.Effect;
import lnhub.protocol.channel.Relay;
import lnhub.protocol.channel.kit.End;
import lnhub.protocol.channel.kit.Journal;
import lnhub.protocol.channel.kit.Onions;
import lnhub.protocol.channel.kit.Pair;
import lnhub.protocol.channel.kit.TestNode;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.units.ShortChannelId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The hub has paid an HTLC on, and its database has lost that: the record that says to whom, and so all that came after
 * it, the next channel's commitment_signed too. The next peer has the HTLC. Bob is the hub.
 */
class ForwardOfALostStateTest {
    private static final long AMOUNT = 100_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final Pair pair = Pair.open();
    private final ChannelRef first = pair.bob.node.ref(7);
    private final ChannelRef other = pair.bob.node.ref(8);
    private Journal replica;

    @BeforeEach
    void anHtlcIsPaidOnOverTheFirstChannel() {
        pair.bob.node.relay = (incoming, payload, refused, height) -> new Relay.Choice.Via(first);
        Bytes onion = Onions.build(1, List.of(
                Onions.between(pair.bob.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(new TestNode(5), AMOUNT - 1_000, EXPIRY - 40, 1))).onion();
        pair.offer(pair.alice, 1, AMOUNT, EXPIRY, onion);
        pair.exchange();
        assertThat(pair.bob.last(Effect.OfferTo.class).orElseThrow().outgoing()).isEqualTo(first);
        replica = pair.bob.journal.copy(pair.bob.node);
    }

    /**
     * A standby takes over under a running process. The channel recovers from it with the answer to an earlier offer in
     * its mailbox; the HTLC has been failed back since, which the standby does not know.
     */
    @Test
    void anAnswerToALostStateOffersNothingOn() {
        pair.bob.node.relay = (incoming, payload, refused, height) -> new Relay.Choice.Via(other);
        End behind = new End(pair.bob.node, replica, pair.alice.node);
        assertThat(behind.tell(new Command.OfferRefused(0, first, Relay.BUSY.encode())).effects())
                .noneMatch(Effect.OfferTo.class::isInstance);
    }
}
