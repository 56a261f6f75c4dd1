/**
 * The state machine: {@link lnhub.protocol.channel.fsm.Channel#decide} hands a command to the handler of the channel's
 * state, which dispatches to the packages by subject. The commitment rounds and channel_reestablish are here too,
 * because they touch every subject.
 */
package lnhub.protocol.channel.fsm;
