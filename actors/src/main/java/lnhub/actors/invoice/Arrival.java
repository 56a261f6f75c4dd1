package lnhub.actors.invoice;

import lnhub.protocol.units.ShortChannelId;

/**
 * How an HTLC came that pays an invoice.
 *
 * @param channel as it was called then, 0: not known
 * @param blockHeight when it was accepted
 * @param totalMsat of its payment, with the other parts
 * @param atMs when it was accepted, in milliseconds since the epoch
 */
public record Arrival(ShortChannelId channel, int blockHeight, long cltvExpiry, long totalMsat, long atMs) {
}
