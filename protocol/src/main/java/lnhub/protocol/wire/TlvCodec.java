package lnhub.protocol.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.TlvStream.Tlv;

/** Between TLV streams and bytes (BOLT 1, "Type-Length-Value Format"). */
public final class TlvCodec {
    /**
     * Nobody sends so many. Each takes up to fourteen times as much memory as on the wire, and there messages may wait:
     * for a channel that wakes up, or for the journal.
     */
    private static final int MOST_RECORDS = 1_000;

    private TlvCodec() {
    }

    /** The stream that {@code bytes} are from first to last. */
    public static TlvStream decode(Bytes bytes, TlvNamespace namespace) throws MalformedMessage {
        return read(WireReader.of(bytes), namespace);
    }

    public static Bytes encode(TlvStream stream) {
        WireWriter writer = new WireWriter(64);
        write(stream, writer);
        return writer.toBytes();
    }

    /** The same whatever the records mean; empty when these are none. */
    public static Optional<TlvStream> records(Bytes bytes) {
        try {
            return Optional.of(anyRecords(bytes));
        } catch (MalformedMessage noStream) {
            return Optional.empty();
        }
    }

    /** The same, but what is wrong is thrown. */
    public static TlvStream anyRecords(Bytes bytes) throws MalformedMessage {
        return read(WireReader.of(bytes), (type, value) -> { }, false);
    }

    /** Everything the reader has left, as a stream. */
    public static TlvStream read(WireReader reader, TlvNamespace namespace) throws MalformedMessage {
        return read(reader, namespace::check, false);
    }

    /**
     * For records that the sender may have copied from anybody, and repeats until they are read: all are checked, and
     * those beyond the limit are left out. Core Lightning forwards the odd ones of an update_add_htlc.
     */
    static TlvStream readForwarded(WireReader reader, TlvNamespace namespace) throws MalformedMessage {
        return read(reader, namespace::check, true);
    }

    private interface Check {
        void check(long type, WireReader value) throws MalformedMessage;
    }

    private static TlvStream read(WireReader reader, Check check, boolean forwarded) throws MalformedMessage {
        if (reader.isAtEnd()) {
            return TlvStream.EMPTY;
        }
        List<Tlv> records = new ArrayList<>(2);
        long last = 0;
        while (!reader.isAtEnd()) {
            long type = reader.bigSize("TLV type");
            if (!records.isEmpty() && Long.compareUnsigned(type, last) <= 0) {
                throw reader.malformed("TLV types must increase strictly");
            }
            last = type;
            boolean full = records.size() == MOST_RECORDS;
            if (full && !forwarded) {
                throw reader.malformed("more than " + MOST_RECORDS + " TLV records");
            }
            int length = length(reader);
            WireReader value = reader.slice(length, "TLV value");
            if (!full) {
                records.add(new Tlv(type, value.copy()));
            }
            check.check(type, value);
        }
        return new TlvStream(records);
    }

    private static int length(WireReader reader) throws MalformedMessage {
        long length = reader.bigSize("TLV length");
        if (Long.compareUnsigned(length, reader.remaining()) > 0) {
            throw reader.malformed("TLV value: " + Long.toUnsignedString(length) + " bytes needed, "
                    + reader.remaining() + " left");
        }
        return (int) length;
    }

    public static void write(TlvStream stream, WireWriter writer) {
        for (Tlv tlv : stream.records()) {
            writer.bigSize(tlv.type()).bigSize(tlv.value().length()).bytes(tlv.value());
        }
    }
}
