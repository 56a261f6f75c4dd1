package lnhub.actors.peer;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import lnhub.actors.messages.ChannelCommand;
import lnhub.actors.messages.Entities;
import lnhub.actors.messages.PeerCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ChannelRef;
import lnhub.protocol.wire.UnknownMessage;

/**
 * The connections of this process over which init was exchanged, for anybody to count and to read. Its size is bounded
 * by how many connections the transport admits.
 */
public final class Connections {
    static final int ROOM_FOR_STRANGERS = 5_000;
    /** With more connections than this strangers give way to anybody, well before the transport takes no more. */
    static final int ROOM = 9_000;
    /** The transport takes 10,000, and then hangs up before it can know who comes. */
    private static final int MAX_INCOMING = 9_500;
    private static final int MAX_LEFT_BEHIND = 1_000;
    /** A new one ends the one before, but not at once; and nobody counts what those of a peer with a channel hold. */
    private static final int MAX_OF_ONE_PEER = 8;
    /** An entity that cannot be read ends without an answer. */
    private static final Duration READ_WITHIN = Duration.ofMinutes(1);
    /** At first: a question may have been lost with a process that has died. */
    private static final long ASK_AGAIN_SECONDS = 3;

    private final Predicate<PublicKey> hasOpenChannel;
    private final Executor later;
    private final AtomicLong borrowed = new AtomicLong();
    /** Of all strangers together; a quarter of the queue to another process (cluster.conf). */
    private final Allowance forNoChannel = new Allowance(32_768, 1_000);
    /** The same of peers with channels, whose share no stranger can use up. */
    private final Allowance lastWords = new Allowance(16_384, 100);
    private final AtomicInteger incoming = new AtomicInteger();
    private final AtomicLong last = new AtomicLong();
    private final Map<PeerConnection, Long> numbers = new ConcurrentHashMap<>();
    private final Map<PublicKey, Integer> ofPeer = new ConcurrentHashMap<>();
    /** What long messages of each peer count that no channel has heard yet, over ended connections too. */
    private final Map<PublicKey, Integer> unheard = new ConcurrentHashMap<>();
    /** The channels that ended connections have left such messages to, until they show that they are there. */
    private final Map<ChannelRef, CompletableFuture<Void>> awaited = new ConcurrentHashMap<>();
    private final ConcurrentNavigableMap<Long, Open> open = new ConcurrentSkipListMap<>();
    /** Those of peers that came without a channel, in the order in which they came. */
    private final SequencedSet<PeerConnection> strangers = new LinkedHashSet<>();
    /** Strangers who are gone, while their entities may still wait for the journal. */
    private final AtomicInteger leftBehind = new AtomicInteger();
    private volatile BiConsumer<PublicKey, UnknownMessage> listener = (peer, message) -> { };

    /** @param hasOpenChannel whether a channel with this peer is funded, in whichever process it lives */
    public Connections(Predicate<PublicKey> hasOpenChannel) {
        this(hasOpenChannel, CompletableFuture.delayedExecutor(READ_WITHIN.toSeconds(), TimeUnit.SECONDS));
    }

    /** @param later when a channel has dealt with what waited for it, or has given up on the database and dropped it */
    Connections(Predicate<PublicKey> hasOpenChannel, Executor later) {
        this.hasOpenChannel = hasOpenChannel;
        this.later = later;
    }

    /**
     * A connection.
     *
     * @param number from 1, ascending in the order in which they were opened
     * @param ping how long the last pong took; zero before the first. A busy connection is not pinged
     */
    public record Open(long number, PeerConnection connection, Duration ping) {
    }

    void opened(PeerConnection connection) {
        long number = last.incrementAndGet();
        numbers.put(connection, number);
        count(ofPeer, connection.nodeId(), 1);
        open.put(number, new Open(number, connection, Duration.ZERO));
        if (connection.incoming() && incoming.incrementAndGet() > MAX_INCOMING) {
            makeRoomBeside(connection);
        }
    }

