package lnhub.ops.page;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import lnhub.actors.api.Subscription;
import lnhub.actors.api.Updates;
import lnhub.actors.forward.HtlcEvent;
import lnhub.actors.forward.HtlcEvent.Cause;
import lnhub.actors.forward.HtlcEvent.Htlc;
import lnhub.actors.forward.HtlcEvent.What;

/**
 * Counts what becomes of HTLCs, in all processes of the node, while somebody looks. Some minutes after the last look it
 * stops to listen, and costs nothing any more.
 */
public final class LiveForwards implements Updates<HtlcEvent> {
    /** How far back it tells. */
    public static final int SECONDS = 120;
    private static final long IDLE_MS = 600_000;
    /** Of each second; and how many of the latest ones tell how long it takes. */
    private static final int MOST_SAMPLES = 200;
    private static final int ENOUGH_SAMPLES = 2_000;
    private static final int MOST_UNDER_WAY = 20_000;
    private static final int MOST_REFUSALS = 1_000;

    private final Function<Updates<HtlcEvent>, Subscription> news;
    private final InstantSource clock;
    private final Second[] seconds = new Second[SECONDS];
    private final Map<Place, Long> offeredMs = latest(MOST_UNDER_WAY);
    private final Map<Place, Refusal> refusals = latest(MOST_REFUSALS);
    private Optional<Subscription> listening = Optional.empty();
    private long lookedMs;

    /** Where an HTLC came in, or went out when it is the node's own. */
    private record Place(long channel, long id) {
        static Place of(Htlc htlc) {
            return new Place(htlc.channel().value(), htlc.id());
        }
    }

    /**
     * One that failed.
     *
     * @param code     as BOLT 4 has it; {@link RefusalWords#FURTHER_ON} when another node has refused it
     * @param outgoing where it went, or was to go; empty: to this node
     */
    public record Refusal(int code, Cause cause, Optional<Htlc> incoming, Optional<Htlc> outgoing, long atMs) {
    }

    /** How many forwards ended in this second. @param at since 1970 */
    public record Ended(long at, int settled, int failed) {
    }

    /**
     * @param seconds  that are over and in which anything ended, the oldest first
     * @param halfMs   within which half of the latest forwards were settled, from their offer on; 0: there was none
     * @param slowMs   the same for 95 of 100
     * @param refusals the latest ones, the oldest first
     */
    public record Seen(List<Ended> seconds, int halfMs, int slowMs, List<Refusal> refusals) {
    }

    private static final class Second {
        private final long at;
        private final int[] tookMs = new int[MOST_SAMPLES];
        private int samples;
        private int settled;
        private int failed;

        private Second(long at) {
            this.at = at;
        }
    }

    public LiveForwards(Function<Updates<HtlcEvent>, Subscription> news, InstantSource clock) {
        this.news = news;
        this.clock = clock;
    }

    private static <K, V> Map<K, V> latest(int most) {
        return new LinkedHashMap<>() {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > most;
            }
        };
    }

    /** What it has counted; from the first look on it does. */
    public synchronized Seen look() {
        lookedMs = clock.millis();
        if (listening.isEmpty()) {
            listening = Optional.of(news.apply(this));
        }
        long now = lookedMs / 1000;
        List<Second> over = Arrays.stream(seconds)
                .filter(second -> second != null && second.at < now && second.at >= now - SECONDS)
                .sorted(Comparator.comparingLong(second -> second.at)).toList();
        int[] tookMs = tookMs(over);
        return new Seen(over.stream().map(second -> new Ended(second.at, second.settled, second.failed)).toList(),
                share(tookMs, 0.5), share(tookMs, 0.95), List.copyOf(refusals.values()));
    }

    private static int[] tookMs(List<Second> over) {
        List<int[]> samples = new ArrayList<>();
        int count = 0;
        for (Second second : over.reversed()) {
            if (count < ENOUGH_SAMPLES) {
                samples.add(Arrays.copyOf(second.tookMs, Math.min(second.samples, MOST_SAMPLES)));
                count += samples.getLast().length;
            }
        }
        return samples.stream().flatMapToInt(Arrays::stream).sorted().toArray();
    }

    /** At least 1, since 0 is for none. */
    private static int share(int[] sorted, double part) {
        return sorted.length == 0 ? 0 : Math.max(1, sorted[(int) Math.ceil(part * sorted.length) - 1]);
    }

    /** On an actor's thread. */
    @Override
    public synchronized void next(HtlcEvent event) {
        if (listening.isEmpty()) {
            return;
        }
        if (clock.millis() - lookedMs > IDLE_MS) {
            stop();
            return;
        }
        boolean forward = event.incoming().isPresent() && event.outgoing().isPresent();
        switch (event.what()) {
            case What.Offered offered when forward -> offered(event);
            case What.Settled settled when forward -> settled(event);
            case What.Failed failed when forward -> refused(RefusalWords.FURTHER_ON, Cause.OTHER, event);
            case What.Refused refused when event.incoming().isPresent() ->
                    refused(refused.failureCode(), refused.cause(), event);
            default -> { }
        }
    }

    private void stop() {
        listening.ifPresent(Subscription::cancel);
        listening = Optional.empty();
        offeredMs.clear();
        refusals.clear();
        Arrays.fill(seconds, null);
    }

    /** Another channel to the same peer may have refused it. */
    private void offered(HtlcEvent event) {
        offeredMs.put(Place.of(event.outgoing().orElseThrow()), event.atMs());
        Optional.ofNullable(refusals.remove(Place.of(event.incoming().orElseThrow())))
                .filter(refusal -> refusal.outgoing().isPresent())
                .flatMap(refusal -> second(refusal.atMs())).ifPresent(second -> second.failed--);
    }

    private void settled(HtlcEvent event) {
        Optional<Long> since = Optional.ofNullable(offeredMs.remove(Place.of(event.outgoing().orElseThrow())));
        second(event.atMs()).ifPresent(second -> {
            second.settled++;
            since.ifPresent(ms -> second.tookMs[second.samples++ % MOST_SAMPLES] =
                    (int) Math.clamp(event.atMs() - ms, 0L, Integer.MAX_VALUE));
        });
    }

    /** What a channel refuses may be told by the other one, too. */
    private void refused(int code, Cause cause, HtlcEvent event) {
        event.outgoing().map(Place::of).ifPresent(offeredMs::remove);
        Refusal before = refusals.put(Place.of(event.incoming().orElseThrow()),
                new Refusal(code, cause, event.incoming(), event.outgoing(), event.atMs()));
        if (before == null && event.outgoing().isPresent()) {
            second(event.atMs()).ifPresent(second -> second.failed++);
        }
    }

    /** By the clock of the process that tells; none when it is too long ago. */
    private Optional<Second> second(long atMs) {
        long now = clock.millis() / 1000;
        long at = Math.min(atMs / 1000, now);
        if (now - at >= SECONDS) {
            return Optional.empty();
        }
        int place = (int) (at % SECONDS);
        if (seconds[place] == null || seconds[place].at != at) {
            seconds[place] = new Second(at);
        }
        return Optional.of(seconds[place]);
    }

    /** It goes on until it is cancelled; then the next look begins anew. */
    @Override
    public synchronized void completed() {
        stop();
    }

    @Override
    public synchronized void failed(Throwable cause) {
        stop();
    }
}
