package lnhub.actors.wakeup;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.Bytes32;
import lnhub.protocol.units.ChannelRef;

/**
 * Who wakes up when, after a start or when another process has died: a few channels at a time, first those that have
 * forwarded something lately, or that somebody wants something of. If thousands woke up at once each would wait for
 * all. Busy ones wait only for their like, and the others for them.
 *
 * <p>Every channel is loaded, and none is passivated. Loading on demand would save little: a new host must append to
 * each channel to fence the old one, and so must each new connection.
 */
public final class WakingOrder {
    private static final int AT_ONCE = 32;
    /**
     * Places that waiting channels have whoever else is there, and waiting peers too: strangers can have any number of
     * new channels hurried, and make their own turns last.
     */
    private static final int AT_LEAST = 8;
    /** Whoever has not come so far by then, since the chain does not answer, say, goes on beside the next ones. */
    private static final long TURN_SECONDS = 10;
    /** Sharding finds them by and by, and busy ones may be among the last: when none has come for so long, all have. */
    private static final long ALL_THERE_MS = 500;
    /** After ten seconds the others are not waited for any more: whoever opens channels with us now comes, too. */
    private static final int MOST_LOOKS = 20;
    /** Strangers may connect as fast as they are introduced, for days: after so many peers a channel wakes up. */
    private static final int PEERS_IN_A_ROW = 8;

    private final Executor endOfTurn;
    private final Executor allThere;
    private final Map<ChannelRef, Runnable> first = new LinkedHashMap<>();
    private final SequencedMap<ChannelRef, Runnable> others = new LinkedHashMap<>();
    /** Connections whose peers' channels have not heard of them: these come in between, else we dial those peers. */
    private final Map<ChannelRef, Runnable> peers = new LinkedHashMap<>();
    /** Whose turn it is, and which one. */
    private final Map<ChannelRef, Long> waking = new HashMap<>();
    /** Those of them that were not hurried. */
    private final Set<ChannelRef> channelsInTurn = new HashSet<>();
    private final Set<ChannelRef> peersInTurn = new HashSet<>();
    /** The peers that wait for no turn, by {@link ChannelRef#peerMark}. */
    private final BitSet wantedPeers = new BitSet();
    private long turns;
    private Set<ChannelRef> busy = Set.of();
    private Set<ChannelRef> awake = Set.of();
    /** Whether one has come since it was looked last, and how often it is looked again. */
    private boolean comes;
    private int looks;
    private int peersInARow;
    private boolean othersHeld;

    public WakingOrder() {
        this(CompletableFuture.delayedExecutor(TURN_SECONDS, TimeUnit.SECONDS),
                CompletableFuture.delayedExecutor(ALL_THERE_MS, TimeUnit.MILLISECONDS));
    }

    /** @param endOfTurn runs what it is given later. @param allThere does so sooner */
    public WakingOrder(Executor endOfTurn, Executor allThere) {
        this.endOfTurn = endOfTurn;
        this.allThere = allThere;
    }

    /** @param channels that have forwarded something lately */
    public void busy(Set<ChannelRef> channels) {
        synchronized (this) {
            busy = Set.copyOf(channels);
            wantedPeers.clear();
            busy.forEach(ref -> wantedPeers.set(ref.peerMark()));
        }
    }

    /** @param channels that may have a deadline or a debt: they are the first of the others */
    synchronized void awake(Set<ChannelRef> channels) {
        awake = channels;
    }

    synchronized Set<ChannelRef> busy() {
        return busy;
    }

    /** Meanwhile only busy channels and their peers have a turn, and channels that somebody waits for. */
    public void holdOthers(boolean held) {
        synchronized (this) {
            othersHeld = held;
            busy(busy); // forgets who was let in meanwhile
        }
        next();
    }

    /** Whether a peer waits for the busy channels. @param peerMark see {@link ChannelRef#peerMark} */
    synchronized boolean holds(int peerMark) {
        return othersHeld && !wantedPeers.get(peerMark);
    }

    synchronized boolean mayPeersWait() {
        return othersHeld || !isOver() || !peers.isEmpty();
    }

    /** The peers of these channels wait for no turn, until it is said anew who is busy. */
    void letPeersIn(List<ChannelRef> channels) {
        List<Runnable> introduced = new ArrayList<>();
        synchronized (this) {
            channels.forEach(ref -> wantedPeers.set(ref.peerMark()));
            peers.keySet().stream().filter(turn -> wantedPeers.get(turn.peerMark())).toList()
                    .forEach(turn -> introduced.add(peers.remove(turn)));
        }
        introduced.forEach(Runnable::run);
    }

