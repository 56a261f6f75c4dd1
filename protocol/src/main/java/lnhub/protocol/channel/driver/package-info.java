/**
 * The order of a channel's work, without I/O: which input is decided next, and what is stored and signed before its
 * effects run. The actor and the simulations both run it. The rules of the BOLTs are in {@code fsm}.
 */
package lnhub.protocol.channel.driver;
