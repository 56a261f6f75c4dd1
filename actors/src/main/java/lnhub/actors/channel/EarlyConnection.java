package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.channel.ChannelState;
import lnhub.protocol.channel.Live;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.ChannelReestablish;
import lnhub.protocol.wire.MessageCodec;

/**
 * A connection that a channel does not use yet, and what the peer has said over it. A peer sends channel_reestablish
 * unasked, so that may have stalled on a connection that it has long given up; and old numbers would vouch for a
 * database that has lost its last records. Whoever answers a ping that was sent after the channel was read from the
 * journal has had no other connection meanwhile.
 */
final class EarlyConnection {
    /** An honest peer says no more before it hears ours: channel_reestablish and channel_ready. */
    private static final int UNASKED = 2;
    /** Who withholds his pong would else have all his credit kept for minutes, as often as he likes. */
    private static final int MOST_SAID = 16;
    /** Of all that together, on the wire: the first messages count against no credit, however long they are. */
    private static final int MOST_BYTES = 4_096;
    private static final long ASK_AGAIN_MS = 3_000;

    private final ChannelRef ref;
    private final ActorRef<ChannelCommand> self;
    private final ChannelCommand.PeerConnected connected;
    private final List<ChannelCommand> said = new ArrayList<>();
    private final InstantSource clock;
    private long askedAtMs;
    private long bytes;
    private boolean answered;

    EarlyConnection(ChannelRef ref, ActorRef<ChannelCommand> self, ChannelCommand.PeerConnected connected,
            InstantSource clock) {
        this.clock = clock;
        this.ref = ref;
        this.self = self;
        this.connected = connected;
        ask();
    }

    private void ask() {
        askedAtMs = clock.millis();
        connection().tell(new ConnectionCommand.AskPeer(self));
    }

    /** Between processes the question or its answer may get lost. */
    void askAgain() {
        if (!answered && Math.abs(clock.millis() - askedAtMs) >= ASK_AGAIN_MS) {
            ask();
        }
    }

    /**
     * Zeros, and numbers that are ahead of ours, vouch for nothing and mean the same however long they have stalled.
     * Core Lightning hangs up behind them, and answers no ping, while it has an error for one of its channels.
     */
    private static boolean needsNoAnswer(ChannelState state, ChannelCommand.FromPeer from) {
        return from.number() == 1 && from.message() instanceof ChannelReestablish theirs && state instanceof Live live
                && (theirs.nextCommitmentNumber() == 0
                        || theirs.nextRevocationNumber() > live.funded().commitments().localNumber());
    }

    void answered() {
        answered = true;
    }

    boolean isAnswered() {
        return answered;
    }

    ChannelCommand.PeerConnected connected() {
        return connected;
    }

    ActorRef<ConnectionCommand> connection() {
        return connected.connection();
    }

    /** @return whether no answer is waited for any more */
    boolean keep(ChannelCommand.FromPeer message, ChannelState state) {
        bytes += MessageCodec.encode(message.message()).length;
        if (needsNoAnswer(state, message)) {
            said.removeIf(ChannelCommand.Count.class::isInstance); // it would come behind what it has not counted
        }
        if (said.size() < MOST_SAID && bytes <= MOST_BYTES) {
            // An error that has overtaken them must not publish what they show to be revoked.
            said.add(needsNoAnswer(state, message) ? 0 : said.size(), message);
        } else {
            connection().tell(new ConnectionCommand.Close("the peer says too much before channel_reestablish"));
        }
        answered |= needsNoAnswer(state, message);
        return answered;
    }

    /** It is believed only behind the peer's numbers. No credit bounds errors, so one of them waits. */
    void keepError(ChannelCommand.Tell error) {
        said.removeIf(ChannelCommand.Tell.class::isInstance);
        said.add(error);
    }

    /** The answer may lie behind the numbers of all the peer's channels: the connection must read on. */
    void keep(ChannelCommand.Count count) {
        said.removeIf(ChannelCommand.Count.class::isInstance);
        said.add(count);
        if (!answered) {
            connection().tell(new ConnectionCommand.Consumed(ref, Math.min(count.sent(), UNASKED)));
        }
    }

    List<ChannelCommand> said() {
        return said;
    }

    /** What is heard though the connection came to nothing: a peer may hang up behind its error. */
    List<ChannelCommand> error() {
        return said.stream().filter(ChannelCommand.Tell.class::isInstance).toList();
    }
}
