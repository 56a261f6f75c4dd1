package lnhub.protocol.wire;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.units.Bytes;

/** Takes typed values out of a TLV stream, and then knows which records were not asked for. */
public final class TlvFields {
    private final TlvStream stream;
    private final Set<Long> left = new LinkedHashSet<>();

    /** Reads one value. What it leaves unread makes the value too long. */
    @FunctionalInterface
    public interface Value<T> {
        T read(WireReader value) throws MalformedMessage;
    }

    public TlvFields(TlvStream stream) {
        this.stream = stream;
        stream.records().forEach(record -> left.add(record.type()));
    }

    public static TlvFields of(Bytes bytes) throws MalformedMessage {
        return new TlvFields(TlvCodec.anyRecords(bytes));
    }

    /** A value that is a list of these up to its end. */
    public static <T> Value<List<T>> listOf(Value<T> element) {
        return value -> {
            List<T> all = new ArrayList<>();
            while (!value.isAtEnd()) {
                all.add(element.read(value));
            }
            return List.copyOf(all);
        };
    }

    public <T> Optional<T> take(long type, Value<T> form) throws MalformedMessage {
        left.remove(type);
        Optional<Bytes> bytes = stream.get(type);
        if (bytes.isEmpty()) {
            return Optional.empty();
        }
        WireReader value = WireReader.of(bytes.get());
        T read = form.read(value);
        require(value.isAtEnd(), "TLV type " + type + ": " + value.remaining() + " bytes too long");
        return Optional.of(read);
    }

    /** As {@link #take}, of a record that must be there. */
    public <T> T need(long type, String name, Value<T> form) throws MalformedMessage {
        Optional<T> value = take(type, form);
        require(value.isPresent(), name + " is missing");
        return value.orElseThrow();
    }

    /** The types that were not taken, in order. */
    public List<Long> left() {
        return List.copyOf(left);
    }

    /** BOLT 1, "Type-Length-Value Format": an unknown even type fails the stream. */
    public void requireOnlyOddLeft() throws MalformedMessage {
        for (long type : left) {
            require((type & 1) == 1, "unknown even TLV type " + Long.toUnsignedString(type));
        }
    }

    public void require(boolean holds, String otherwise) throws MalformedMessage {
        if (!holds) {
            throw new MalformedMessage(MalformedMessage.NO_TYPE, otherwise);
        }
    }
}
