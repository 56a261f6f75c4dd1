package lnhub.ops.page;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import lnhub.actors.api.EarningsApi;
import lnhub.actors.api.EarningsApi.Flow;
import lnhub.actors.api.NodeApi;
import lnhub.protocol.units.ShortChannelId;

/** What the last days have brought, each from midnight to midnight UTC. Those that are over are read only once. */
public final class LatelyEarned {
    public static final int DAYS = 14;
    /** After a crash forwards may be written down late. */
    private static final Duration LATE = Duration.ofHours(1);

    private final Supplier<EarningsApi> history;
    private final InstantSource clock;
    private final Map<LocalDate, List<Flow>> over = new ConcurrentHashMap<>();

    /** One day. */
    public record Day(LocalDate date, List<Flow> flows) {
    }

    /** What a channel has earned in all these days by letting forwards out. */
    public record Sum(long forwards, long feeMsat) {
        public static final Sum NOTHING = new Sum(0, 0);

        private Sum plus(Sum other) {
            return new Sum(forwards + other.forwards, feeMsat + other.feeMsat);
        }
    }

    /** @param days the oldest first, the last one is today @param channels those that earned anything */
    public record Earned(List<Day> days, Map<ShortChannelId, Sum> channels) {
        public static final Earned NOTHING = new Earned(List.of(), Map.of());

        private static Earned in(List<Day> days) {
            Map<ShortChannelId, Sum> channels = new HashMap<>();
            days.stream().flatMap(day -> day.flows().stream()).filter(flow -> !flow.incoming()).forEach(flow ->
                    channels.merge(flow.channel(), new Sum(flow.forwards(), flow.feeMsat()), Sum::plus));
            return new Earned(List.copyOf(days), Map.copyOf(channels));
        }

        public Sum of(ShortChannelId channel) {
            return channels.getOrDefault(channel, Sum.NOTHING);
        }

        /** Under all the ids that splices have given it. */
        public Sum of(NodeApi.Channel channel) {
            return channel.ids().stream().map(this::of).reduce(Sum.NOTHING, Sum::plus);
        }
    }

    public LatelyEarned(Supplier<EarningsApi> history, InstantSource clock) {
        this.history = history;
        this.clock = clock;
    }

    /** One day after the other, so that the database has time for others. */
    public CompletionStage<Earned> ask() {
        Instant now = clock.instant();
        LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
        LocalDate first = today.minusDays(DAYS - 1);
        over.keySet().removeIf(date -> date.isBefore(first));
        CompletionStage<List<Day>> days = CompletableFuture.completedFuture(new ArrayList<>());
        for (LocalDate date = first; !date.isAfter(today); date = date.plusDays(1)) {
            LocalDate next = date;
            days = days.thenCompose(earlier -> flows(next, now).thenApply(flows -> {
                earlier.add(new Day(next, flows));
                return earlier;
            }));
        }
        return days.thenApply(Earned::in);
    }

    private CompletionStage<List<Flow>> flows(LocalDate date, Instant now) {
        List<Flow> known = over.get(date);
        if (known != null) {
            return CompletableFuture.completedFuture(known);
        }
        Instant end = midnight(date.plusDays(1));
        return history.get().flows(midnight(date), end).thenApply(flows -> {
            if (end.plus(LATE).isBefore(now)) {
                over.put(date, flows);
            }
            return flows;
        });
    }

    private static Instant midnight(LocalDate date) {
        return date.atStartOfDay(ZoneOffset.UTC).toInstant();
    }
}
