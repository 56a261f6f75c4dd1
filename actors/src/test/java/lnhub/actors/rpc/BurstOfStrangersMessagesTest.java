package lnhub.actors.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import lnhub.actors.api.Updates;
import lnhub.actors.peer.PeerMessage;
import lnhub.protocol.units.Bytes;
import org.junit.jupiter.api.Test;

/** Strangers may say 4 MB to programs at once, and a stream ends when 256 KB wait for its client. */
class BurstOfStrangersMessagesTest extends HubFixture {
    private static final int MESSAGES = 64;

    private final AtomicInteger unread = new AtomicInteger();
    private final BlockingQueue<Runnable> goOn = new LinkedBlockingQueue<>();

    /** Has not come to read yet. */
    private final class Client implements Updates<PeerMessage> {
        @Override
        public void next(PeerMessage message) {
            unread.addAndGet(message.data().length());
        }

        @Override
        public void whenRead(Runnable next) {
            goOn.add(next);
        }

        @Override
        public void completed() {
        }

        @Override
        public void failed(Throwable cause) {
            unread.set(Integer.MAX_VALUE);
        }
    }

    @Test
    void noMoreIsToldAtOnceThanAStreamHasRoomFor() throws Exception {
        hub.peerCalls.messages(new Client());
        CountDownLatch carried = new CountDownLatch(MESSAGES);
        hub.feeds.heard().listen(message -> carried.countDown());

        for (int n = 0; n < MESSAGES; n++) {
            hub.feeds.heard().tell(new PeerMessage(TestStates.key(10 + n / 4), 32_769, Bytes.wrap(new byte[65_000])));
        }

        assertThat(carried.await(60, TimeUnit.SECONDS)).isTrue();
        assertThat(unread.get()).isLessThanOrEqualTo(256 << 10);
        while (unread.get() < MESSAGES * 65_000) {
            goOn.poll(60, TimeUnit.SECONDS).run();
        }
        assertThat(unread.get()).as("all come in the end").isEqualTo(MESSAGES * 65_000);
    }
}
