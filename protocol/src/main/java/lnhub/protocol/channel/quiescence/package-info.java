/**
 * Pausing a channel's updates with stfu (BOLT 2, "Channel Quiescence"), and what waits meanwhile. What the pause is
 * used for, and so what ends it, is in {@code splicing}.
 */
package lnhub.protocol.channel.quiescence;
