package lnhub.routing.graph;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import lnhub.routing.forward.RelayPolicy;

/**
 * Reads Core Lightning's compressed gossip (GOSSMAP_COMPRESSv1): a real network without signatures, node ids or short
 * channel ids. BigSize integers throughout: the ends of the channels, the disabled halves up to a value beyond the
 * last, then six sections, each a table and an index into it per channel or half.
 */
public final class CompressedGossip {
    private static final byte[] MAGIC = "GOSSMAP_COMPRESSv1\0".getBytes(StandardCharsets.US_ASCII);

    private final ByteBuffer in;

    /** A channel, by the direction that starts at each of its ends. */
    public record Entry(long capacitySat, Half first, Half second) {
    }

    /** @param node the file's number for the end that asks for this policy */
    public record Half(int node, RelayPolicy policy, boolean enabled) {
    }

    private CompressedGossip(ByteBuffer in) {
        this.in = in;
    }

    /**
     * @param content of the file, after gunzip
     * @throws IllegalArgumentException if it is of another format, or damaged
     */
    public static List<Entry> decode(byte[] content) {
        if (!Arrays.equals(Arrays.copyOf(content, MAGIC.length), MAGIC)) {
            throw new IllegalArgumentException("it does not begin with GOSSMAP_COMPRESSv1");
        }
        try {
            return new CompressedGossip(ByteBuffer.wrap(content).position(MAGIC.length)).entries();
        } catch (BufferUnderflowException cut) {
            throw new IllegalArgumentException("it ends in the middle of a section", cut);
        }
    }

    private List<Entry> entries() {
        int channels = below(in.remaining());
        int[] ends = new int[2 * channels];
        Arrays.setAll(ends, _ -> below(Integer.MAX_VALUE));
        boolean[] disabled = disabledHalves(2 * channels);
        long[] capacitySat = section(channels);
        long[] minimum = section(2 * channels);
        long[] maximum = section(2 * channels);
        long[] base = section(2 * channels);
        long[] millionths = section(2 * channels);
        long[] delta = section(2 * channels);
        Half[] halves = new Half[2 * channels];
        Arrays.setAll(halves, half -> new Half(ends[half % 2 * channels + half / 2],
                new RelayPolicy(base[half], millionths[half], (int) delta[half], minimum[half],
                        maximumMsat(maximum[half], capacitySat[half / 2] * 1000)), !disabled[half]));
        List<Entry> entries = new ArrayList<>(channels);
        for (int i = 0; i < channels; i++) {
            entries.add(new Entry(capacitySat[i], halves[2 * i], halves[2 * i + 1]));
        }
        return entries;
    }

    private static long maximumMsat(long value, long capacityMsat) {
        return value == 0 ? capacityMsat : value == 1 ? capacityMsat / 100 * 99 : value;
    }

    private boolean[] disabledHalves(int halves) {
        boolean[] disabled = new boolean[halves];
        for (long half = bigSize(); half < halves; half = bigSize()) {
            disabled[(int) half] = true;
        }
        return disabled;
    }

    private long[] section(int entries) {
        long[] table = new long[below(in.remaining())];
        Arrays.setAll(table, _ -> bigSize());
        long[] values = new long[entries];
        Arrays.setAll(values, _ -> table[below(table.length)]);
        return values;
    }

    private int below(int limit) {
        long value = bigSize();
        if (value >= limit) {
            throw new IllegalArgumentException("before byte " + in.position() + " a count or an index is " + value
                    + ", where less than " + limit + " is possible");
        }
        return (int) value;
    }

    /** A node may announce any 64 bits as its limit. More than 63 are as good as the most that a long holds. */
    private long bigSize() {
        int first = Byte.toUnsignedInt(in.get());
        long value = switch (first) {
            case 0xFD -> Short.toUnsignedInt(in.getShort());
            case 0xFE -> Integer.toUnsignedLong(in.getInt());
            case 0xFF -> in.getLong();
            default -> first;
        };
        return value < 0 ? Long.MAX_VALUE : value;
    }
}
