/**
 * Ends a channel: shutdown, the mutual close and its fee (BOLT 2, "Channel Close"), and when to force close
 * (BOLT 5, "Failing a Channel"). What follows on chain is in {@code enforcement}.
 */
package lnhub.protocol.channel.closing;
