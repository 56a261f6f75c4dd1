package lnhub.actors.gossip;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.wire.ChannelAnnouncement;
import lnhub.protocol.wire.GossipMessage;
import lnhub.protocol.wire.GossipTimestampFilter;
import lnhub.protocol.wire.ReplyChannelRange;
import lnhub.protocol.wire.ReplyShortChannelIdsEnd;
import lnhub.protocol.wire.TlvStream;
import lnhub.routing.gossip.GossipFilter;
import lnhub.routing.gossip.ListedChannel;
import lnhub.routing.gossip.NetworkView;
import lnhub.routing.gossip.SyncState;

/** Asks peers, a few at a time, for the channels that we lack (BOLT 7, "Query Messages"). */
final class PeerSyncs {
    /** Channels waiting for the chain beyond which no more are asked for. */
    private static final int MAX_LOOKUPS = 1_000;

    /** So many timeouts is all the time that one synchronisation gets: a slow peer must not keep others from theirs. */
    private static final int MAX_TIMEOUTS = 20;
    /**
     * Nothing shows that we lack a node's announcement, and not every peer tells timestamps. So each look for what we
     * have missed asks for one part in so many of all channels, whatever we know of them.
     */
    static final int PARTS = 24;

    private final GossipServices services;
    private final Partners partners;
    private final Supplier<NetworkView> view;
    private final SequencedSet<GossipPeer> queued = new LinkedHashSet<>();
    private final Set<GossipPeer> active = new LinkedHashSet<>();
    private final SyncProgress progress = new SyncProgress();
    private long resyncedMs;
    private int resyncs;
    private int blockHeight = -1;

    PeerSyncs(GossipServices services, Supplier<NetworkView> view) {
        this.services = services;
        this.partners = new Partners(services.nodeId());
        this.view = view;
        this.resyncedMs = services.clock().millis();
    }

    /** Nothing is asked for before the height is known: no channel could be judged. */
    void blockHeight(int height) {
        blockHeight = height;
        next();
    }

    /** Whether peers have told us of the network. The chain may still be asked about some of it. */
    boolean haveTold() {
        return progress.isComplete(view.get().graph().channelCount());
    }

    /** Without a filter a peer relays nothing; one without gossip_queries is not worth listening to. */
    void connected(GossipPeer peer) {
        peer.partner = isPartner(peer);
        long since = Math.max(services.nowSeconds() - ListedChannel.RELAYED_SECONDS, 0);
        GossipFilter all = new GossipFilter(since, 0xFFFF_FFFFL);
        GossipFilter filter = peer.queries ? all : GossipFilter.NOTHING;
        send(peer, new GossipTimestampFilter(services.chainHash(), filter.firstTimestamp(), filter.timestampRange(),
                TlvStream.EMPTY));
        if (peer.queries) {
            queued.add(peer);
            next();
        }
    }

    /** This is in the graph. After a start a channel of ours is only when its peer is connected already. */
    void announced(List<GossipMessage> news, Collection<GossipPeer> peers) {
        Set<PublicKey> ends = new HashSet<>();
        for (GossipMessage message : news) {
            if (message instanceof ChannelAnnouncement m
                    && (m.nodeId1().equals(services.nodeId()) || m.nodeId2().equals(services.nodeId()))) {
                ends.addAll(List.of(m.nodeId1(), m.nodeId2()));
            }
        }
        if (!ends.isEmpty()) {
            peers.stream().filter(peer -> !peer.partner && ends.contains(peer.nodeId))
                    .forEach(peer -> peer.partner = isPartner(peer));
        }
    }

    /** What it said we lack goes with its turn: its connection may last a while yet, and the next one is asked now. */
    void forget(GossipPeer peer) {
        peer.sync = new SyncState.Idle();
        queued.remove(peer);
        progress.ended(peer);
        if (active.remove(peer)) {
            next();
        }
    }

    /** @return what was wrong with the reply, if anything was */
    Optional<String> receive(GossipPeer peer, ReplyChannelRange reply) {
        NetworkView known = view.get();
        long nowSeconds = services.nowSeconds();
        if (peer.sync instanceof SyncState.AwaitingRange) {
            peer.listed += reply.encodedShortIds().length() / Long.BYTES;
        }
        return isLate(peer) ? Optional.empty() : go(peer, peer.sync.receive(reply, listed ->
                listed.isNewsTo(known, nowSeconds) || listed.id().blockHeight() % PARTS == peer.askedPart
                        && known.graph().channel(listed.id()).isPresent()));
    }

    /** Whether what it answers is what we have given up. */
    boolean isLate(GossipPeer peer) {
        return peer.late && peer.sync instanceof SyncState.Idle;
    }

    boolean expectsEnd(GossipPeer peer) {
        return peer.sync instanceof SyncState.AwaitingChannels && peer.heldEnd.isEmpty();
    }

