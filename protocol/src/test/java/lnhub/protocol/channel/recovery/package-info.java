/**
 * Channels whose database has lost records, or that were restored from a backup.
 */
package lnhub.protocol.channel.recovery;
