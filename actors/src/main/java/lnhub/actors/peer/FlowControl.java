package lnhub.actors.peer;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import lnhub.protocol.units.ChannelRef;

/**
 * Bounds what one connection can queue inside the node. The peer's messages to its channels count against a window
 * until the channel acknowledges them, and the connection stops reading while the window is full. A peer with an open
 * channel has a large window, borrowed from a budget of the whole process. A peer without one has a small window, and
 * a rate limit for all other messages.
 */
final class FlowControl {
    /** In units: a message takes one, and one more for every {@link #KILOBYTES_PER_UNIT}. */
    private static final int LARGE_WINDOW = 4_096;
    /** Small, since anyone can make up node ids and send {@code open_channel} while the database is down. */
    private static final int SMALL_WINDOW = 32;
    /** What all connections may borrow beyond their small windows: 128 MB at most. */
    private static final int PROCESS_BUDGET = 32_768;
    private static final int KILOBYTES_PER_UNIT = 4;
    /** For a peer without an open channel, whose pending channel answers every request. Gossip stays below it. */
    private static final long MAX_UNREAD_BYTES = 256 * 1024;

    private static final class InFlight {
        private long sent;
        private long acknowledged;
        /** The further units of large messages. They are freed when the last of those is acknowledged. */
        private int sizeUnits;
        private long lastLarge;
    }

    private final Map<ChannelRef, InFlight> channels = new HashMap<>();
    private final BooleanSupplier hasOpenChannel;
    private final AtomicLong borrowedByProcess;
    private final Allowance sharedRate;
    private final IntUnaryOperator sizeUnitsOfPeer;
    /** Enough for an honest peer without a channel, whatever others do to the shared rate. */
    private final Allowance ownRate = new Allowance(8);
    private boolean knownToHaveChannel;
    private long units;
    private int duplicateAttaches;

    /**
     * @param borrowedByProcess the sum over all connections
     * @param sharedRate for all peers without an open channel together
     * @param sizeUnitsOfPeer adds to the {@link #sizeUnits} of all connections of this peer, and returns the sum
     */
    FlowControl(BooleanSupplier hasOpenChannel, AtomicLong borrowedByProcess, Allowance sharedRate,
            IntUnaryOperator sizeUnitsOfPeer) {
        this.hasOpenChannel = hasOpenChannel;
        this.borrowedByProcess = borrowedByProcess;
        this.sharedRate = sharedRate;
        this.sizeUnitsOfPeer = sizeUnitsOfPeer;
    }

    // --- messages to channels ---

    boolean isFull() {
        return units >= window();
    }

    /** Whether a connection that has stopped reading may go on. */
    boolean hasRoom() {
        return units < window() / 2;
    }

    /** A full window is no refusal by itself: the messages in the mailbox were read before reading stopped. */
    boolean admitsToChannel(int kilobytes) {
        // Else a peer would get a new window for large messages with each connection.
        boolean usedUpByFormerConnections = kilobytes >= KILOBYTES_PER_UNIT && window() == SMALL_WINDOW
                && sizeUnitsOfPeer.applyAsInt(0) - sizeUnits() >= SMALL_WINDOW;
        return !usedUpByFormerConnections && (!isFull() || admitsOutsideWindow());
    }

    void sent(ChannelRef ref, int kilobytes) {
        InFlight channel = channels.computeIfAbsent(ref, _ -> new InFlight());
        channel.sent++;
        int sizeUnits = kilobytes / KILOBYTES_PER_UNIT;
        if (sizeUnits > 0) {
            sizeUnitsOfPeer.applyAsInt(sizeUnits);
            channel.sizeUnits += sizeUnits;
            channel.lastLarge = channel.sent;
        }
        add(1 + sizeUnits);
    }

    /** @param total how many messages the channel has processed; a late acknowledgement is ignored */
    void acknowledged(ChannelRef ref, long total) {
        InFlight channel = channels.get(ref);
        if (channel != null && total > channel.acknowledged) {
            add(channel.acknowledged - total);
            channel.acknowledged = total;
            if (total >= channel.lastLarge) {
                freeSizeUnits(channel);
            }
        }
    }

    void channelEnded(ChannelRef ref) {
        knownToHaveChannel = false;
        InFlight channel = channels.remove(ref);
        if (channel != null) {
            add(channel.acknowledged - channel.sent);
            freeSizeUnits(channel);
        }
    }

    private void freeSizeUnits(InFlight channel) {
        add(-channel.sizeUnits);
        sizeUnitsOfPeer.applyAsInt(-channel.sizeUnits);
        channel.sizeUnits = 0;
    }

    private void add(long more) {
        long before = borrowed();
        units += more;
        if (borrowed() != before) {
            borrowedByProcess.addAndGet(borrowed() - before);
        }
    }

    private long borrowed() {
        return Math.max(0, units - SMALL_WINDOW);
    }

    private int window() {
        return hasOpenChannel() && borrowedByProcess.get() < PROCESS_BUDGET ? LARGE_WINDOW : SMALL_WINDOW;
    }

    private boolean hasOpenChannel() {
        knownToHaveChannel = knownToHaveChannel || hasOpenChannel.getAsBoolean();
        return knownToHaveChannel;
    }

    // --- other messages ---

    /** For a message to the peer's entity, or one beyond the window. All share one queue to the other process. */
    boolean admitsOutsideWindow() {
        return hasOpenChannel() || ownRate.take() || sharedRate.take();
    }

    /** For a message that is passed on after the connection has closed. @param peersRate of all peers with channels */
    boolean admitsAfterClose(Allowance peersRate) {
        return ownRate.take() || (hasOpenChannel() ? peersRate : sharedRate).take();
    }

    /**
     * Whether an {@code Attach} acknowledges what was sent to the peer's entity. A slow entity answers each repetition
     * of the request, and duplicates must not reopen the window of a peer without a channel. Telling them apart costs
     * a second for each lost request, so for other peers every answer counts.
     *
     * @param requests how many were sent since the window filled
     */
    boolean isNewAcknowledgement(int requests) {
        boolean isNew = duplicateAttaches <= 0 || hasOpenChannel();
        duplicateAttaches = (isNew ? requests : duplicateAttaches) - 1;
        return isNew;
    }

    /** Whether the peer has left so much unread that its channels may send no more. */
    boolean isBacklogTooLarge(long unreadBytes) {
        return unreadBytes > MAX_UNREAD_BYTES && !hasOpenChannel();
    }

    // --- after the connection has closed ---

    /** The units that large messages in flight take beyond one each. */
    int sizeUnits() {
        return channels.values().stream().mapToInt(channel -> channel.sizeUnits).sum();
    }

    Stream<ChannelRef> channelsWithLargeMessages() {
        return channels.keySet().stream().filter(ref -> channels.get(ref).sizeUnits > 0);
    }

    /**
     * With large messages in flight the small window counts as borrowed too, or each reconnection would add one.
     *
     * @return what the caller must give back to the process's budget once the channels have processed the messages
     */
    long close() {
        long owed = sizeUnits() > 0 && hasOpenChannel() ? units : borrowed();
        borrowedByProcess.addAndGet(owed - borrowed());
        return owed;
    }
}
