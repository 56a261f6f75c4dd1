package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import akka.dispatch.Envelope;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelUpdate;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

class GossipMailboxTest {
    private static final Party A = Party.of(2);
    private static final ChannelUpdate UPDATE = A.updates(ShortChannelId.of(1, 1, 1), Party.of(3), 1);

    private final GossipMailbox.Waiting mailbox = new GossipMailbox.Waiting();

    @Test
    void whoSaysTooMuchLosesNewsAndNotTheEndOfHisAnswer() {
        ActorRef<ConnectionCommand> peer = connection();
        for (int round = 0; round < 20; round++) {
            says(peer, UPDATE, 5_000);
            GossipCommand end = says(peer, new ReplyShortChannelIdsEnd(Party.CHAIN, true, TlvStream.EMPTY), 1);
            assertThat(taken()).hasSize(4_097).endsWith(end);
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

    private static ActorRef<ConnectionCommand> connection() {
        return TestInbox.<ConnectionCommand>create().getRef();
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
