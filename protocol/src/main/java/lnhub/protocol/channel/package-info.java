/**
 * The states of a channel (BOLT 2) and their vocabulary: commands, events, effects, and what is kept in memory only.
 * {@link lnhub.protocol.channel.ChannelState#apply} turns events into the next state, and
 * {@link lnhub.protocol.channel.fsm.Channel#decide} turns a command into events and effects.
 * No clock, randomness, I/O or Akka: what they would give is in {@link lnhub.protocol.channel.Context}.
 *
 * <p>Each package uses only those before it: {@code commitment}, {@code limits}, this one, {@code enforcement},
 * {@code forwarding}, {@code opening}, {@code closing}, {@code fsm}.
 *
 * <p>Every message that binds us is an {@link lnhub.protocol.channel.Effect.Binding}, and only a
 * {@link lnhub.protocol.channel.Decision.Recorded} can carry one: durable before binding, by type.
 */
package lnhub.protocol.channel;
