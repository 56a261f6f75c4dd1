package lnhub.routing.graph;

import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;

/**
 * What a channel takes of the heap, by reckoning, and what its owners have locked up for that. The least comes first,
 * and of equal ones the youngest: the order is the same in every process, so all keep the same channels.
 */
public record Worth(double satPerByte, int bytes, ShortChannelId shortChannelId) implements Comparable<Worth> {
    /** With both updates, whether they have come or not, its funding output and its place in the path finder. */
    private static final int CHANNEL_BYTES = 2_000;
    /** With its announcement, whether it has come or not. */
    private static final int NODE_BYTES = 800;
    /** Less than any checked channel has. */
    private static final double UNCHECKED = -1;

    /** A node is charged to its oldest channel: so each byte is charged once, and a change concerns few channels. */
    static Worth of(Channel channel, Node one, Node other) {
        ShortChannelId id = channel.shortChannelId();
        int bytes = bytes(channel) + (one.oldestChannel().equals(id) ? bytes(one) : 0)
                + (other.oldestChannel().equals(id) ? bytes(other) : 0);
        if (!channel.isChecked()) {
            return new Worth(UNCHECKED, bytes, id);
        }
        // What is spent may fund the next channel already.
        return new Worth(channel.isSpent() ? 0 : (double) channel.capacitySat() / bytes, bytes, id);
    }

    /** Of an unchecked channel that has not entered the graph. */
    public static Worth ofUnchecked(ShortChannelId id) {
        return new Worth(UNCHECKED, CHANNEL_BYTES, id);
    }

    /** Whether a change of a channel leaves its worth as it is. */
    static boolean isSame(Channel before, Channel after) {
        return bytes(before) == bytes(after) && before.isSpent() == after.isSpent()
                && before.capacitySat() == after.capacitySat();
    }

    private static int bytes(Channel channel) {
        ChannelAnnouncement m = channel.announcement();
        return CHANNEL_BYTES + m.features().bits().length() + m.extra().length()
                + extraBytes(channel, 0) + extraBytes(channel, 1);
    }

    private static int extraBytes(Channel channel, int direction) {
        return channel.direction(direction).map(known -> known.update().extra().length()).orElse(0);
    }

    private static int bytes(Node node) {
        return NODE_BYTES + node.announcement()
                .map(m -> m.features().bits().length() + m.addresses().length() + m.extra().length()).orElse(0);
    }

    @Override
    public int compareTo(Worth other) {
        int order = Double.compare(satPerByte, other.satPerByte);
        return order != 0 ? order : other.shortChannelId.compareTo(shortChannelId);
    }
}
