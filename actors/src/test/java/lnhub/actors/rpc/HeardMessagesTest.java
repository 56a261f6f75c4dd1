package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import lnhub.actors.api.Updates;
import lnhub.actors.peer.PeerMessage;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

class HeardMessagesTest {
    private static final class Stalled implements Updates<PeerMessage> {
        private boolean ended;

        @Override
        public void next(PeerMessage message) {
        }

        @Override
        public void whenRead(Runnable next) {
        }

        @Override
        public void completed() {
        }

        @Override
        public void failed(Throwable cause) {
            ended = true;
        }
    }

    /** A call that is not read stays open behind its error, and with it whoever waits for it to be read. */
    @Test
    void aStreamThatHasEndedKeepsNoMessages() {
        Stalled program = new Stalled();
        HeardMessages stream = new HeardMessages(program);
        say(stream);
        WeakReference<PeerMessage> unsent = say(stream);
        for (int more = 0; more < 200; more++) {
            say(stream);
        }
        System.gc();

        assertThat(program.ended).isTrue();
        assertThat(unsent.refersTo(null)).as("let go of").isTrue();
        Reference.reachabilityFence(stream);
    }

    private static WeakReference<PeerMessage> say(HeardMessages stream) {
        PeerMessage message =
                new PeerMessage(TestStates.PEER, PeerMessage.FIRST_TYPE, Bytes.wrap(new byte[PeerMessage.MAX_BYTES]));
        stream.heard(message);
        return new WeakReference<>(message);
    }
}
