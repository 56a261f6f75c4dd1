/**
 * Drives pure channels by lists of messages: {@link lnhub.protocol.channel.kit.Pair} for two ends, and
 * {@link lnhub.protocol.channel.kit.ChainedPair} with a chain and wallets.
 */
package lnhub.protocol.channel.kit;
