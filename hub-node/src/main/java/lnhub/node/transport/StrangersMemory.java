package lnhub.node.transport;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * The bytes that all connections of peers without a channel may hold together. Beyond that he gives way who has held
 * most for longest, bytes times seconds: by bytes alone it would be the honest one who is sent our graph, among
 * thousands who each sit on a little less. Whoever has sent or read as much as he holds begins anew.
 * Peers with a channel share another one: the smallest channel is cheap, and keys are free.
 */
final class StrangersMemory {

    /** What is held counts as held for so much longer: of two who have just begun, the greater one goes. */
    private static final long AHEAD_NANOS = 100_000_000;

    private final long limit;
    /** Who holds no more than this is never the reason: there is as much for every connection. */
    private final long sureBytes;
    private final LongSupplier nanos;
    private final Set<Share> shares = new HashSet<>();
    private long total;

    /** @param connections how many there can be */
    StrangersMemory(long limit, int connections, LongSupplier nanos) {
        this.limit = limit;
        this.sureBytes = limit / connections;
        this.nanos = nanos;
    }

    /** One connection's part. Any thread may call. */
    final class Share {

        private final LongSupplier holds;
        private final LongSupplier moved;
        private final Runnable giveWay;
        private volatile long bytes;
        private long countedAt;
        /** Since he began anew, and what he had moved in all by then. */
        private double byteNanos;
        private long movedBefore;

        private Share(LongSupplier holds, LongSupplier moved, Runnable giveWay) {
            this.holds = holds;
            this.moved = moved;
            this.giveWay = giveWay;
        }

        /** To be called when what it holds may have changed. This one or others may have to give way for that. */
        void count() {
            if (bytes == 0 && holds.getAsLong() == 0) {
                return;
            }
            List<Share> leaving;
            synchronized (StrangersMemory.this) {
                if (!shares.contains(this)) {
                    return;
                }
                long now = nanos.getAsLong();
                byteNanos = byteNanosAt(now);
                countedAt = now;
                long held = holds.getAsLong();
                total += held - bytes;
                bytes = held;
                long movedInAll = moved.getAsLong();
                if (movedInAll - movedBefore >= bytes) {
                    byteNanos = 0;
                    movedBefore = movedInAll;
                }
                leaving = makeRoom(now);
            }
            leaving.forEach(share -> share.giveWay.run());
        }

        /** It counts no more, for good. Any call after the first does nothing. */
        void release() {
            synchronized (StrangersMemory.this) {
                if (shares.remove(this)) {
                    total -= bytes;
                }
            }
        }

        private double byteNanosAt(long time) {
            return byteNanos + (double) bytes * (time - countedAt);
        }
    }

    /**
     * @param holds the bytes that are in memory for the connection now
     * @param moved the bytes that it has sent and received in all
     * @param giveWay ends it at once
     */
    synchronized Share open(LongSupplier holds, LongSupplier moved, Runnable giveWay) {
        Share share = new Share(holds, moved, giveWay);
        shares.add(share);
        return share;
    }

    synchronized long heldBytes() {
        return total;
    }

    private List<Share> makeRoom(long now) {
        List<Share> leaving = new ArrayList<>();
        while (total > limit) {
            Share worst = shares.stream().max(Comparator.comparing((Share share) -> share.bytes > sureBytes)
                    .thenComparingDouble(share -> share.byteNanosAt(now + AHEAD_NANOS))).orElseThrow();
            worst.release();
            leaving.add(worst);
        }
        return leaving;
    }
}