    /** {@link #admits} does not see who still waits for his entity, and lets all stay who have begun a channel. */
    private void makeRoomBeside(PeerConnection comer) {
        after(0).map(Open::connection)
                .filter(other -> other != comer && other.incoming() && other.isOpen() && isStranger(other))
                .findFirst().ifPresent(Connections::giveWay);
    }

    FlowControl flowControl(PeerConnection connection) {
        return new FlowControl(() -> hasOpenChannel.test(connection.nodeId()), borrowed, forNoChannel,
                more -> count(unheard, connection.nodeId(), more));
    }

    Allowance lastWords() {
        return lastWords;
    }

    /** @param ping from our ping to the peer's pong (BOLT 1) */
    void pinged(PeerConnection connection, Duration ping) {
        Long number = numbers.get(connection);
        if (number != null) {
            open.computeIfPresent(number, (same, was) -> new Open(number, connection, ping));
        }
    }

    /**
     * Whether a peer that has come may stay. When there is no room left the stranger that has been here for longest
     * goes: whoever wants a channel opens it at once, and whoever only fills the room cannot keep others out.
     *
     * @param hasChannel of any kind: then it stays in any case
     */
    boolean admits(PeerConnection peer, boolean hasChannel) {
        boolean isNew = !hasChannel && !peer.isWanted();
        PeerConnection leaving = null;
        synchronized (strangers) {
            beginWithAStranger();
            if (size() > ROOM || isNew && strangers.size() >= ROOM_FOR_STRANGERS) {
                if (strangers.isEmpty()) {
                    return !isNew;
                }
                leaving = strangers.removeFirst();
            }
            if (isNew) {
                strangers.add(peer);
            }
        }
        giveWay(leaving);
        return true;
    }

    private void beginWithAStranger() {
        while (!strangers.isEmpty() && !isStranger(strangers.getFirst())) {
            strangers.removeFirst(); // it has opened a channel since
        }
    }

    private static void giveWay(PeerConnection leaving) {
        if (leaving != null) {
            leaving.close("others need the room");
        }
    }

    /**
     * Unless it has an open one it makes room as all strangers do: its channel may have cost it nothing. Whether that
     * was its last a connection cannot tell: it may be told the id of a channel that has left it already.
     */
    void channelEnded(PeerConnection peer) {
        PeerConnection leaving = null;
        synchronized (strangers) {
            if (!peer.isWanted() && strangers.add(peer) && isStranger(peer)) {
                // As if it came now: else each channel that is given up would make the room wider.
                beginWithAStranger();
                leaving = strangers.size() > ROOM_FOR_STRANGERS ? strangers.removeFirst() : null;
            }
        }
        giveWay(leaving);
        peer.mayBeStrangerAgain(); // those that are left may never be funded
    }

    /**
     * Its entity is read and told all the same, and handshakes can be faster: it counts until that has answered.
     *
     * @param unanswered whether something that the peer has said may still be on the way to its entity
     */
    void left(PublicKey peer, Entities entities, boolean unanswered) {
        if (!hasOpenChannel.test(peer)) {
            untilAnswered(peer, entities, leftBehind::addAndGet);
        } else if (unanswered) {
            untilAnswered(peer, entities, more -> count(ofPeer, peer, more));
        }
    }

    private static void untilAnswered(PublicKey peer, Entities entities, IntConsumer count) {
        count.accept(1);
        entities.peer(peer).<PeerCommand.Status>ask(PeerCommand.Query::new, READ_WITHIN)
                .whenComplete((status, failure) -> count.accept(-1));
    }

    private static int count(Map<PublicKey, Integer> counts, PublicKey peer, int more) {
        return Objects.requireNonNullElse(more == 0 ? counts.get(peer)
                : counts.merge(peer, more, (before, added) -> before + added == 0 ? null : before + added), 0);
    }

    boolean hasOpenChannel(PublicKey peer) {
        return hasOpenChannel.test(peer);
    }