    /** The end of a batch, all of which has been judged. The next one waits until the chain keeps up. */
    Optional<String> receive(GossipPeer peer, ReplyShortChannelIdsEnd end, int lookups) {
        if (isLate(peer)) {
            return Optional.empty();
        }
        if (lookups > MAX_LOOKUPS) {
            peer.heldEnd = Optional.of(end);
            return Optional.empty();
        }
        return go(peer, peer.sync.receive(end));
    }

    /** Goes on where it had to wait for the chain. */
    void resume(ToIntFunction<GossipPeer> lookups) {
        for (GossipPeer peer : List.copyOf(active)) {
            if (lookups.applyAsInt(peer) <= MAX_LOOKUPS) {
                peer.heldEnd.ifPresent(end -> {
                    peer.heldEnd = Optional.empty();
                    go(peer, peer.sync.receive(end));
                });
            }
        }
    }

    /** Gives up on peers that do not answer, and looks now and then for what we have missed. */
    void tick(Collection<GossipPeer> peers) {
        peers.forEach(peer -> peer.partner = isPartner(peer));
        long now = services.clock().millis();
        // Times to come are of a clock that was ahead: they are not waited for.
        if (Math.abs(now - resyncedMs) >= services.limits().resync().toMillis()) {
            resyncedMs = now;
            peers.stream().filter(peer -> peer.queries && !peer.closing && !active.contains(peer))
                    .filter(peer -> !queued.contains(peer)) // or whoever keeps coming anew would get every look
                    .min(forTheNextLook())
                    .ifPresent(peer -> {
                        // Each day begins one further, or with two peers a part would always fall to the same.
                        peer.askedPart = (resyncs + resyncs / PARTS) % PARTS;
                        resyncs++;
                        queued.add(peer);
                    });
        }
        queued.stream().filter(peer -> !isStranger(peer)).toList().reversed().forEach(queued::addFirst);
        // To be nodes of the graph costs strangers next to nothing.
        queued.stream().filter(peer -> peer.partner).toList().reversed().forEach(queued::addFirst);
        long timeoutMs = services.limits().syncTimeout().toMillis();
        for (GossipPeer peer : List.copyOf(active)) {
            boolean silent = !hasAnswered(peer) && Math.abs(now - peer.syncedAtMs) >= timeoutMs;
            if (silent || Math.abs(now - peer.syncStartedMs) >= MAX_TIMEOUTS * timeoutMs) {
                giveUp(peer);
            }
        }
        next();
    }

    /** Then it is we who are slow: the chain, or the judging of what thousands say. */
    private static boolean hasAnswered(GossipPeer peer) {
        return peer.heldEnd.isPresent() || peer.received.stream().anyMatch(ReplyShortChannelIdsEnd.class::isInstance);
    }

    /** Every other look is for a partner: among thousands of nodes of the graph its turn would take months to come. */
    private Comparator<GossipPeer> forTheNextLook() {
        return Comparator.comparing((GossipPeer peer) -> resyncs % 2 == 0 && !peer.partner)
                .thenComparing(this::isStranger).thenComparingLong(peer -> peer.syncedAtMs);
    }

    /** Nodes with a channel come first: strangers may be thousands, and each can sit out its turn. */
    private boolean isStranger(GossipPeer peer) {
        return !view.get().graph().hasCheckedChannel(peer.nodeId);
    }

    private boolean isPartner(GossipPeer peer) {
        return !partners.channelsWith(peer.nodeId, view.get().graph()).isEmpty();
    }

    private void next() {
        while (blockHeight >= 0 && active.size() < services.limits().syncsAtOnce() && !queued.isEmpty()) {
            GossipPeer peer = queued.iterator().next();
            queued.remove(peer);
            active.add(peer);
            peer.syncStartedMs = services.clock().millis();
            peer.listed = 0;
            go(peer, SyncState.start(services.chainHash(), 0, blockHeight + 1L, 0));
        }
    }

    private Optional<String> go(GossipPeer peer, SyncState.Step step) {
        switch (step) {
            case SyncState.Step.Wrong wrong -> {
                if (peer.sync instanceof SyncState.AwaitingRange) {
                    // Our full mailbox may have dropped its first reply: then each further one would count against it.
                    giveUp(peer);
                }
                return Optional.of(wrong.reason());
            }
            case SyncState.Step.Go go -> {
                peer.sync = go.next();
                peer.syncedAtMs = services.clock().millis();
                // The filter that starts a synchronisation went out with the connection.
                go.send().stream().filter(message -> !(message instanceof GossipTimestampFilter))
                        .forEach(message -> send(peer, message));
                if (go.next() instanceof SyncState.Idle) {
                    progress.completed(peer, active, queued);
                    finished(peer);
                }
                return Optional.empty();
            }
        }
    }

    private void giveUp(GossipPeer peer) {
        peer.late = true;
        finished(peer);
    }

    private void finished(GossipPeer peer) {
        peer.sync = new SyncState.Idle();
        peer.heldEnd = Optional.empty();
        peer.syncedAtMs = services.clock().millis();
        active.remove(peer);
        progress.ended(peer);
        next();
    }

    private static void send(GossipPeer peer, GossipMessage message) {
        peer.connection.tell(new ConnectionCommand.Send(message));
    }
}
