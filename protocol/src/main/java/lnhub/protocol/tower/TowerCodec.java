package lnhub.protocol.tower;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.Features;
import lnhub.protocol.wire.MalformedMessage;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.UnknownMessage;
import lnhub.protocol.wire.WireReader;
import lnhub.protocol.wire.WireWriter;

/** Between the messages of watchtowers and the frames of BOLT 8, in which their types are unknown ones. */
public final class TowerCodec {
    private static final int INIT = 600;
    private static final int FAILURE = 601;
    private static final int CREATE_SESSION = 602;
    private static final int CREATE_SESSION_REPLY = 603;
    private static final int STATE_UPDATE = 604;
    private static final int STATE_UPDATE_REPLY = 605;
    private static final int DELETE_SESSION = 606;
    private static final int DELETE_SESSION_REPLY = 607;
    /** Bitcoin's variable-length integer: this is followed by two bytes, little-endian. */
    private static final int TWO_BYTES = 0xFD;

    private TowerCodec() {
    }

    public static UnknownMessage encode(TowerMessage message) {
        WireWriter out = new WireWriter(64);
        return switch (message) {
            case TowerMessage.Init init ->
                    frame(INIT, out.bytesWithLength(init.features().bits()).bytes(init.chainHash()));
            case TowerMessage.Failure failure -> frame(FAILURE, varBytes(out.u16(failure.code()), failure.data()));
            case TowerMessage.CreateSession create -> frame(CREATE_SESSION,
                    out.u16(create.blobType()).u16(create.maxUpdates()).u32(0).u32(0).u64(create.feeratePerKw()));
            case TowerMessage.CreateSessionReply reply ->
                    frame(CREATE_SESSION_REPLY, varBytes(out.u16(reply.code()).u16(reply.lastApplied()), reply.data()));
            case TowerMessage.StateUpdate update -> frame(STATE_UPDATE, varBytes(out.u16(update.sequence())
                    .u16(update.lastApplied()).u8(update.complete() ? 1 : 0).bytes(update.blob().hint()),
                    update.blob().encrypted()));
            case TowerMessage.StateUpdateReply reply ->
                    frame(STATE_UPDATE_REPLY, out.u16(reply.code()).u16(reply.lastApplied()));
            case TowerMessage.DeleteSession _ -> frame(DELETE_SESSION, out);
            case TowerMessage.DeleteSessionReply reply -> frame(DELETE_SESSION_REPLY, out.u16(reply.code()));
        };
    }

    /** Bytes after the last field are ignored, as lnd does. */
    public static TowerMessage decode(Message message) throws MalformedMessage {
        WireReader in = WireReader.of(message instanceof UnknownMessage unknown ? unknown.payload() : Bytes.EMPTY);
        return switch (message.type()) {
            case INIT -> new TowerMessage.Init(new Features(in.bytesWithLength("features")), in.bytes32("chain hash"));
            case FAILURE -> new TowerMessage.Failure(in.u16("code"), varBytes(in));
            case CREATE_SESSION -> createSession(in);
            case CREATE_SESSION_REPLY ->
                    new TowerMessage.CreateSessionReply(in.u16("code"), in.u16("last applied"), varBytes(in));
            case STATE_UPDATE -> new TowerMessage.StateUpdate(in.u16("sequence"), in.u16("last applied"),
                    in.u8("is complete") == 1, new JusticeBlob(in.bytes(JusticeBlob.HINT_SIZE, "hint"), varBytes(in)));
            case STATE_UPDATE_REPLY -> new TowerMessage.StateUpdateReply(in.u16("code"), in.u16("last applied"));
            case DELETE_SESSION -> new TowerMessage.DeleteSession();
            case DELETE_SESSION_REPLY -> new TowerMessage.DeleteSessionReply(in.u16("code"));
            default -> throw new MalformedMessage(message.type(), "not a message of watchtowers");
        };
    }

    private static TowerMessage createSession(WireReader in) throws MalformedMessage {
        int blobType = in.u16("blob type");
        int maxUpdates = in.u16("max updates");
        in.skip(8, "reward");
        return new TowerMessage.CreateSession(blobType, maxUpdates, in.u64("feerate"));
    }

    private static UnknownMessage frame(int type, WireWriter payload) {
        return new UnknownMessage(type, payload.toBytes());
    }

    private static WireWriter varBytes(WireWriter out, Bytes value) {
        int length = value.length();
        return (length < TWO_BYTES ? out.u8(length) : out.u8(TWO_BYTES).u8(length & 0xFF).u8(length >> 8)).bytes(value);
    }

    private static Bytes varBytes(WireReader in) throws MalformedMessage {
        int first = in.u8("length");
        if (first > TWO_BYTES) {
            throw in.malformed("a length of more than 16 bits");
        }
        return in.bytes(first < TWO_BYTES ? first : in.u8("length") | in.u8("length") << 8, "data");
    }
}
