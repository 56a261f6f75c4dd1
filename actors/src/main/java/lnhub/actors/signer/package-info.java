/** The hub's view of a signer in another process. The connection to it is in {@code hub-node}. */
package lnhub.actors.signer;
