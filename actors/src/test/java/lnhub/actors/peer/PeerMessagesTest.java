package lnhub.actors.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import lnhub.actors.rpc.TestStates;
import lnhub.protocol.crypto.Hashes;
import lnhub.protocol.crypto.PrivateKey;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.UnknownMessage;
import org.junit.jupiter.api.Test;

/** What programs beside the node say to peers, and hear from them. */
class PeerMessagesTest {
    private static final PublicKey PEER = TestStates.key(2);
    private static final PublicKey OTHER = TestStates.key(3);
    private static final Bytes HALF = Bytes.wrap(new byte[(int) PeerMessages.MAX_HEARD_BYTES / 2]);

    private final Connections connections = new Connections(anybody -> true);
    private final List<PeerMessage> heard = new ArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private final PeerMessages messages = new PeerMessages(connections, heard::add, nanos::get);

    @Test
    void whatIsSaidGoesOverThePeersConnectionIfItIsHere() {
        Queue<Object> sent = new ArrayDeque<>();
        connections.opened(new FakeSocket(PEER, sent, () -> 0));
        messages.say(new PeerMessage(OTHER, 40_000, Bytes.EMPTY));
        messages.say(new PeerMessage(PEER, 40_001, HALF));
        assertThat(sent).containsExactly(new UnknownMessage(40_001, HALF));
    }

    @Test
    void onlyWhatIsMeantForProgramsIsHeard() {
        connections.listen(messages::heard);
        FakeSocket socket = new FakeSocket(PEER, new ArrayDeque<>(), () -> 0);
        connections.heard(socket, new UnknownMessage(32_767, Bytes.EMPTY));
        connections.heard(socket, new UnknownMessage(32_768, Bytes.EMPTY));
        assertThat(heard).containsExactly(new PeerMessage(PEER, 32_768, Bytes.EMPTY));
    }

    @Test
    void nobodyDrownsTheOthers() {
        for (int i = 0; i < 3; i++) {
            messages.heard(PEER, new UnknownMessage(40_000 + i, HALF));
        }
        messages.heard(OTHER, new UnknownMessage(40_003, HALF));
        nanos.addAndGet(31_000_000_000L);
        messages.heard(PEER, new UnknownMessage(40_004, HALF));
        assertThat(heard).extracting(PeerMessage::type).containsExactly(40_000, 40_001, 40_003, 40_004);
    }

    /** Each waits in a mailbox, and on its way to another process in the queue that the channels use. */
    @Test
    void emptyMessagesCountToo() {
        for (int i = 0; i < 1_000_000; i++) {
            messages.heard(PEER, new UnknownMessage(40_000, Bytes.EMPTY));
        }
        assertThat(heard.size()).isLessThanOrEqualTo(1_024);
    }

    /** Hanging up on them would not free it, and they have as many names as they like. */
    @Test
    void strangersSayOnlySoMuchTogetherAndDrownNoPeerWithAChannel() {
        PeerMessages crowded = new PeerMessages(new Connections(PEER::equals), heard::add, nanos::get);
        UnknownMessage message = new UnknownMessage(40_001, Bytes.wrap(new byte[65_000]));
        for (int i = 0; i < Connections.ROOM_FOR_STRANGERS; i++) {
            PublicKey stranger = PrivateKey.wrap(Hashes.sha256(Integer.toString(i).getBytes()).toArray()).publicKey();
            IntStream.range(0, 4).forEach(again -> crowded.heard(stranger, message));
        }
        assertThat(heard.size() * 65_000L).as("bytes on their way to programs").isLessThan(8 << 20);

        heard.clear();
        crowded.heard(PEER, message);
        nanos.addAndGet(31_000_000_000L);
        crowded.heard(OTHER, message);
        assertThat(heard).extracting(PeerMessage::peer).containsExactly(PEER, OTHER);
    }
}
