package lnhub.protocol.wire;

import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;

/** Makes a TLV stream of records that are put in any order. */
public final class TlvBuilder {
    private final Map<Long, Bytes> records = new TreeMap<>(Long::compareUnsigned);

    public TlvBuilder put(long type, Bytes value) {
        records.put(type, value);
        return this;
    }

    public TlvBuilder put(long type, Consumer<WireWriter> value) {
        WireWriter writer = new WireWriter(PublicKey.SIZE);
        value.accept(writer);
        return put(type, writer.toBytes());
    }

    /** Nothing, if the value is empty. */
    public <T> TlvBuilder put(long type, Optional<T> value, BiConsumer<WireWriter, T> form) {
        value.ifPresent(present -> put(type, writer -> form.accept(writer, present)));
        return this;
    }

    public TlvStream build() {
        return new TlvStream(records.entrySet().stream()
                .map(record -> new TlvStream.Tlv(record.getKey(), record.getValue())).toList());
    }

    public Bytes encode() {
        return TlvCodec.encode(build());
    }
}
