package lnhub.actors.offer;

import lnhub.protocol.units.Bytes;
import lnhub.protocol.wire.TlvStream;

/** An invoice or an invoice_error, for whichever process waits for it under this path_id. */
public record IssuerReply(Bytes pathId, TlvStream.Tlv content) {
}
