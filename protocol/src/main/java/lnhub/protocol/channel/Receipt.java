package lnhub.protocol.channel;

import lnhub.protocol.units.Bytes32;

/**
 * The final outcome of an HTLC that pays this node, for its invoice.
 *
 * @param collected false if it was dust in the commitment that confirmed, or we did not claim it on chain
 */
public record Receipt(long htlcId, Bytes32 paymentHash, boolean collected) {
}
