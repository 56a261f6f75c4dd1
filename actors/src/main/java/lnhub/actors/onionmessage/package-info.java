/**
 * Relays onion messages between the peers of all processes, within rate limits, and sends those of this node. Nothing
 * here is stored or repeated: a message that is lost is its sender's to send again.
 */
package lnhub.actors.onionmessage;