    /** Whether the operator has not asked for it, and it has no open channel. */
    boolean isStranger(PeerConnection peer) {
        return !peer.isWanted() && !hasOpenChannel.test(peer.nodeId());
    }

    /** Also whoever has not said init: only then does a connection of a peer end its other ones. */
    boolean mayBeStranger(PeerConnection peer) {
        return isStranger(peer) || peer.incoming() && !numbers.containsKey(peer);
    }

    /** Why no entity is to be woken for this one now, if so. */
    Optional<String> refusal(PeerConnection peer) {
        if (ofPeer.getOrDefault(peer.nodeId(), 0) >= MAX_OF_ONE_PEER && peer.incoming() && !isStranger(peer)) {
            return Optional.of("too many of your connections have not ended yet");
        }
        return leftBehind.get() >= MAX_LEFT_BEHIND && isStranger(peer)
                ? Optional.of("too many nodes without a channel come and go") : Optional.empty();
    }

    /** What it has said to channels outlasts it, and none of them tells it any more when that is dealt with. */
    void closed(PeerConnection connection, FlowControl flow, Entities entities) {
        long owed = flow.close();
        int length = flow.sizeUnits();
        PublicKey peer = connection.nodeId();
        CompletableFuture<Void> heard = CompletableFuture.allOf(flow.channelsWithLargeMessages()
                .map(ref -> heardBy(ref, entities)).toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> count(unheard, peer, -length));
        if (owed > 0) {
            heard.thenRunAsync(() -> borrowed.addAndGet(-owed), later);
        }
        closed(connection);
    }

    /** However long it takes: for a shard that waits for the database, sharding keeps messages of any length. */
    private CompletableFuture<Void> heardBy(ChannelRef ref, Entities entities) {
        CompletableFuture<Void> fresh = new CompletableFuture<>();
        CompletableFuture<Void> heard = awaited.computeIfAbsent(ref, none -> fresh);
        if (heard == fresh) {
            ask(ref, entities, ASK_AGAIN_SECONDS, heard);
        }
        return heard;
    }

    private void ask(ChannelRef ref, Entities entities, long againSeconds, CompletableFuture<Void> heard) {
        if (!heard.isDone()) {
            entities.channel(ref).<ChannelCommand.Snapshot>ask(ChannelCommand.Query::new, READ_WITHIN)
                    .thenRun(() -> isThere(ref));
            CompletableFuture.delayedExecutor(againSeconds, TimeUnit.SECONDS)
                    .execute(() -> ask(ref, entities, Math.min(2 * againSeconds, READ_WITHIN.toSeconds()), heard));
        }
    }

    /** A channel has answered, or speaks over a new connection: nothing waits for it in sharding any more. */
    void isThere(ChannelRef ref) {
        Optional.ofNullable(awaited.remove(ref)).ifPresent(heard -> heard.complete(null));
    }

    void closed(PeerConnection connection) {
        synchronized (strangers) {
            strangers.remove(connection);
        }
        Long number = numbers.remove(connection);
        if (number != null) {
            count(ofPeer, connection.nodeId(), -1);
            open.remove(number);
            if (connection.incoming()) {
                incoming.decrementAndGet();
            }
        }
    }

    /** In place of whoever listened before. Told on the connection's thread, which waits: not to block. */
    void listen(BiConsumer<PublicKey, UnknownMessage> next) {
        listener = next;
    }

    /** A peer has sent what this node does not know. */
    void heard(PeerConnection connection, UnknownMessage message) {
        listener.accept(connection.nodeId(), message);
    }

    /** The last one that was opened to this peer, or by it. */
    Optional<PeerConnection> to(PublicKey peer) {
        return open.descendingMap().values().stream().map(Open::connection)
                .filter(connection -> connection.nodeId().equals(peer)).findFirst();
    }

    public int size() {
        return numbers.size();
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }

    /** Those that were opened after the one with this number, in order. @param number 0: all */
    public Stream<Open> after(long number) {
        return open.tailMap(number, false).values().stream();
    }
}
