package lnhub.protocol.channel.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import lnhub.protocol.channel.Command;
import lnhub.protocol.channel.DataLost;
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
import lnhub.protocol.wire.ChannelReestablish;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The hub pays an HTLC on that it has failed back already. Its database was replaced by a replica that was a moment
 * behind: there the HTLC still waits for the next channel, which had refused it and now takes it. Bob is the hub.
 */
class OfferOfALostStateTest {
    private static final long AMOUNT = 100_000_000;
    private static final long EXPIRY = TestNode.HEIGHT + 200;

    private final Pair pair = Pair.open();
    private End behind;

    @BeforeEach
    void theReplicaLacksTheRefusal() {
        ChannelRef next = pair.bob.node.ref(7);
        pair.bob.node.relay = (incoming, payload, refused, height) -> refused.isEmpty()
                ? new Relay.Choice.Via(next) : new Relay.Choice.Decline(Relay.BUSY);
        Bytes onion = Onions.build(1, List.of(
                Onions.between(pair.bob.node, ShortChannelId.of(1, 2, 3), AMOUNT - 1_000, EXPIRY - 40),
                Onions.last(new TestNode(5), AMOUNT - 1_000, EXPIRY - 40, 1))).onion();
        pair.offer(pair.alice, 1, AMOUNT, EXPIRY, onion);
        pair.exchange();
        Journal replica = pair.bob.journal.copy(pair.bob.node);
        pair.bob.tell(new Command.OfferRefused(0, next, Relay.BUSY.encode()));
        pair.exchange();
        assertThat(pair.alice.commitments().offered().isEmpty()).as("failed back").isTrue();
        pair.disconnect();
        behind = new End(pair.bob.node, replica, pair.alice.node);
    }

    private void offersNothing() {
        assertThat(behind.tell(new Command.PayDebts()).effects()).noneMatch(Effect.OfferTo.class::isInstance);
    }

    @Test
    void nothingIsOfferedOnBeforeThePeerHasConfirmedIt() {
        offersNothing();
        behind.tell(new Command.Connected(TestNode.FEATURES));
        offersNothing();
    }

    @Test
    void whoKnowsThatItLostDataOffersNothingOn() {
        behind.tell(new Command.Connected(TestNode.FEATURES));
        pair.alice.tell(new Command.Connected(TestNode.FEATURES));
        behind.tell(new Command.FromPeer((ChannelReestablish) End.decode(pair.alice.wire.remove())));
        assertThat(behind.state()).isInstanceOf(DataLost.class);
        offersNothing();
    }

    /** The commitment may be revoked; and for an HTLC that has no output in it nobody would pay us. */
    @Test
    void whoHasClosedByForceOffersNothingOn() {
        behind.tell(new Command.ForceClose("test"));
        offersNothing();
        Bytes commitment = behind.last(Effect.PublishTx.class).orElseThrow().transaction();
        behind.tell(new Command.OutputSpent(pair.funding, commitment, TestNode.HEIGHT, Onions.hash(9)));
        offersNothing();
    }
}
