package lnhub.actors.gossip;

import akka.actor.typed.ActorRef;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import lnhub.protocol.units.ShortChannelId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Learns from the gossip actors of this node's other members what they have accepted. A new one is compared with
 * first, range by range, one other member at a time; then it is followed: it tells what it accepts, in numbered
 * messages, each after we have taken in the last. Whoever does not answer is asked again.
 */
final class MemberSyncs {
    private static final Logger LOG = LoggerFactory.getLogger(MemberSyncs.class);
    /** Questions without an answer until another member gets its turn. */
    private static final int MAX_TRIES = 6;

    private final GossipServices services;
    private final GossipMembers others;
    private final GossipDigests digests;
    private final FundingWatch chain;
    private final Merger merger;
    private final long startedMs;
    private final Map<ActorRef<MemberMessage>, Member> all = new LinkedHashMap<>();
    private Optional<Comparison> comparison = Optional.empty();
    private boolean listed;
    private boolean inStep;
    private boolean followedSynced;
    /** When somebody joined or left. */
    private long changedMs;

    /** Takes in what another member knows. */
    @FunctionalInterface
    interface Merger {
        /** @param done run when it is in our graph */
        void merge(SharedGossip gossip, Runnable done);
    }

    /** One other member. */
    private static final class Member {
        final ActorRef<MemberMessage> ref;
        /** Of its numbers, what we ask for; 0 until it has told us. */
        long next;
        Optional<Long> born = Optional.empty();
        long askedMs;
        boolean toCompare = true;
        boolean merging;
        /** Whether a comparison has covered its whole graph. */
        boolean takenOver;
        /** When the last comparison began. */
        long comparedMs;

        Member(ActorRef<MemberMessage> ref) {
            this.ref = ref;
        }

        boolean isFollowed() {
            return next > 0 && !toCompare;
        }
    }

    /** Of what another member knows with what we know. */
    private static final class Comparison {
        final Member member;
        GossipCursor at = GossipCursor.START;
        boolean merging;
        long askedMs;
        int tries;
        /** It has answered what we ask now, but too early. */
        boolean lags;
        /** For that the rest of the graph is left to a later comparison. */
        boolean leftOut;

        Comparison(Member member) {
            this.member = member;
        }
    }

    MemberSyncs(GossipServices services, GossipMembers others, GossipDigests digests, FundingWatch chain,
            Merger merger) {
        this.services = services;
        this.others = others;
        this.digests = digests;
        this.chain = chain;
        this.merger = merger;
        this.startedMs = now();
    }

    /** @param members all others there are now, ourselves not among them */
    void listed(Set<ActorRef<MemberMessage>> members) {
        listed = true;
        if (!all.keySet().equals(members)) {
            changedMs = now();
        }
        all.keySet().retainAll(members);
        comparison = comparison.filter(running -> all.containsValue(running.member));
        for (ActorRef<MemberMessage> ref : members) {
            if (!all.containsKey(ref)) {
                Member member = new Member(ref);
                all.put(ref, member);
                ask(member);
            }
        }
        next();
    }

    /** For the node and its channels. */
    boolean maySpeak() {
        return areInStep() && !services.mayBeReplaced().getAsBoolean();
    }

    /** Whether we know what the other members knew, or have waited long enough. */
    private boolean areInStep() {
        if (!inStep) {
            boolean known = all.isEmpty() ? !others.areExpected()
                    : all.values().stream().allMatch(Member::isFollowed);
            boolean late = Math.abs(now() - startedMs) >= services.limits().syncTimeout().toMillis();
            inStep = late || listed && known;
            return inStep || known;
        }
        return true;
    }

    /** Whether no other member is older, as far as we know: it speaks for the node. */
    boolean weAreEldest() {
        return all.values().stream().allMatch(member -> member.born.filter(age -> age < others.born()).isEmpty());
    }

    /** Numbers that we did not know, or that are gone: what is before them has to be found by comparing. */
    void received(MemberMessage.Position m) {
        Member member = all.get(m.from());
        // A second answer to the same question must not skip what was accepted after the first.
        if (member != null && !member.merging && (member.next == 0 || member.isFollowed())) {
            comparison = comparison.filter(running -> running.member != member);
            member.born = Optional.of(m.born());
            member.next = m.next();
            member.toCompare = true;
            next();
        }
    }

    void received(MemberMessage.Synced m) {
        Member member = all.get(m.from());
        followedSynced |= member != null && member.takenOver && member.isFollowed() && !member.merging;
    }

    /** Whether we have taken over the graph of a member that is synced: peers may all be connected to that one. */
    boolean haveTold() {
        return followedSynced;
    }

    void received(MemberMessage.Accepted m) {
        Member member = all.get(m.from());
        if (member == null || member.merging || !member.isFollowed() || m.sequence() != member.next) {
            return;
        }
        boolean early = isTooEarly(m.gossip());
        if (early) {
            // The rest does not wait: what is left out here is found by comparing.
            member.comparedMs = 0;
        }
        member.merging = true;
        merger.merge(m.gossip().withChannels(told -> !early || isKnown(told)), () -> {
            member.merging = false;
            member.next = m.next();
            if (all.containsValue(member)) {
                ask(member);
            }
        });
    }

