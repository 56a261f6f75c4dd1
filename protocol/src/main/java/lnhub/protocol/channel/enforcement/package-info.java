/**
 * A channel on chain (BOLT 5): what spent its funding, what is ours in that, what it asks of the sweeper, and when
 * all is over. Scripts and transactions are in {@code lnhub.protocol.claims}.
 */
package lnhub.protocol.channel.enforcement;
