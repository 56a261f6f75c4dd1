/**
 * Tables of what can happen on chain, a row for each case. Some also run on real chains in hub-node.
 */
package lnhub.protocol.channel.scenarios;
