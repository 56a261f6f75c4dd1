package lnhub.actors.gossip;

import akka.actor.typed.ActorRef;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import lnhub.actors.messages.ConnectionCommand;
import lnhub.protocol.units.ShortChannelId;
import lnhub.protocol.wire.ChannelAnnouncement;

/**
 * The channels whose funding output the chain is asked for, a few at a time. How many can wait is bounded by the
 * rules ({@code maxWaiting}).
 */
final class FundingLookups {
    private static final int NOT_ASKED = -1;

    private final int atOnce;
    private final Consumer<ShortChannelId> chain;
    /** Each channel is either here or under way. */
    private final SequencedMap<ShortChannelId, Lookup> waiting = new LinkedHashMap<>();
    private final Map<ShortChannelId, Lookup> underWay = new HashMap<>();
    /** The chain has answered, and the rules have not spoken yet: more may still be heard of them. */
    private final Map<ShortChannelId, Lookup> answered = new HashMap<>();
    /** What of the pending ones no partner has announced: to forge them costs nothing. */
    private final Set<ShortChannelId> ofOthers = new HashSet<>();
    private boolean paused;
    private int blocks;

    /** @param from who told us; none if several did, each something else @param blocks seen when the chain was asked */
    record Lookup(ChannelAnnouncement announcement, Optional<ActorRef<ConnectionCommand>> from, int blocks) {
        ShortChannelId shortChannelId() {
            return announcement.shortChannelId();
        }
    }

    /** @param chain asks it */
    FundingLookups(int atOnce, Consumer<ShortChannelId> chain) {
        this.atOnce = atOnce;
        this.chain = chain;
    }

    /** How many this peer is to wait for: a partner not for those of others, who can keep theirs coming. */
    int pending(GossipPeer peer) {
        return waiting.size() + underWay.size() - (peer.partner ? ofOthers.size() : 0);
    }

    /** Two of five places are for partners alone. */
    boolean hasPlaceFor(GossipPeer peer, int places) {
        return peer.partner || ofOthers.size() < places * 3 / 5;
    }

    /**
     * The rules may have forgotten a channel, and take it for a new one, while the chain is still asked for it. What it
     * answers is then too old, and it is asked again.
     *
     * @return what waited for the same answer until now: this has taken its place
     */
    Optional<Lookup> ask(ChannelAnnouncement announcement, GossipPeer from) {
        Lookup lookup = new Lookup(announcement, Optional.of(from.connection), NOT_ASKED);
        if (!from.partner) {
            ofOthers.add(lookup.shortChannelId());
        }
        Lookup before = (underWay.containsKey(lookup.shortChannelId()) ? underWay : waiting)
                .put(lookup.shortChannelId(), lookup);
        next();
        return Optional.ofNullable(before);
    }

    /** This peer has told more of a channel that may be waiting: whoever announced it is to hear of that, too. */
    void heard(ShortChannelId shortChannelId, ActorRef<ConnectionCommand> from) {
        for (Map<ShortChannelId, Lookup> lookups : List.of(waiting, underWay, answered)) {
            lookups.computeIfPresent(shortChannelId, (id, lookup) -> lookup.from().filter(from::equals).isPresent()
                    ? lookup : new Lookup(lookup.announcement(), Optional.empty(), lookup.blocks()));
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
            ofOthers.remove(shortChannelId);
        } else {
            waiting.putFirst(shortChannelId, lookup);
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
        waiting.putFirst(shortChannelId, underWay.remove(shortChannelId));
        paused = true;
    }

    void resume() {
        paused = false;
        next();
    }

    private void next() {
        while (!paused && underWay.size() < atOnce && !waiting.isEmpty()) {
            Lookup lookup = waiting.pollFirstEntry().getValue();
            underWay.put(lookup.shortChannelId(), new Lookup(lookup.announcement(), lookup.from(), blocks));
            chain.accept(lookup.shortChannelId());
        }
    }
}
