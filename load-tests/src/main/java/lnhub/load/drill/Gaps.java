package lnhub.load.drill;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import lnhub.load.flood.Flood;
import lnhub.load.peer.SyntheticChannel;

/**
 * For each channel its gaps, in which no payment over it has settled, and for how much of a gap it stood still: while
 * it was down, or a payment waited for it. A payment needs two channels. It waits for both, unless one of them is known
 * to be worse off than the other: then for that one alone. So where nothing tells them apart both stand still. For all
 * threads.
 */
final class Gaps implements Flood.Onlooker {
    /** Payments come so often that a shorter one is chance. */
    private static final long WORTH_TELLING_NANOS = 1_000_000_000;

    private final LongSupplier clock;
    private final Map<SyntheticChannel, Track> tracks = new HashMap<>();
    private final List<Silence> silences = new ArrayList<>();
    private long longestPaymentNanos;
    private OptionalLong latestSettledDueNanos = OptionalLong.empty();
    private long askAfterNanos = Long.MAX_VALUE;

    /** From good to bad. A channel that was down or touched is in doubt until a payment has settled over it. */
    private enum Health { WELL, TOUCHED, BACK, DOWN }

    private record Waiting(Track other, long dueNanos) {
    }

    /** Of one channel; the two need not be of the same time. */
    record Longest(long gapNanos, long standstillNanos) {
        static final Longest NONE = new Longest(0, 0);

        Longest or(Longest other) {
            return new Longest(Math.max(gapNanos, other.gapNanos), Math.max(standstillNanos, other.standstillNanos));
        }
    }

    /**
     * Channels over which no payment settled at the same time.
     *
     * @param channels     how many, each as often as it happened to it
     * @param longestNanos for one of them
     */
    record Silence(long beganNanos, long endNanos, int channels, long longestNanos) {
        private Silence with(Silence other) {
            return new Silence(beganNanos, Math.max(endNanos, other.endNanos), channels + other.channels,
                    Math.max(longestNanos, other.longestNanos));
        }
    }

    private static final class Track {
        private final List<Waiting> waiting = new ArrayList<>();
        private Health health = Health.WELL;
        /** Touched, and not down since. Payments may settle among those on the far side of a partition. */
        private boolean mayBeCutOff;
        private long touchedNanos;
        private long settledNanos;
        private long lookedNanos;
        /** Since the last payment got through. */
        private long stillNanos;
        private Longest longest = Longest.NONE;

        /** Counts the time since the last look. */
        private void look(long nowNanos) {
            long waitedNanos = health == Health.DOWN ? Long.MAX_VALUE : waiting.stream()
                    .filter(payment -> payment.other.trouble() <= trouble())
                    .mapToLong(payment -> nowNanos - payment.dueNanos).max().orElse(0);
            stillNanos += Math.min(waitedNanos, nowNanos - lookedNanos);
            lookedNanos = nowNanos;
            longest = longest.or(new Longest(nowNanos - settledNanos, stillNanos));
        }

        /** Nothing is under way that would show whether it can forward. */
        private boolean isUnasked() {
            return waiting.stream().allMatch(payment -> !payment.other.isSound());
        }

        private boolean isSound() {
            return health == Health.WELL && !mayBeCutOff;
        }

        private boolean seemsUp() {
            return health == Health.WELL || health == Health.TOUCHED;
        }

        private int trouble() {
            return switch (health) {
                case WELL -> 0;
                case TOUCHED, BACK -> 1;
                case DOWN -> 2;
            };
        }

        private void seen(boolean up, long nowNanos) {
            if (!up && health == Health.TOUCHED) {
                // Its peer may have noticed late, and nobody may have asked for it meanwhile.
                long sinceNanos = Math.min(nowNanos - touchedNanos, nowNanos - settledNanos);
                stillNanos = Math.max(stillNanos, sinceNanos);
            }
            mayBeCutOff &= up;
            health = !up ? Health.DOWN : health == Health.DOWN ? Health.BACK : health;
        }
    }

    /** @param clock in nanoseconds: that by which payments are due */
    Gaps(LongSupplier clock) {
        this.clock = clock;
    }

    private Track track(SyntheticChannel channel) {
        return tracks.computeIfAbsent(channel, _ -> new Track());
    }

    /** From now on, whatever was before. */
    synchronized void begin(Collection<SyntheticChannel> channels) {
        long nowNanos = clock.getAsLong();
        silences.clear();
        longestPaymentNanos = 0;
        channels.stream().map(this::track).forEach(track -> {
            track.settledNanos = nowNanos;
            track.lookedNanos = nowNanos;
            track.stillNanos = 0;
            track.longest = Longest.NONE;
        });
    }

    /** Something happens now to the process that hosts them, or that has their peer's connection. */
    synchronized void touch(Collection<SyntheticChannel> channels) {
        channels.stream().map(this::track).filter(Track::seemsUp).forEach(track -> {
            track.health = Health.TOUCHED;
            track.mayBeCutOff = true;
            track.touchedNanos = clock.getAsLong();
        });
    }

    /** Those that were touched and have stayed up reach all others again. */
    synchronized void reunite() {
        tracks.values().forEach(track -> track.mayBeCutOff = false);
    }

