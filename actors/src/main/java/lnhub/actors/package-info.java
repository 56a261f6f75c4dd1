/**
 * Small tools that all actors share. The interfaces of the node are in {@link lnhub.actors.api}, and its wiring in
 * {@link lnhub.actors.node}.
 */
package lnhub.actors;
