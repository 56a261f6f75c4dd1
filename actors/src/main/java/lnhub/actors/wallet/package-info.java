/**
 * The node's one wallet, which the oldest process owns and the others ask, and the sweeper that runs beside it. How a
 * wallet keeps its keys and UTXOs is the business of hub-node.
 */
package lnhub.actors.wallet;