    /** Whether one was touched, and has neither gone down nor settled a payment since. */
    synchronized boolean isAnyTouched() {
        return tracks.values().stream().anyMatch(track -> track.health == Health.TOUCHED);
    }

    /** To be called often: standstills are as exact as that. */
    synchronized void look() {
        long nowNanos = clock.getAsLong();
        tracks.values().forEach(track -> track.look(nowNanos));
        tracks.forEach((channel, track) -> track.seen(channel.isUp(), nowNanos));
    }

    /** From now on, see {@link #wanted}. */
    synchronized void askAfter(Duration silence) {
        askAfterNanos = silence.toNanos();
    }

    /**
     * A channel that is well, and whose partners in turn are not, pays the one that has settled last. Else its gap
     * would tell how many of its partners in a row are away, and nothing of itself.
     */
    @Override
    public synchronized Optional<Flood.Wish> wanted(long dueNanos) {
        List<SyntheticChannel> well = tracks.keySet().stream().filter(channel -> track(channel).isSound())
                .sorted(Comparator.comparingLong(channel -> track(channel).settledNanos - dueNanos)).toList();
        return well.stream()
                .filter(from -> dueNanos - track(from).settledNanos >= askAfterNanos && track(from).isUnasked())
                .findFirst().flatMap(from -> well.reversed().stream().filter(to -> to != from).findFirst()
                        .map(to -> new Flood.Wish(from, to, dueNanos)));
    }

    @Override
    public synchronized void began(Flood.Wish wish) {
        track(wish.from()).waiting.add(new Waiting(track(wish.to()), wish.dueNanos()));
        track(wish.to()).waiting.add(new Waiting(track(wish.from()), wish.dueNanos()));
    }

    @Override
    public synchronized void ended(Flood.Wish wish, List<SyntheticChannel> settledOver) {
        long nowNanos = clock.getAsLong();
        longestPaymentNanos = Math.max(longestPaymentNanos, nowNanos - wish.dueNanos());
        List<Track> wanted = List.of(track(wish.from()), track(wish.to()));
        wanted.forEach(track -> track.look(nowNanos));
        settledOver.forEach(channel -> track(channel).look(nowNanos));
        wanted.getFirst().waiting.remove(new Waiting(wanted.getLast(), wish.dueNanos()));
        wanted.getLast().waiting.remove(new Waiting(wanted.getFirst(), wish.dueNanos()));
        if (!settledOver.isEmpty()) {
            if (!hasSettledSince(wish.dueNanos())) {
                latestSettledDueNanos = OptionalLong.of(wish.dueNanos());
            }
            // Another channel of the same peer may have stood in.
            wanted.stream().filter(track -> track.health != Health.DOWN).forEach(track -> track.stillNanos = 0);
        }
        settledOver.forEach(channel -> settled(track(channel), wish.dueNanos(), nowNanos));
    }

    private void settled(Track track, long dueNanos, long nowNanos) {
        long nanos = nowNanos - track.settledNanos;
        if (nanos >= WORTH_TELLING_NANOS) {
            silences.add(new Silence(track.settledNanos, nowNanos, 1, nanos));
        }
        track.settledNanos = nowNanos;
        // What was nearly through when it happened shows nothing.
        if (track.health == Health.BACK || track.health == Health.TOUCHED && dueNanos - track.touchedNanos >= 0) {
            track.health = Health.WELL;
        }
        if (track.health != Health.DOWN) {
            track.stillNanos = 0;
        }
    }

    /** With its retries. No gap shows where only some pairs of channels do not reach each other. */
    synchronized double longestPaymentMs() {
        return longestPaymentNanos / 1e6;
    }

    /** How many channels have settled nothing since then. */
    synchronized long silentSince(long nanos) {
        return tracks.values().stream().filter(track -> track.settledNanos - nanos < 0).count();
    }

    /** Whether a payment has settled that was not due before then. */
    synchronized boolean hasSettledSince(long nanos) {
        return latestSettledDueNanos.stream().anyMatch(dueNanos -> dueNanos - nanos >= 0);
    }

    /** Whether all payments have ended that were due before then. */
    synchronized boolean haveEnded(long nanos) {
        return tracks.values().stream().flatMap(track -> track.waiting.stream())
                .allMatch(payment -> payment.dueNanos - nanos >= 0);
    }

    /** Since this was last asked, or since the beginning; with what still lasts. */
    synchronized Map<SyntheticChannel, Longest> longest() {
        look();
        Map<SyntheticChannel, Longest> all = new HashMap<>();
        tracks.forEach((channel, track) -> {
            all.put(channel, track.longest);
            track.longest = Longest.NONE;
        });
        return all;
    }

    /** Those that are over, in order; what overlaps is one. */
    synchronized List<Silence> silences() {
        List<Silence> all = new ArrayList<>();
        silences.stream().sorted(Comparator.comparingLong(Silence::beganNanos)).forEach(next -> {
            if (!all.isEmpty() && next.beganNanos - all.getLast().endNanos <= 0) {
                all.add(all.removeLast().with(next));
            } else {
                all.add(next);
            }
        });
        return all;
    }
}
