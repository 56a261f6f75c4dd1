/**
 * Opens a channel (BOLT 2, "Channel Establishment v1") and announces it (BOLT 7): the terms, the first signatures,
 * channel_ready and announcement_signatures.
 */
package lnhub.protocol.channel.opening;
