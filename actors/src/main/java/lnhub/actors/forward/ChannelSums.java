package lnhub.actors.forward;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;

/** What is asked of all channels of a process together, at each block or more often: so it is kept as they change. */
final class ChannelSums {
    private final AtomicLong claimWeight = new AtomicLong();
    private final AtomicInteger live = new AtomicInteger();
    private final AtomicInteger withAnchors = new AtomicInteger();

    /** No coins pay for one that may never be funded, and anybody can open those. */
    static boolean needsReserve(ChannelState state) {
        return state instanceof Live it && it.funded().params().format().allowsCpfp() && !it.funded().awaitsFunding();
    }

    /** {@link ChannelState#NEW} stands for one that is not in this process. */
    void changed(ChannelState was, ChannelState now) {
        claimWeight.addAndGet(now.claimWeight() - was.claimWeight());
        live.addAndGet((now instanceof Live ? 1 : 0) - (was instanceof Live ? 1 : 0));
        withAnchors.addAndGet((needsReserve(now) ? 1 : 0) - (needsReserve(was) ? 1 : 0));
    }

    long claimWeight() {
        return claimWeight.get();
    }

    int live() {
        return live.get();
    }

    int withAnchors() {
        return withAnchors.get();
    }
}
