/**
 * What an open channel does with HTLCs and feerates (BOLT 2, "Normal Operation"): which it admits, where they go,
 * and how their outcomes travel back. When they are signed is decided in {@code fsm}.
 */
package lnhub.protocol.channel.forwarding;
