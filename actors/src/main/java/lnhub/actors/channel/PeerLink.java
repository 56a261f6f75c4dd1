package lnhub.actors.channel;

import akka.actor.typed.ActorRef;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.CommitmentSigned;
import lnhub.protocol.wire.Message;
import lnhub.protocol.wire.RevokeAndAck;
import lnhub.protocol.wire.SpliceMessage;
import lnhub.protocol.wire.UpdateMessage;

/**
 * A channel's end of the way to its peer and back, while there is a connection. Both ends count: when something was
 * lost between processes the connection is given up, and the next one lets both sides compare what they have
 * (BOLT 2, "Message Retransmission").
 */
final class PeerLink {
    /** Messages dealt with between two words to the connection. */
    private static final int CREDIT = 32;
    /** Phones fall asleep soon after their invoice was copied to the app that pays it. */
    private static final long LATELY_MS = 10_000;
    private static final long JUST_NOW_MS = 1_000;
    private static final String LOST = "messages of a channel were lost inside this node";

    private final ChannelRef ref;
    private final ActorRef<ChannelCommand> self;
    private final InstantSource clock;
    private Optional<ActorRef<ConnectionCommand>> connection = Optional.empty();
    private long received;
    /** Something of the peer's may be missing: nothing behind it is heard, though the numbers may fit again. */
    private boolean gap;
    /** Why the connection was told to end. That has no number, and may be lost like any message. */
    private Optional<String> hungUp = Optional.empty();
    private long sent;
    private boolean gathering;
    /** A revocation and the updates behind it: no more than the channel has slots. */
    private final List<Message> held = new ArrayList<>();
    private long heardAtMs;
    private int ended;

    PeerLink(ChannelRef ref, ActorRef<ChannelCommand> self, InstantSource clock) {
        this.ref = ref;
        this.self = self;
        this.clock = clock;
    }

    /** Nothing was sent over it to this channel yet. */
    void connected(ActorRef<ConnectionCommand> to) {
        connection = Optional.of(to);
        received = 0;
        gap = false;
        hungUp = Optional.empty();
        sent = 0;
        held.clear();
        heard();
        to.tell(new ConnectionCommand.Speaks(ref, self));
    }

    void heard() {
        heardAtMs = clock.millis();
    }

    /** Whether the peer is connected, and may have gone without a word. @param justNow whether it must be heard anew */
    boolean isSilent(boolean justNow) {
        // A time to come is of a clock that was ahead.
        return connection.isPresent() && Math.abs(clock.millis() - heardAtMs) >= (justNow ? JUST_NOW_MS : LATELY_MS);
    }

    void disconnected() {
        connection = Optional.empty();
        ended++;
    }

    /** How many connections have. */
    int ended() {
        return ended;
    }

    Optional<ActorRef<ConnectionCommand>> connection() {
        return connection;
    }

    boolean isCurrent(ActorRef<ConnectionCommand> from) {
        return connection.map(from::equals).orElse(false);
    }

    /**
     * While we gather updates for our next signature, our revocation waits for it. A peer cannot sign again without
     * that, so it gathers as well, and we verify half as many HTLC signatures. To the peer it is a slow network.
     */
    void gathering(boolean now) {
        gathering = now;
        if (!now) {
            release();
        }
    }

    void send(Message message) {
        if (gathering && (message instanceof RevokeAndAck || message instanceof UpdateMessage && !held.isEmpty())) {
            held.add(message);
        } else {
            release();
            transmit(message);
        }
    }

    private void release() {
        held.forEach(this::transmit);
        held.clear();
    }

    private void transmit(Message message) {
        connection.ifPresent(to -> to.tell(new ConnectionCommand.FromChannel(ref, ++sent, message)));
    }

    void tell(ConnectionCommand message) {
        connection.ifPresent(to -> to.tell(message));
    }

    /**
     * Lets the connection read on: no more of the peer's messages can wait here than the connection allows.
     *
     * @return whether the message may be heard; else the connection is given up
     */
    boolean received(ChannelCommand.FromPeer from) {
        heard();
        boolean counted = from.number() != ChannelCommand.FromPeer.UNCOUNTED;
        gap |= counted ? from.number() != received + 1 : changesCommitments(from.message());
        if (gap) {
            close(LOST);
            return false;
        }
        if (counted && ++received % CREDIT == 0) {
            tell(new ConnectionCommand.Consumed(ref, received));
        }
        return true;
    }

    /** Of these none may be missing: a revocation that is recorded before a signature makes that wrong for good. */
    private static boolean changesCommitments(Message message) {
        return message instanceof UpdateMessage || message instanceof CommitmentSigned
                || message instanceof RevokeAndAck
                || message instanceof SpliceMessage;
    }

    /** It was replaced, or this channel was never told of it, which may be lost: over a new one all is said again. */
    void refuse(ActorRef<ConnectionCommand> unknown) {
        unknown.tell(new ConnectionCommand.Close("a channel does not know the connection"));
    }

    /** From the current connection. */
    void count(ChannelCommand.Count count) {
        if (hungUp.isPresent() || count.sent() != received) {
            close(hungUp.orElse(LOST));
        } else {
            tellCounts();
        }
    }

    /** The connection ends if it has not got all that was sent. */
    void tellCounts() {
        release();
        tell(new ConnectionCommand.Counted(ref, sent, received));
    }

    /** Nothing is left to say, and the connection outlives that. */
    void leave() {
        tell(new ConnectionCommand.Leaves(ref));
        connection = Optional.empty();
    }

    void close(String why) {
        release();
        hungUp = Optional.of(why);
        tell(new ConnectionCommand.Close(why));
    }

    /**
     * This incarnation ends, perhaps not knowing whether its last write happened. What the peer was told last may be
     * more or less than the next one finds in the journal: a new connection lets both compare (channel_reestablish).
     */
    void drop() {
        held.clear();
        close("a channel restarts");
        connection = Optional.empty();
    }
}
