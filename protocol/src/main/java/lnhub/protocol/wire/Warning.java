package lnhub.protocol.wire;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** BOLT 1, "The error and warning Messages": like an error, but the channel goes on. */
public record Warning(Bytes32 channelId, Bytes data) implements Message {
    public static final int TYPE = 1;

    public static Warning of(Bytes32 channelId, String reason) {
        return new Warning(channelId, Bytes.wrap(reason.getBytes(StandardCharsets.US_ASCII)));
    }

    /** About no channel in particular. */
    public static Warning ofConnection(String reason) {
        return of(Bytes32.ZEROES, reason);
    }

    @Override
    public int type() {
        return TYPE;
    }
}