    /** @param wake run once, by any thread, when its turn has come */
    public void enter(ChannelRef ref, Runnable wake) {
        boolean look;
        synchronized (this) {
            look = isOver() && looks == 0;
            looks = look ? MOST_LOOKS : looks;
            if (awake.contains(ref) && !busy.contains(ref)) {
                others.putFirst(ref, wake);
            } else {
                (busy.contains(ref) ? first : others).put(ref, wake);
            }
            comes = true;
        }
        if (look) {
            allThere.execute(this::look);
        }
        next();
    }

    /**
     * A peer has connected. After a start thousands do at once, and each is read from the journal and tells its
     * channels: who has no busy one waits for those.
     *
     * @param introduce run once, by any thread, when its turn has come
     * @return what to run when that is done, or the connection has ended
     */
    public Runnable connected(PublicKey peer, Runnable introduce) {
        ChannelRef turn;
        boolean waits;
        synchronized (this) {
            turn = ChannelRef.with(peer.toArray(),
                    Bytes32.wrap(ByteBuffer.allocate(Bytes32.SIZE).putLong(++turns).array()));
            waits = (othersHeld || !isOver()) && !wantedPeers.get(turn.peerMark());
            if (waits) {
                peers.put(turn, introduce);
            }
        }
        if (waits) {
            next();
        } else {
            introduce.run();
        }
        return () -> done(turn);
    }

    /** Somebody waits for what it has to say: it wakes up now. */
    public void hurry(ChannelRef ref) {
        Runnable wake;
        synchronized (this) {
            wake = first.containsKey(ref) ? first.remove(ref) : others.remove(ref);
            if (wake != null) {
                begin(ref);
            }
        }
        if (wake != null) {
            wake.run();
        }
    }

    private void begin(ChannelRef ref) {
        long turn = ++turns;
        waking.put(ref, turn);
        endOfTurn.execute(() -> end(ref, turn));
    }

    /** It may have left and come back since, and wait for another one. */
    private void end(ChannelRef ref, long turn) {
        boolean was;
        synchronized (this) {
            was = waking.remove(ref, turn);
        }
        if (was) {
            next();
        }
    }

    /** It is awake, or will not be. */
    public void done(ChannelRef ref) {
        synchronized (this) {
            first.remove(ref);
            peers.remove(ref);
            others.remove(ref);
            waking.remove(ref);
        }
        next();
    }

    /** Whether none waits for its turn. */
    public synchronized boolean isOver() {
        return first.isEmpty() && others.isEmpty();
    }

    /** Whether none waits for its turn, nor has it. */
    public synchronized boolean areAllAwake() {
        return isOver() && waking.isEmpty();
    }

    private void look() {
        boolean again;
        synchronized (this) {
            again = comes && looks > 1;
            comes = false;
            looks = again ? looks - 1 : 0;
        }
        if (again) {
            allThere.execute(this::look);
        } else {
            next();
        }
    }

    private void next() {
        List<Runnable> woken = new ArrayList<>();
        synchronized (this) {
            channelsInTurn.retainAll(waking.keySet());
            peersInTurn.retainAll(waking.keySet());
            for (Map<ChannelRef, Runnable> queue = whoseTurn(); !queue.isEmpty(); queue = whoseTurn()) {
                ChannelRef ref = queue.keySet().iterator().next();
                woken.add(queue.remove(ref));
                (queue == peers ? peersInTurn : channelsInTurn).add(ref);
                begin(ref);
            }
        }
        woken.forEach(Runnable::run);
    }

    /** @return the queue whose first may begin now; else an empty one */
    private Map<ChannelRef, Runnable> whoseTurn() {
        if (!first.isEmpty()) {
            // Those that came before it was known who is busy take no place of theirs.
            return hasPlace(channelsInTurn, 2 * AT_ONCE) ? first : Map.of();
        }
        boolean peer = !peers.isEmpty() && hasPlace(peersInTurn, AT_ONCE);
        boolean channel = !others.isEmpty() && hasPlace(channelsInTurn, AT_ONCE);
        if (!peer && !channel || mayMoreCome() || othersHeld || waking.keySet().stream().anyMatch(busy::contains)) {
            return Map.of();
        }
        peersInARow = peer && (!channel || peersInARow < PEERS_IN_A_ROW) ? peersInARow + 1 : 0;
        return peersInARow > 0 ? peers : others;
    }

    private boolean hasPlace(Set<ChannelRef> itsLike, int places) {
        return waking.size() < places || itsLike.size() < AT_LEAST;
    }

    /** Where there are many: whoever wakes up now keeps the processor from finding the others. */
    private boolean mayMoreCome() {
        return looks > 0 && first.size() + others.size() > AT_ONCE;
    }
}
