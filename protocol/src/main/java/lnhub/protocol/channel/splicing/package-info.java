/**
 * The decisions of a splice (BOLT 2, "Channel Splicing"): what is allowed, the negotiation, the exchange of signatures,
 * reconnection, following the candidates on chain, and the lock. The durable state is in {@code candidates}.
 */
package lnhub.protocol.channel.splicing;
