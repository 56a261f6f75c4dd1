package lnhub.routing.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.LongStream;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import org.junit.jupiter.api.Test;

/**
 * Every stranger is asked which channels there are, and may invent them. The gossip actor itself takes in his answers.
 * Its work is counted in bytes that it allocates, which a busy machine does not change.
 */
class InventedChannelsTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int FULL_REPLIES = SyncState.MAX_MISSING / EncodedShortIds.MAX_COUNT;
    private static final long MAX_BYTES_PER_ID = 1_000;

    private SyncState state = next(SyncState.start(Party.CHAIN, 0, Party.HEIGHT, Party.NOW));

    @Test
    void takeNoMoreWorkForBeingMany() {
        assertThat(allocated(this::invent) / SyncState.MAX_MISSING).isLessThan(MAX_BYTES_PER_ID);
    }

    @Test
    void takeNoMoreWorkForBeingNamedAgain() {
        invent();
        assertThat(allocated(() -> reply(0, false)) / EncodedShortIds.MAX_COUNT).isLessThan(MAX_BYTES_PER_ID);
    }

    @Test
    void areNotCopiedForEachBatchThatEnds() {
        invent();
        reply(0, true);
        ReplyShortChannelIdsEnd end = new ReplyShortChannelIdsEnd(Party.CHAIN, true, TlvStream.EMPTY);
        assertThat(allocated(() -> next(state.receive(end))) / SyncState.BATCH).isLessThan(MAX_BYTES_PER_ID);
    }

    private void invent() {
        for (int number = 0; number < FULL_REPLIES; number++) {
            reply(number, false);
        }
    }

    private void reply(long number, boolean last) {
        List<ShortChannelId> ids = LongStream.range(0, EncodedShortIds.MAX_COUNT)
                .mapToObj(i -> new ShortChannelId(number * EncodedShortIds.MAX_COUNT + i)).toList();
        state = next(state.receive(new ReplyChannelRange(Party.CHAIN, 0, Party.HEIGHT, last,
                EncodedShortIds.encode(ids), TlvStream.EMPTY), any -> true));
    }

    private static SyncState next(SyncState.Step step) {
        return ((SyncState.Step.Go) step).next();
    }

    private static long allocated(Runnable work) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        work.run();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
}
