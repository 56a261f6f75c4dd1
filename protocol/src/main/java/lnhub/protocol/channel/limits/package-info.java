/**
 * Which HTLCs and feerates a channel admits: the rules of BOLT 2, the dust exposure, and what the wallet can claim. No
 * state of a channel is known here.
 */
package lnhub.protocol.channel.limits;
