package lnhub.actors.peer;

import akka.actor.typed.ActorRef;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import lnhub.actors.messages.ChannelCommand;
import lnhub.protocol.wire.Ping;

/** Whether a peer is still there: what it says tells, and who says nothing is asked (BOLT 1, "ping and pong"). */
final class Presence {
    /**
     * So many heartbeats long a peer may read nothing of what waits for it: that stays in our memory, with gossip that
     * is long out of date, and to say something meanwhile costs the peer nothing.
     */
    private static final int UNREAD_AT_MOST = 10;
    /** A pong may come behind much gossip. */
    private static final int UNANSWERED_AT_MOST = 10;

    private final PeerConnection peer;
    private final Connections connections;
    /** Channels that wait for the answer to the one ping that is under way. */
    private final Set<ActorRef<ChannelCommand>> asking = new HashSet<>();
    /** Those that have asked since it was sent: its answer may have stalled for any time, and tells them nothing. */
    private final Set<ActorRef<ChannelCommand>> askingNext = new HashSet<>();
    private boolean awaitingPong;
    /** For how many heartbeats channels have waited for it. */
    private int unanswered;
    private long pingedAt;
    private boolean heard;
    private int unread;
    /** What it had been sent in all at the last heartbeat. */
    private long sentBefore;

    Presence(PeerConnection peer, Connections connections) {
        this.peer = peer;
        this.connections = connections;
    }

    /** The peer has said something; or what it has said while nobody listened, its pong perhaps, is only heard now. */
    void heard() {
        heard = true;
    }

    /** @param answer told each channel that has asked before the ping was sent */
    void pong(Consumer<ActorRef<ChannelCommand>> answer) {
        if (awaitingPong) {
            connections.pinged(peer, Duration.ofNanos(System.nanoTime() - pingedAt));
        }
        awaitingPong = false;
        unanswered = 0;
        asking.forEach(answer);
        asking.clear();
        if (!askingNext.isEmpty()) {
            ping();
        }
    }

    /** At each heartbeat: asks a peer that has said nothing since the last one. @return why it is given up, if it is */
    Optional<String> gone(boolean listening) {
        long sent = peer.bytesSent();
        unread = peer.unflushedBytes() > 0 && sent == sentBefore ? unread + 1 : 0;
        sentBefore = sent;
        boolean silent = !heard;
        heard = false;
        unanswered += asking.isEmpty() && askingNext.isEmpty() ? 0 : 1;
        if (silent && awaitingPong && listening || unanswered > UNANSWERED_AT_MOST) {
            return Optional.of("the peer does not answer pings");
        }
        if (silent && !awaitingPong) {
            ping();
        }
        return unread > UNREAD_AT_MOST ? Optional.of("the peer reads nothing") : Optional.empty();
    }

    /** @return whether the peer is asked now, and has time until the next heartbeat */
    boolean ask(ActorRef<ChannelCommand> channel) {
        boolean first = !awaitingPong;
        if (!asking.contains(channel)) {
            askingNext.add(channel);
        }
        if (first) {
            heard = false;
            ping();
        }
        return first;
    }

    private void ping() {
        asking.addAll(askingNext);
        askingNext.clear();
        awaitingPong = true;
        pingedAt = System.nanoTime();
        peer.send(new Ping(1, 0));
    }
}
