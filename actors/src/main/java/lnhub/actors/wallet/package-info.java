/**
 * The node's one wallet, a cluster singleton, and the driver of the sweeper beside it. The wallets themselves are in
 * hub-node; the sweeper's decisions are in {@code lnhub.protocol.sweep}.
 */
package lnhub.actors.wallet;
