/**
 * What is durable of a channel's splices: the candidate transactions, how far each is signed, which of them the chain
 * has, and the fundings that the channel had before. Data only; the decisions are in {@code splicing}.
 */
package lnhub.protocol.channel.candidates;
