/**
 * Whom the node connects to without a channel: permanent peers, and those that DNS seeds name. Dialling a known peer
 * again is in {@code lnhub.actors.peer}, and the DNS itself is the transport's.
 */
package lnhub.actors.peer.discovery;
