package lnhub.protocol.wire;

import java.nio.charset.StandardCharsets;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/** Ends a negotiation, or confirms that it has ended (BOLT 2, "The tx_abort Message"). */
public record TxAbort(Bytes32 channelId, Bytes data, TlvStream tlvs) implements SpliceMessage {
    public static final int TYPE = 74;

    @Override
    public int type() {
        return TYPE;
    }

    public static TxAbort of(Bytes32 channelId, String reason) {
        return new TxAbort(channelId, Bytes.wrap(reason.getBytes(StandardCharsets.US_ASCII)), TlvStream.EMPTY);
    }
}
