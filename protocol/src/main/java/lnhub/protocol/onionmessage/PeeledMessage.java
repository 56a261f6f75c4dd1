package lnhub.protocol.onionmessage;

import java.util.Optional;
import lnhub.protocol.blinding.BlindedPath;
import lnhub.protocol.blinding.RecipientData;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.OnionMessage;
import lnhub.protocol.wire.TlvStream;

/** What an onion message is to this node. */
public sealed interface PeeledMessage {
    /** To be passed on. */
    record Relayed(RecipientData.NextNode next, OnionMessage message) implements PeeledMessage {
    }

    /**
     * For this node itself.
     *
     * @param pathKey that it came with, which gives this node's blinded id in its path
     * @param pathId of the path that it came by
     * @param content its one record from type 64 on, if it has one
     */
    record Arrived(PublicKey pathKey, Optional<Bytes> pathId, Optional<BlindedPath> replyPath,
            Optional<TlvStream.Tlv> content) implements PeeledMessage {
    }
}
