package lnhub.protocol.wire;

import java.util.List;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.units.Bytes32;

/**
 * BOLT 2, "The tx_signatures Message".
 *
 * @param witnesses one serialised stack for each input of the sender's, in the order of their serial ids
 */
public record TxSignatures(Bytes32 channelId, Bytes32 txid, List<Bytes> witnesses, TlvStream tlvs)
        implements SpliceMessage {
    public static final int TYPE = 71;

    @Override
    public int type() {
        return TYPE;
    }
}
