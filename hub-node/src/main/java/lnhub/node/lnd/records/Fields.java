package lnhub.node.lnd.records;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import lnhub.node.lnd.store.Bucket;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.transactions.OutPoint;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.TlvStream;
import lnhub.protocol.wire.WireReader;

/** The field types of lnd's records that {@link WireReader} lacks. lnd mixes BOLT 1's encodings with Bitcoin's. */
final class Fields {
    static final int OUT_POINT_SIZE = 36;
    private static final int SIGHASH_ALL = 1;

    /** Reads one record. */
    interface Decoder<T> {
        T decode(WireReader in) throws MalformedMessage;
    }

    private Fields() {
    }

    /**
     * @param name of the record and its channel, for the error
     * @throws IOException if the record is missing, short or invalid; it quotes nothing of the record
     */
    static <T> T decode(String name, Optional<Bytes> record, Decoder<T> decoder) throws IOException {
        try {
            return decoder.decode(WireReader.of(record.orElseThrow(() -> damaged(name, "it is missing"))));
        } catch (MalformedMessage | IllegalArgumentException invalid) {
            throw damaged(name, invalid.getMessage());
        }
    }

    /** As {@link #decode}, for a record that lnd does not always write. */
    static <T> Optional<T> decodeIfPresent(String name, Optional<Bytes> record, Decoder<T> decoder) throws IOException {
        return record.isEmpty() ? Optional.empty() : Optional.of(decode(name, record, decoder));
    }

    static IOException damaged(String name, String why) {
        return new IOException("cannot read lnd's record " + name + ": " + why + ". The database is damaged, or was"
                + " copied while lnd ran: stop lnd and try again. If it fails again for a channel, close that"
                + " channel in lnd");
    }

    static boolean bool(WireReader in, String field) throws MalformedMessage {
        return in.u8(field) != 0;
    }

    /** A uint64 that is an amount or a count, and so below 2^63. */
    static long count(WireReader in, String field) throws MalformedMessage {
        long value = in.u64(field);
        if (value < 0) {
            throw in.malformed(field + ": 2^63 or more");
        }
        return value;
    }

    static int littleEndian(WireReader in, String field) throws MalformedMessage {
        return Integer.reverseBytes((int) in.u32(field));
    }

    /** A length that what is left of the record can hold. */
    static int length(WireReader in, long length, String field) throws MalformedMessage {
        if (length < 0 || length > in.remaining()) {
            throw in.malformed(field + ": longer than the " + in.remaining() + " bytes left");
        }
        return (int) length;
    }

    /** Bitcoin's CompactSize, of bytes or of items. */
    private static int compactSize(WireReader in, String field) throws MalformedMessage {
        int first = in.u8(field);
        return length(in, switch (first) {
            case 0xFD -> Character.reverseBytes((char) in.u16(field));
            case 0xFE -> littleEndian(in, field);
            case 0xFF -> Long.reverseBytes(in.u64(field));
            default -> first;
        }, field);
    }

    static Bytes varBytes(WireReader in, String field) throws MalformedMessage {
        return in.bytes(compactSize(in, field), field);
    }

    /** Unlike in a transaction, the index is big-endian. */
    static OutPoint outPoint(WireReader in) throws MalformedMessage {
        return new OutPoint(in.bytes32("outpoint"), (int) in.u32("outpoint"));
    }

    /** @param path the keys of nested buckets, and last that of the value */
    static Optional<Bytes> get(Bucket root, Bytes... path) throws IOException {
        Optional<Bucket> bucket = Optional.of(root);
        for (int depth = 0; depth < path.length - 1 && bucket.isPresent(); depth++) {
            bucket = bucket.get().bucket(path[depth]);
        }
        return bucket.isEmpty() ? Optional.empty() : bucket.get().get(path[path.length - 1]);
    }

    /** lnd creates many buckets only with their first value. */
    static void forEach(Optional<Bucket> bucket, Bucket.Visitor visitor) throws IOException {
        if (bucket.isPresent()) {
            bucket.get().forEach(visitor);
        }
    }

    static Bytes key(OutPoint outPoint) {
        return Bytes.wrap(ByteBuffer.allocate(OUT_POINT_SIZE).put(outPoint.txid().unsafeArray())
                .putInt(outPoint.index()).array());
    }

    static Bytes key(ShortChannelId id) {
        return Bytes.wrap(ByteBuffer.allocate(Long.BYTES).putLong(id.value()).array());
    }

    static Bytes key(PublicKey nodeId) {
        return Bytes.wrap(nodeId.toArray());
    }

    /** lnd stores DER without the sighash type, which {@link DerSignature} expects. */
    static Bytes withSighashAll(Bytes der) {
        byte[] item = Arrays.copyOf(der.unsafeArray(), der.length() + 1);
        item[der.length()] = SIGHASH_ALL;
        return Bytes.wrap(item);
    }

    /** A transaction has no length before it, so its end is found by walking it (BIP 144). */
    static Bytes transaction(WireReader in, String field) throws MalformedMessage {
        Bytes all = in.copy();
        in.skip(4, field);
        int inputs = compactSize(in, field);
        boolean witnesses = inputs == 0;
        if (witnesses) {
            in.skip(1, field);
            inputs = compactSize(in, field);
        }
        for (int input = 0; input < inputs; input++) {
            in.skip(OUT_POINT_SIZE, field);
            in.skip(compactSize(in, field) + 4, field);
        }
        for (int outputs = compactSize(in, field); outputs > 0; outputs--) {
            in.skip(8, field);
            in.skip(compactSize(in, field), field);
        }
        for (int input = 0; witnesses && input < inputs; input++) {
            for (int items = compactSize(in, field); items > 0; items--) {
                in.skip(compactSize(in, field), field);
            }
        }
        in.skip(4, field);
        return all.slice(0, all.length() - in.remaining());
    }

    /** The value of a TLV record that lnd always writes. */
    static WireReader required(TlvStream stream, long type, String field) throws MalformedMessage {
        return WireReader.of(stream.get(type).orElseThrow(() ->
                new MalformedMessage(MalformedMessage.NO_TYPE, field + ": missing")));
    }
}
