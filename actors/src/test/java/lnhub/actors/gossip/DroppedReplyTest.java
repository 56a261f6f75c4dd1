package lnhub.actors.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorRef;
import akka.dispatch.Envelope;
import java.nio.ByteBuffer;
import java.util.stream.IntStream;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.QueryChannelRange;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/** Strangers have filled the mailbox when the first of a peer's replies comes: the others are not its wrong. */
class DroppedReplyTest extends GossipFixture {
    private static final int REPLIES = 12;
    private static final int IDS = 4_000;

    private final GossipMailbox.Waiting mailbox = new GossipMailbox.Waiting();

    @Test
    void costsNobodyHisConnection() {
        TestNode node = node(US);
        RawPeer honest = peer(node, A);
        honest.awaits(QueryChannelRange.class);
        flood();

        for (int block = 0; block < REPLIES; block++) {
            says(honest.connection(), reply(block));
            while (mailbox.hasMessages()) {
                if (mailbox.dequeue().message() instanceof GossipCommand.FromPeer m
                        && m.connection().equals(honest.connection())) {
                    honest.sends(m.message());
                }
            }
        }

        new RawPeer(kit, node, B, false).settled();
        honest.connection().tell(new ConnectionCommand.Close("the test is over"));
        assertThat(honest.awaitsClose()).isEqualTo("the test is over");
    }

    private void flood() {
        GossipMessage update = C.updates(ID, B, NOW);
        for (int i = 0; i < 20; i++) {
            ActorRef<ConnectionCommand> stranger = kit.<ConnectionCommand>createTestProbe().ref();
            IntStream.range(0, 4_096).forEach(_ -> says(stranger, update));
        }
    }

    private void says(ActorRef<ConnectionCommand> connection, GossipMessage message) {
        mailbox.enqueue(null, new Envelope(new GossipCommand.FromPeer(connection, C.id(), message), null));
    }

    private static ReplyChannelRange reply(int block) {
        ByteBuffer ids = ByteBuffer.allocate(1 + IDS * Long.BYTES).position(1);
        IntStream.range(0, IDS).forEach(index -> ids.putLong(ShortChannelId.of(block, index, 0).value()));
        boolean last = block == REPLIES - 1;
        return new ReplyChannelRange(Party.CHAIN, block, last ? TestChain.HEIGHT + 1 - block : 1, last,
                Bytes.wrap(ids.array()), TlvStream.EMPTY);
    }
}