    void received(MemberMessage.Part m) {
        Comparison running = comparison.filter(now -> now.member.ref.equals(m.from()) && !now.merging
                && now.at.equals(m.start()) && m.start().isBefore(m.next())).orElse(null);
        if (running == null) {
            return;
        }
        running.lags = isTooEarly(m.gossip());
        if (running.lags) {
            return;
        }
        running.merging = true;
        merger.merge(m.gossip(), () -> {
            if (comparison.filter(now -> now == running).isPresent()) {
                running.merging = false;
                running.at = m.next();
                goOn(running);
            }
        });
    }

    /**
     * Whether it comes from one that has seen fewer blocks, and tells of a channel that we lack, perhaps since it
     * has ended: then that is not taken in, and it is asked again later.
     */
    private boolean isTooEarly(SharedGossip gossip) {
        return gossip.height() < chain.blockHeight() && !gossip.channels().stream().allMatch(this::isKnown);
    }

    private boolean isKnown(SharedGossip.Funded told) {
        return digests.graph().channel(told.shortChannelId()).isPresent();
    }

    /** The chain is known: without it nothing can be taken in. */
    void chainKnown() {
        next();
    }

    /** Asks again where nothing has come for too long. */
    void tick() {
        long before = now() - services.limits().retry().toMillis();
        for (Member member : all.values()) {
            if (services.graph().isSynced()) {
                member.ref.tell(new MemberMessage.Synced(others.self()));
            }
            boolean asks = member.next == 0 || member.isFollowed();
            if (asks && !member.merging && isDue(member.askedMs, before)) {
                ask(member);
            }
        }
        comparison.filter(running -> !running.merging && isDue(running.askedMs, before)).ifPresent(running -> {
            if (++running.tries < MAX_TRIES) {
                compare(running);
            } else if (running.lags && !running.leftOut) {
                // What was said of our private channels depends on no block, and no peer tells it.
                running.leftOut = true;
                running.at = new GossipCursor.UnannouncedChannels(new ShortChannelId(0));
                goOn(running);
            } else {
                putOff(running);
            }
        });
        next();
    }

    private void putOff(Comparison running) {
        LOG.warn(running.leftOut ? "{} lacks blocks that this process has: look at its bitcoind"
                : "{} does not tell what it knows", running.member.ref.path());
        // Behind those that have not had their turn yet.
        all.remove(running.member.ref);
        all.put(running.member.ref, running.member);
        running.member.comparedMs = 0;
        comparison = Optional.empty();
        if (running.leftOut) {
            // That may last: what it accepts meanwhile does not wait, nor do comparisons with others.
            follow(running.member);
        }
    }

    private void follow(Member member) {
        if (member.toCompare) {
            member.toCompare = false;
            ask(member);
        }
    }

    private void next() {
        if (comparison.isPresent() || !chain.isKnown()) {
            return;
        }
        long due = dueMs();
        comparison = all.values().stream().filter(member -> member.next > 0 && member.toCompare).findFirst()
                .or(() -> all.values().stream()
                        .filter(member -> member.isFollowed() && isDue(member.comparedMs, due - 1)).findFirst())
                .map(Comparison::new);
        comparison.ifPresent(running -> {
            running.member.comparedMs = now();
            compare(running);
        });
    }

    /**
     * Whom we compared with before this is compared with again: now and then, and once after somebody has left, who may
     * have told one of us what it told no other. Not at once: the last it sent may still be under way.
     */
    private long dueMs() {
        long settledMs = changedMs + services.limits().retry().toMillis();
        long longAgoMs = now() - services.limits().resync().toMillis();
        return now() < settledMs ? longAgoMs : Math.max(settledMs, longAgoMs);
    }

    private void goOn(Comparison running) {
        if (running.at instanceof GossipCursor.End && running.leftOut) {
            putOff(running);
            next();
        } else if (running.at instanceof GossipCursor.End) {
            LOG.info("took over what {} knows: now {} channels", running.member.ref.path(),
                    digests.graph().channelCount());
            comparison = Optional.empty();
            running.member.takenOver = true;
            follow(running.member);
            next();
        } else {
            running.tries = 0;
            compare(running);
        }
    }

    private void compare(Comparison running) {
        GossipDigests.Range ours = digests.range(running.at);
        running.askedMs = now();
        running.member.ref.tell(
                new MemberMessage.Compare(others.self(), ours.start(), ours.end(), ours.count(), ours.digest()));
    }

    private void ask(Member member) {
        member.askedMs = now();
        member.ref.tell(new MemberMessage.Ask(others.self(), member.next));
    }

    /** A time to come is of a clock that was ahead, and says nothing of how long ago it was. */
    private boolean isDue(long lastMs, long untilMs) {
        return lastMs <= untilMs || lastMs > now();
    }

    private long now() {
        return services.clock().millis();
    }
}
