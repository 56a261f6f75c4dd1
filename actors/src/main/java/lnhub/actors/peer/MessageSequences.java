package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * The sequence numbers of the messages between one connection and each of its channels. Akka may drop a message
 * between processes, and a channel must not go on after a gap. So both ends number what they send, and the connection
 * compares the totals with each channel from time to time, which also finds a lost last message. After a loss the
 * connection is closed, and {@code channel_reestablish} repairs the state. The channel's end is {@code PeerLink}.
 */
final class MessageSequences {
    /**
     * Every Nth audit includes the channels without traffic. Such a channel may have sent a message that was lost, or
     * have switched to an older connection of which it learned late.
     */
    private static final int FULL_AUDIT_EVERY = 10;

    private static final class Sequence {
        private Optional<ActorRef<ChannelCommand>> channel = Optional.empty();
        private long toChannel;
        private long fromChannel;
        private long toChannelAtLastAudit;
        private long fromChannelAtLastWarning;
        /** The sum of both directions in the channel's last answer to an audit. */
        private long confirmed;
    }

    private final Map<ChannelRef, Sequence> sequences = new HashMap<>();
    /** Channels that have just started: they may not know of this connection, while the peer waits for them. */
    private final Set<ChannelRef> started = new HashSet<>();
    /** The peer's last {@code error} for each channel. It travels without a number, so audits repeat it. */
    private final Map<ChannelRef, ChannelCommand.LastError> errors = new HashMap<>();
    /** A peer causes an audit whenever it fills its window, so audits of all its channels are rate limited. */
    private final Allowance wideAudits = new Allowance(30);
    private long audits;

    private Sequence of(ChannelRef ref) {
        return sequences.computeIfAbsent(ref, _ -> new Sequence());
    }

    /** @return the channel's former incarnation, if one has used this connection */
    Optional<ActorRef<ChannelCommand>> register(ChannelRef ref, ActorRef<ChannelCommand> channel) {
        Sequence sequence = of(ref);
        Optional<ActorRef<ChannelCommand>> former = sequence.channel;
        sequence.channel = Optional.of(channel);
        return former;
    }

    /** @return the channel's incarnation, if one has used this connection */
    Optional<ActorRef<ChannelCommand>> remove(ChannelRef ref) {
        started.remove(ref);
        errors.remove(ref);
        return Optional.ofNullable(sequences.remove(ref)).flatMap(sequence -> sequence.channel);
    }

    void channelStarted(ChannelRef ref) {
        started.add(ref);
    }

    /** @return the number for the peer's next message to this channel, from 1 */
    long nextToChannel(ChannelRef ref) {
        return ++of(ref).toChannel;
    }

    /** @return false if an earlier message of the channel was lost */
    boolean acceptFromChannel(ChannelRef ref, long number) {
        return number == ++of(ref).fromChannel;
    }

    /** @return whether the channel has sent anything since the peer's last warning: else this one is no news */
    boolean acceptWarning(ChannelRef ref) {
        Sequence sequence = of(ref);
        boolean isNews = sequence.fromChannel > sequence.fromChannelAtLastWarning;
        sequence.fromChannelAtLastWarning = sequence.fromChannel;
        return isNews;
    }

    /** An {@code error} with a channel id of zeros is for all channels (BOLT 1). */
    void rememberError(ChannelCommand.LastError error, Map<Bytes32, ChannelRef> routes) {
        Stream<ChannelRef> meant = error.channelId().equals(Bytes32.ZEROES) ? routes.values().stream()
                : Stream.ofNullable(routes.get(error.channelId()));
        meant.forEach(ref -> errors.put(ref, error));
    }

    /** Sends channels our total, which they check and answer with theirs. */
    void audit(ActorRef<ConnectionCommand> connection, BiConsumer<ChannelRef, ChannelCommand> tell) {
        BiConsumer<ChannelRef, Long> ask = (ref, sent) -> tell.accept(ref, new ChannelCommand.Count(connection, sent));
        boolean wide = wideAudits.take();
        if (wide) {
            auditUnconfirmed(ask);
            errors.forEach(tell);
        }
        sequences.forEach((ref, sequence) -> {
            if (!wide && sequence.toChannel > sequence.toChannelAtLastAudit) {
                ask.accept(ref, sequence.toChannel);
            }
            sequence.toChannelAtLastAudit = sequence.toChannel;
        });
    }

    /** @param ask is given each channel with unconfirmed traffic, and the number of messages sent to it */
    void auditUnconfirmed(BiConsumer<ChannelRef, Long> ask) {
        boolean full = ++audits % FULL_AUDIT_EVERY == 0;
        sequences.forEach((ref, sequence) -> {
            if (full || sequence.toChannel + sequence.fromChannel != sequence.confirmed) {
                ask.accept(ref, sequence.toChannel);
            }
        });
        started.stream().filter(ref -> !sequences.containsKey(ref)).forEach(ref -> ask.accept(ref, 0L));
        started.clear();
    }

    /** Takes a channel's answer to an audit. @return false if a message of the channel was lost */
    boolean confirm(ConnectionCommand.Counted totals) {
        Sequence sequence = sequences.get(totals.ref());
        if (sequence == null) {
            return true;
        }
        sequence.confirmed = totals.sent() + totals.consumed();
        return sequence.fromChannel == totals.sent();
    }
}
