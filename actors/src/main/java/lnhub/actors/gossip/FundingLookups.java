package lnhub.actors.gossip;

import akka.actor.typed.ActorRef;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Consumer;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.crypto.PublicKey;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;

/**
 * The channels whose funding output the chain is asked for, a few at a time. How many can wait is bounded by the
 * rules ({@code maxWaiting}). To forge announcements costs nothing, and to become a partner little: so each partner has
 * a line of his own, all others have one together, and the lines take turns.
 */
final class FundingLookups {
    private static final int NOT_ASKED = -1;

    private final int atOnce;
    private final int askedAtOnce;
    private final Consumer<ShortChannelId> chain;
    /** Each channel is either here or under way. */
    private final Map<ShortChannelId, Lookup> waiting = new HashMap<>();
    private final Map<ShortChannelId, Lookup> underWay = new HashMap<>();
    /** The chain has answered, and the rules have not spoken yet: more may still be heard of them. */
    private final Map<ShortChannelId, Lookup> answered = new HashMap<>();
    /** Of those that wait, by partner; none is empty, and the first has the next turn. */
    private final SequencedMap<Optional<PublicKey>, Deque<ShortChannelId>> lines = new LinkedHashMap<>();
    private boolean paused;
    private int blocks;

    /**
     * @param from    who told us; none if several did, each something else
     * @param partner in whose line it waits
     * @param blocks  seen when the chain was asked
     */
    record Lookup(ChannelAnnouncement announcement, Optional<ActorRef<ConnectionCommand>> from,
            Optional<PublicKey> partner, int blocks) {
        ShortChannelId shortChannelId() {
            return announcement.shortChannelId();
        }
    }

    /** @param chain asks it */
    FundingLookups(GossipLimits limits, Consumer<ShortChannelId> chain) {
        this.atOnce = limits.lookupsAtOnce();
        this.askedAtOnce = limits.syncsAtOnce();
        this.chain = chain;
    }

    /**
     * How many this peer is to wait for. A partner not for those of others, who can keep theirs coming; but each of
     * his own counts for all who are asked at a time, so that together they want no more places.
     */
    int pending(GossipPeer peer) {
        return peer.partner ? askedAtOnce * lengthOfLine(peer) : waiting.size() + underWay.size();
    }

    boolean isIdle() {
        return waiting.isEmpty() && underWay.isEmpty() && answered.isEmpty();
    }

    /** A line may be half again as long as places are free: alone it gets three of five, and some are always left. */
    boolean hasPlaceFor(GossipPeer peer, int places) {
        return 2 * lengthOfLine(peer) < 3 * (places - waiting.size() - underWay.size());
    }

    private int lengthOfLine(GossipPeer peer) {
        Deque<ShortChannelId> line = lines.get(asPartner(peer));
        return line == null ? 0 : line.size();
    }

    private static Optional<PublicKey> asPartner(GossipPeer peer) {
        return peer.partner ? Optional.of(peer.nodeId) : Optional.empty();
    }

    private Deque<ShortChannelId> lineOf(Lookup lookup) {
        return lines.computeIfAbsent(lookup.partner(), none -> new ArrayDeque<>());
    }

    /**
     * The rules may have forgotten a channel, and take it for a new one, while the chain is still asked for it. What it
     * answers is then too old, and it is asked again.
     *
     * @return what waited for the same answer until now: this has taken its place
     */
    Optional<Lookup> ask(ChannelAnnouncement announcement, GossipPeer from) {
        Lookup lookup = new Lookup(announcement, Optional.of(from.connection), asPartner(from), NOT_ASKED);
        Lookup before = (underWay.containsKey(lookup.shortChannelId()) ? underWay : waiting)
                .put(lookup.shortChannelId(), lookup);
        if (before == null) {
            lineOf(lookup).add(lookup.shortChannelId());
        }
        next();
        return Optional.ofNullable(before);
    }

    /** This peer has told more of a channel that may be waiting: whoever announced it is to hear of that, too. */
    void heard(ShortChannelId shortChannelId, ActorRef<ConnectionCommand> from) {
        for (Map<ShortChannelId, Lookup> lookups : List.of(waiting, underWay, answered)) {
            lookups.computeIfPresent(shortChannelId, (id, lookup) -> lookup.from().filter(from::equals).isPresent()
                    ? lookup : new Lookup(lookup.announcement(), Optional.empty(), lookup.partner(), lookup.blocks()));
        }
    }

    /** A block came: it may spend what the chain was about to call unspent. */
    void blockSeen() {
        blocks++;
    }

    /**
     * The chain has answered.
     *
     * @return empty if a block came in between: then the output may be spent by now, and the chain is asked again
     */
    Optional<Lookup> answered(ShortChannelId shortChannelId) {
        Lookup lookup = underWay.remove(shortChannelId);
        boolean isTrue = lookup.blocks() == blocks;
        if (isTrue) {
            answered.put(shortChannelId, lookup);
        } else {
            putBack(lookup);
        }
        next();
        return isTrue ? Optional.of(lookup) : Optional.empty();
    }

    /** The rules have spoken about the answer. @return the lookup, with all that was heard meanwhile */
    Lookup judged(Lookup lookup) {
        return Optional.ofNullable(answered.remove(lookup.shortChannelId())).orElse(lookup);
    }

    /** The chain could not answer: nothing is known, so the channel goes on waiting, and all others with it. */
    void failed(ShortChannelId shortChannelId) {
        putBack(underWay.remove(shortChannelId));
        paused = true;
    }

    private void putBack(Lookup lookup) {
        waiting.put(lookup.shortChannelId(), lookup);
        lineOf(lookup).addFirst(lookup.shortChannelId());
    }

    void resume() {
        paused = false;
        next();
    }

    private void next() {
        while (!paused && underWay.size() < atOnce && !waiting.isEmpty()) {
            Map.Entry<Optional<PublicKey>, Deque<ShortChannelId>> line = lines.pollFirstEntry();
            Lookup lookup = waiting.remove(line.getValue().remove());
            if (!line.getValue().isEmpty()) {
                lines.putLast(line.getKey(), line.getValue());
            }
            underWay.put(lookup.shortChannelId(),
                    new Lookup(lookup.announcement(), lookup.from(), lookup.partner(), blocks));
            chain.accept(lookup.shortChannelId());
        }
    }
}
