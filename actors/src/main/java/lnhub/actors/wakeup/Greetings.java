package lnhub.actors.wakeup;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Who waits for our init during a {@link HeadStart}. Only its handshake shows who has dialled, so a busy peer stands in
 * line behind a thousand idle ones: for these nothing but that is done at first. Any thread may call it.
 */
public final class Greetings {
    /** Eclair and LDK may hang up after ten seconds without init, lnd does after fifteen. */
    static final Duration AT_MOST = Duration.ofSeconds(7);
    /** With those that were greeted. Half of what the transport takes: when full, it drops who has said nothing. */
    static final int MOST_CONNECTIONS = 5_000;

    private final WakingOrder order;
    private final LongSupplier nanos;
    private final Set<Waiting> waiting = new LinkedHashSet<>();

    private record Waiting(int peerMark, long sinceNanos, Runnable greet) {
    }

    public Greetings(WakingOrder order, LongSupplier nanos) {
        this.order = order;
        this.nanos = nanos;
    }

    /** Whether this peer, who has just dialled us, is to wait. @param greeted how many connections there are */
    public synchronized boolean mustWait(PublicKey peer, int greeted) {
        return greeted + waiting.size() < MOST_CONNECTIONS && order.holds(mark(peer));
    }

    /** @param greet run once by {@link #look} @return to be run when the connection has ended */
    public synchronized Runnable await(PublicKey peer, Runnable greet) {
        Waiting one = new Waiting(mark(peer), nanos.getAsLong(), greet);
        waiting.add(one);
        return () -> take(one);
    }

    private synchronized boolean take(Waiting one) {
        return waiting.remove(one);
    }

    /** To be called again and again. */
    public void look() {
        due().stream().filter(this::take).forEach(one -> one.greet.run());
    }

    private synchronized List<Waiting> due() {
        long now = nanos.getAsLong();
        return waiting.stream().filter(one -> now - one.sinceNanos >= AT_MOST.toNanos() || !order.holds(one.peerMark))
                .toList();
    }

    private static int mark(PublicKey peer) {
        return ChannelRef.with(peer.toArray(), Bytes32.ZEROES).peerMark();
    }
}
