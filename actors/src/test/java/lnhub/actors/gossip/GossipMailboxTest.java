package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorPaths;
import akka.actor.testkit.typed.internal.TestInboxImpl;
import akka.actor.typed.ActorRef;
import akka.dispatch.Envelope;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

class GossipMailboxTest {
    private static final Party A = Party.of(2);
    private static final ChannelUpdate UPDATE = A.updates(ShortChannelId.of(1, 1, 1), Party.of(3), 1);

    private final GossipMailbox.Waiting mailbox = new GossipMailbox.Waiting();
    private int connections;

    @Test
    void whoSaysTooMuchLosesNewsAndNotTheEndOfHisAnswer() {
        ActorRef<ConnectionCommand> peer = connection();
        for (int round = 0; round < 20; round++) {
            says(peer, UPDATE, 5_000);
            GossipCommand end = says(peer, new ReplyShortChannelIdsEnd(Party.CHAIN, true, TlvStream.EMPTY), 1);
            assertThat(taken()).hasSize((4 << 20) / GossipSize.of(UPDATE) + 1).endsWith(end);
        }
    }

    @Test
    void manyTogetherAreBoundedAndShutNobodyOut() {
        for (int stranger = 0; stranger < 50; stranger++) {
            says(connection(), UPDATE, 5_000);
        }
        GossipCommand modest = says(connection(), UPDATE, 1);
        GossipCommand ours = new GossipCommand.LocalChannelClosed(UPDATE.shortChannelId());
        mailbox.enqueue(null, new Envelope(ours, null));
        assertThat(taken()).hasSizeLessThan(66_000).endsWith(modest, ours);
    }

    /** While the actor is behind: what they said stays when they go, and each new connection is somebody else. */
    @Test
    void soAreThoseWhoComeAndGo() {
        for (int stranger = 0; stranger < 60_000; stranger++) {
            says(connection(), UPDATE, 4);
        }

        assertThat((long) mailbox.numberOfMessages() * GossipSize.of(UPDATE) >> 20).as("megabytes").isLessThan(150);
    }

    @Test
    void judgingDoesNotWaitForWhatStrangersAsk() {
        for (int stranger = 0; stranger < 1_000; stranger++) {
            says(connection(), new QueryChannelRange(Party.CHAIN, 0, 1_000, TlvStream.EMPTY), 1);
        }
        GossipCommand over = new GossipInternal.TurnOver(null, List.of());
        mailbox.enqueue(null, new Envelope(over, null));
        assertThat(taken()).hasSize(1_001).startsWith(over);
    }

    /** Each with a uid of its own, as real ones have: references are compared and hashed by it. */
    private ActorRef<ConnectionCommand> connection() {
        return new TestInboxImpl<ConnectionCommand>(
                ActorPaths.fromString("akka://test/connection").withUid(++connections)).ref();
    }

    private GossipCommand says(ActorRef<ConnectionCommand> connection, GossipMessage message, int times) {
        GossipCommand said = new GossipCommand.FromPeer(connection, A.id(), message);
        for (int i = 0; i < times; i++) {
            mailbox.enqueue(null, new Envelope(said, null));
        }
        return said;
    }

    private List<Object> taken() {
        return Stream.generate(mailbox::dequeue).takeWhile(Objects::nonNull).map(Envelope::message).toList();
    }
}
