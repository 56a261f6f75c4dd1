package lnhub.protocol.wire;

import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;

/**
 * BOLT 4, "The onion_message Message".
 *
 * @param pathKey may be no point
 */
public record OnionMessage(PublicKey pathKey, Bytes packet, TlvStream tlvs) implements Message {
    public static final int TYPE = 513;

    public OnionMessage(PublicKey pathKey, Bytes packet) {
        this(pathKey, packet, TlvStream.EMPTY);
    }

    static OnionMessage read(WireReader reader) throws MalformedMessage {
        return new OnionMessage(reader.key("path_key"), reader.bytesWithLength("onion_message_packet"),
                TlvCodec.read(reader, TlvNamespace.NOTHING));
    }

    void write(WireWriter writer) {
        TlvCodec.write(tlvs, writer.bytes(pathKey).bytesWithLength(packet));
    }

    @Override
    public int type() {
        return TYPE;
    }
}
